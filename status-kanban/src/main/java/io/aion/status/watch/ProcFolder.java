package io.aion.status.watch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads Linux's {@code /proc} (proc(5)). A process that has ended or belongs to another user reads as empty. */
final class ProcFolder {

    private static final Path PROC = Path.of("/proc");
    /** Fields of {@code stat}, counted from the one after the name. */
    private static final int USER_TIME = 11;

    private static final int SYSTEM_TIME = 12;
    private static final int START_TIME = 19;
    private static final int PRIORITY = 37;
    private static final long MICROS_PER_TICK = 10_000;

    /** @param micros processor time since its start */
    record Usage(String name, long micros) {}

    private ProcFolder() {}

    static List<String> pids() {
        return numbered(PROC);
    }

    static List<String> threads(String pid) {
        return numbered(PROC.resolve(pid, "task"));
    }

    static String name(String thread) {
        return text(PROC.resolve(thread, "comm")).strip();
    }

    /** The process that a pid file of AION's scripts names by its id and start time, if it still runs. */
    static Optional<String> pidIn(Path file) {
        String[] noted = text(file).strip().split(" ", -1);
        String stat = noted.length == 2 ? text(PROC.resolve(noted[0], "stat")) : "";
        return stat.isEmpty() || !fields(stat)[START_TIME].equals(noted[1]) ? Optional.empty() : Optional.of(noted[0]);
    }

    /** The processes that its first thread has started. */
    static List<String> children(String pid) {
        String children = text(PROC.resolve(pid, "task", pid, "children")).strip();
        return children.isEmpty() ? List.of() : List.of(children.split(" ", -1));
    }

    /** Its real-time priority; 0 for an ordinary process. */
    static int priority(String pid) {
        String stat = text(PROC.resolve(pid, "stat"));
        return stat.isEmpty() ? 0 : Integer.parseInt(fields(stat)[PRIORITY]);
    }

    /** The variables that it was started with. */
    static Map<String, String> environment(String pid) {
        Map<String, String> variables = new HashMap<>();
        for (String variable : text(PROC.resolve(pid, "environ")).split("\0", -1)) {
            int equals = variable.indexOf('=');
            if (equals > 0) {
                variables.put(variable.substring(0, equals), variable.substring(equals + 1));
            }
        }
        return variables;
    }

    /** For each thread, the microseconds that it was ready to run and had no core: the second field of {@code schedstat}. */
    static Map<String, Long> coreWaits(String pid) {
        Map<String, Long> waits = new HashMap<>();
        Path tasks = PROC.resolve(pid, "task");
        for (String thread : numbered(tasks)) {
            String[] fields = text(tasks.resolve(thread, "schedstat")).split(" ", -1);
            if (fields.length > 2) {
                waits.put(thread, Long.parseLong(fields[1]) / 1_000);
            }
        }
        return waits;
    }

    static Optional<Usage> usage(String pid) {
        String stat = text(PROC.resolve(pid, "stat"));
        int end = stat.lastIndexOf(") ");
        if (end < 0) {
            return Optional.empty();
        }
        String[] fields = fields(stat);
        long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
        return Optional.of(new Usage(stat.substring(stat.indexOf('(') + 1, end), ticks * MICROS_PER_TICK));
    }

    /** Those after the name, which may hold spaces and brackets. */
    private static String[] fields(String stat) {
        return stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
    }

    private static List<String> numbered(Path folder) {
        String[] names = folder.toFile().list((_, name) -> Character.isDigit(name.charAt(0)));
        return names == null ? List.of() : List.of(names);
    }

    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
