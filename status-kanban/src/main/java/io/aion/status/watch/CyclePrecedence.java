package io.aion.status.watch;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Lets microservices with a short cycle preempt AION's background work on the CPU. Such a microservice must handle
 * kanban at short, fixed intervals.
 *
 * <p>Linux lets a thread with a short time slice preempt one with a longer slice (see {@link TimeSlices}). So those
 * microservices get short slices, this process and the embedded database get long ones, and RabbitMQ keeps the default
 * in between. While a microservice with a short cycle has a real-time priority, RabbitMQ gets one too, because every
 * kanban passes through RabbitMQ.
 *
 * <p>Giving the background work a higher nice value or {@code SCHED_IDLE} would not work. With Linux autogrouping, both
 * have an effect only among the processes of one session. Where they do have an effect, the kanban log falls behind.
 * Not thread-safe.
 */
public final class CyclePrecedence {

    /** The shortest slice that Linux allows. */
    static final long CYCLE_SLICE_NANOS = 100_000;
    /**
     * The slice for background work, 20 ms. With 5 ms instead, twice as many waking threads would have to wait for the
     * CPU.
     */
    static final long BACKGROUND_SLICE_NANOS = 20_000_000;

    /** The lowest real-time priority. If RabbitMQ has any other, the user has set it and it is left unchanged. */
    private static final int RABBITMQ_PRIORITY = 1;

    private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());

    private final String databasePidFile;
    private final String rabbitmqPidFile;
    private Set<String> adjustedThreads = Set.of();

    /**
     * Creates the object, which changes nothing until {@link #apply}. Each PID file contains a process ID and its start
     * time. An empty path means that the server runs elsewhere.
     */
    public CyclePrecedence(String databasePidFile, String rabbitmqPidFile) {
        this.databasePidFile = databasePidFile;
        this.rabbitmqPidFile = rabbitmqPidFile;
    }

    /**
     * Sets the slices of the threads that are new since the last call, and restores the default for those that no
     * longer qualify.
     *
     * @param cyclePids the process IDs of the microservices with a short cycle
     */
    void apply(Collection<String> cyclePids) {
        Set<String> currentThreads = new HashSet<>();
        cyclePids.forEach(pid -> setSlices(pid, CYCLE_SLICE_NANOS, _ -> true, currentThreads));
        setSlices(OWN_PID, BACKGROUND_SLICE_NANOS, thread -> !carriesKanban(ProcFs.threadName(thread)), currentThreads);
        readLivePid(databasePidFile)
                .ifPresent(pid -> setSlices(pid, BACKGROUND_SLICE_NANOS, _ -> true, currentThreads));
        restoreAllExcept(currentThreads);
        prioritizeRabbitmq(cyclePids.stream().anyMatch(pid -> ProcFs.realTimePriority(pid) > 0));
    }

    /** Restores all default slices and priorities. */
    void reset() {
        restoreAllExcept(Set.of());
        prioritizeRabbitmq(false);
    }

    /**
     * Sets or clears the real-time priority of RabbitMQ's Erlang VM, which is a child of the process that the PID file
     * names.
     */
    private void prioritizeRabbitmq(boolean isRealTime) {
        readLivePid(rabbitmqPidFile).map(ProcFs::children).orElse(List.of()).stream()
                // Select only the processes whose priority must change. Priority 0 means normal scheduling.
                .filter(pid -> ProcFs.realTimePriority(pid) == (isRealTime ? 0 : RABBITMQ_PRIORITY))
                .flatMap(pid -> ProcFs.threadIds(pid).stream())
                .forEach(thread -> TimeSlices.setPriority(thread, isRealTime ? RABBITMQ_PRIORITY : 0));
    }

    private static Optional<String> readLivePid(String file) {
        return file.isEmpty() ? Optional.empty() : ProcFs.livePidIn(Path.of(file));
    }

    /**
     * Sets the slice of a process's matching threads unless they already have it, and adds them to
     * {@code currentThreads}.
     */
    private void setSlices(String pid, long sliceNanos, Predicate<String> threadFilter, Set<String> currentThreads) {
        for (String thread : ProcFs.threadIds(pid)) {
            if (adjustedThreads.contains(thread)) {
                currentThreads.add(thread);
            } else if (threadFilter.test(thread)) {
                // Let children inherit only the short slice. This process starts the microservices, and they must not
                // inherit its long slice.
                TimeSlices.setSlice(thread, sliceNanos, sliceNanos == CYCLE_SLICE_NANOS);
                currentThreads.add(thread);
            }
        }
    }

    /** Restores the default slice (0) of the adjusted threads that are not in {@code currentThreads}. */
    private void restoreAllExcept(Set<String> currentThreads) {
        adjustedThreads.stream()
                .filter(thread -> !currentThreads.contains(thread))
                .forEach(thread -> TimeSlices.setSlice(thread, 0, true));
        adjustedThreads = currentThreads;
    }

    /**
     * Returns whether a thread with this name belongs to the gRPC gateway, which carries kanban and is therefore not
     * background work. Linux truncates thread names to 15 characters.
     */
    private static boolean carriesKanban(String threadName) {
        return threadName.startsWith("grpc-") || threadName.startsWith("rabbitmq-status");
    }
}
