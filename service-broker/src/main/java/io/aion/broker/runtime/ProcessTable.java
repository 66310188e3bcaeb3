package io.aion.broker.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the Linux process table from {@code /proc}. PIDs are reused, so a process is identified by its PID and start
 * time, or by the {@code AION_INSTANCE} marker in its environment, which its children inherit.
 *
 * <p>The marker's value is the ID of a <em>run</em>, one execution of a microservice instance from start to exit.
 */
final class ProcessTable {

    static final String MARKER_VARIABLE = "AION_INSTANCE";
    private static final Path PROC = Path.of("/proc");
    /**
     * Field indexes in {@code stat}, counted after the last ')', because the process name may contain spaces and
     * parentheses.
     */
    private static final int STATE_FIELD = 0;

    private static final int PARENT_FIELD = 1;
    private static final int SESSION_FIELD = 3;
    private static final int THREADS_FIELD = 17;
    private static final int START_FIELD = 19;
    /** The tick rate of {@code /proc}, which is the same on every Linux that Java supports. */
    private static final int TICKS_PER_SECOND = 100;

    private ProcessTable() {}

    /**
     * One process.
     *
     * @param pid its process ID
     * @param parentPid the ID of its parent
     * @param sessionId its session ID
     * @param startTicks its start time in ticks since boot
     * @param isDead whether all its threads have exited. Linux already shows a process as a zombie when only its main
     *     thread has, as after {@code pthread_exit}
     */
    record ProcessInfo(long pid, long parentPid, long sessionId, long startTicks, boolean isDead) {}

    /** Returns the process that currently has the given PID. */
    static Optional<ProcessInfo> find(long pid) {
        try {
            String stat =
                    Files.readString(PROC.resolve(Long.toString(pid)).resolve("stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).trim().split(" ");
            String state = fields[STATE_FIELD];
            return Optional.of(new ProcessInfo(
                    pid,
                    Long.parseLong(fields[PARENT_FIELD]),
                    Long.parseLong(fields[SESSION_FIELD]),
                    Long.parseLong(fields[START_FIELD]),
                    state.equals("X") || (state.equals("Z") && Integer.parseInt(fields[THREADS_FIELD]) <= 1)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the main thread of a process is runnable or waiting for the disk. */
    static boolean isBusy(long pid) {
        try {
            String status = Files.readString(PROC.resolve(pid + "/status"), StandardCharsets.ISO_8859_1);
            return status.contains("\nState:\tR") || status.contains("\nState:\tD");
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the content of the named file that a process has created with {@code memfd_create}. */
    static Optional<String> readMemoryFile(long pid, String name) {
        Path folder = PROC.resolve(pid + "/fd");
        for (String descriptor : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            Path link = folder.resolve(descriptor);
            try {
                if (Files.readSymbolicLink(link).toString().equals("/memfd:" + name + " (deleted)")) {
                    return Optional.of(Files.readString(link));
                }
            } catch (IOException e) {
                // The descriptor has been closed in the meantime.
            }
        }
        return Optional.empty();
    }

    /** Returns the process with the given PID and start time, if it is alive. */
    static Optional<ProcessInfo> findAlive(long pid, long startTicks) {
        return find(pid).filter(info -> info.startTicks() == startTicks && !info.isDead());
    }

    /** Returns whether the initial environment of a process contains the marker of the run. */
    static boolean hasMarker(long pid, String runId) {
        Map<String, String> environment = environment(pid);
        if (environment.isEmpty()) {
            // Once the main thread has exited, only the other threads show the environment. /proc has a hidden entry
            // for each thread.
            environment = Stream.ofNullable(PROC.resolve(pid + "/task").toFile().list())
                    .flatMap(Arrays::stream)
                    .map(Long::parseLong)
                    .filter(thread -> thread != pid)
                    .findFirst()
                    .map(ProcessTable::environment)
                    .orElse(Map.of());
        }
        return runId.equals(environment.get(MARKER_VARIABLE));
    }

    /** Returns the initial environment of a process, or an empty map if it can't be read. */
    static Map<String, String> environment(long pid) {
        try {
            String text =
                    Files.readString(PROC.resolve(Long.toString(pid)).resolve("environ"), StandardCharsets.ISO_8859_1);
            Map<String, String> environment = new HashMap<>();
            for (String variable : text.split("\0")) {
                int separator = variable.indexOf('=');
                if (separator > 0) {
                    environment.put(variable.substring(0, separator), variable.substring(separator + 1));
                }
            }
            return environment;
        } catch (IOException e) {
            return Map.of();
        }
    }

    /**
     * Returns the live processes of a run: those with its marker, and those in a session that a marked process leads.
     * Checking the session also finds programs that have cleared their environment.
     */
    static List<ProcessInfo> processesOfRun(String runId) {
        return processesOfRun(runId, -1);
    }

    /**
     * Returns the live processes of a run, including those in the session of the given leader. This also finds
     * processes whose session leader has exited, or whose environment is briefly empty during an exec.
     *
     * @param leaderPid the PID of the run's first process if that is alive or has just exited; otherwise -1, because the
     *     PID may have been reused
     */
    static List<ProcessInfo> processesOfRun(String runId, long leaderPid) {
        List<ProcessInfo> processes = liveProcesses();
        Set<ProcessInfo> marked =
                processes.stream().filter(info -> hasMarker(info.pid(), runId)).collect(Collectors.toSet());
        Set<Long> sessions = new HashSet<>(Set.of(leaderPid));
        long ownSession =
                find(ProcessHandle.current().pid()).map(ProcessInfo::sessionId).orElse(0L);
        for (ProcessInfo info : marked) {
            // Count only sessions whose leader belongs to the run.
            if (info.sessionId() == info.pid() && info.sessionId() != ownSession) {
                sessions.add(info.sessionId());
            }
        }
        return processes.stream()
                .filter(info -> marked.contains(info) || sessions.contains(info.sessionId()))
                .toList();
    }

    private static List<ProcessInfo> liveProcesses() {
        List<ProcessInfo> entries = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(
                PROC, path -> Character.isDigit(path.getFileName().toString().charAt(0)))) {
            for (Path process : processes) {
                find(Long.parseLong(process.getFileName().toString()))
                        .filter(info -> !info.isDead())
                        .ifPresent(entries::add);
            }
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the table of processes, " + PROC + ", can't be read: " + e.getMessage(), e);
        }
        return entries;
    }

    /** Returns the age of a process with the given start time, or empty if it can't be determined. */
    static Optional<Duration> age(long startTicks) {
        try {
            String uptimeSeconds = Files.readString(PROC.resolve("uptime")).split(" ")[0];
            long ticks = (long) (Double.parseDouble(uptimeSeconds) * TICKS_PER_SECOND) - startTicks;
            // The age can be negative, because some containers see an uptime of their own.
            return ticks < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(ticks * 1_000 / TICKS_PER_SECOND));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns an ID that changes with each boot of the machine or container. */
    static String bootId() {
        String kernelBootId;
        try {
            kernelBootId =
                    Files.readString(PROC.resolve("sys/kernel/random/boot_id")).trim();
        } catch (IOException e) {
            kernelBootId = "unknown";
        }
        // The start time of process 1 changes when a container restarts.
        return kernelBootId + "/" + find(1).map(ProcessInfo::startTicks).orElse(0L);
    }
}
