package io.aion.status.watch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads Linux's {@code /proc} (proc(5)). A file that can't be read counts as empty. That applies to a process that has
 * ended, and to the environment of another user's process.
 */
final class ProcFs {

    private static final Path PROC = Path.of("/proc");
    /** Indexes of fields in {@code stat}, starting after the process name. */
    private static final int USER_TIME_INDEX = 11;

    private static final int SYSTEM_TIME_INDEX = 12;
    private static final int START_TIME_INDEX = 19;
    private static final int RT_PRIORITY_INDEX = 37;
    private static final long MICROS_PER_TICK = 10_000;

    /**
     * The CPU usage of a process.
     *
     * @param cpuMicros the CPU time since it started
     */
    record CpuUsage(String name, long cpuMicros) {}

    private ProcFs() {}

    static List<String> pids() {
        return numericNames(PROC);
    }

    static List<String> threadIds(String pid) {
        return numericNames(PROC.resolve(pid, "task"));
    }

    static String threadName(String threadId) {
        return readOrEmpty(PROC.resolve(threadId, "comm")).strip();
    }

    /**
     * Returns the process ID from a PID file written by AION's scripts, if a process with that ID and start time is
     * still running.
     */
    static Optional<String> livePidIn(Path file) {
        // The file holds the process ID and the start time, separated by a space.
        String[] parts = readOrEmpty(file).strip().split(" ", -1);
        String stat = parts.length == 2 ? readOrEmpty(PROC.resolve(parts[0], "stat")) : "";
        return stat.isEmpty() || !statFields(stat)[START_TIME_INDEX].equals(parts[1])
                ? Optional.empty()
                : Optional.of(parts[0]);
    }

    /** Returns the child processes of a process's main thread. */
    static List<String> children(String pid) {
        String children =
                readOrEmpty(PROC.resolve(pid, "task", pid, "children")).strip();
        return children.isEmpty() ? List.of() : List.of(children.split(" ", -1));
    }

    /** Returns the real-time priority of a process, or 0 for a normal process. */
    static int realTimePriority(String pid) {
        String stat = readOrEmpty(PROC.resolve(pid, "stat"));
        return stat.isEmpty() ? 0 : Integer.parseInt(statFields(stat)[RT_PRIORITY_INDEX]);
    }

    /** Returns the environment variables that a process was started with. */
    static Map<String, String> environment(String pid) {
        Map<String, String> variables = new HashMap<>();
        for (String variable : readOrEmpty(PROC.resolve(pid, "environ")).split("\0", -1)) {
            int separator = variable.indexOf('=');
            if (separator > 0) {
                variables.put(variable.substring(0, separator), variable.substring(separator + 1));
            }
        }
        return variables;
    }

    /**
     * Returns how many microseconds each thread has waited for a CPU core, from the second field of {@code schedstat}.
     */
    static Map<String, Long> cpuWaitMicros(String pid) {
        Map<String, Long> waits = new HashMap<>();
        Path tasks = PROC.resolve(pid, "task");
        for (String threadId : numericNames(tasks)) {
            String[] fields = readOrEmpty(tasks.resolve(threadId, "schedstat")).split(" ", -1);
            if (fields.length > 2) {
                waits.put(threadId, Long.parseLong(fields[1]) / 1_000);
            }
        }
        return waits;
    }

    static Optional<CpuUsage> cpuUsage(String pid) {
        String stat = readOrEmpty(PROC.resolve(pid, "stat"));
        int nameEnd = stat.lastIndexOf(") ");
        if (nameEnd < 0) {
            return Optional.empty();
        }
        String[] fields = statFields(stat);
        long ticks = Long.parseLong(fields[USER_TIME_INDEX]) + Long.parseLong(fields[SYSTEM_TIME_INDEX]);
        return Optional.of(new CpuUsage(stat.substring(stat.indexOf('(') + 1, nameEnd), ticks * MICROS_PER_TICK));
    }

    /** Splits the fields after the process name, which may itself contain spaces and parentheses. */
    private static String[] statFields(String stat) {
        return stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
    }

    private static List<String> numericNames(Path folder) {
        String[] names = folder.toFile().list((_, name) -> Character.isDigit(name.charAt(0)));
        return names == null ? List.of() : List.of(names);
    }

    private static String readOrEmpty(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
