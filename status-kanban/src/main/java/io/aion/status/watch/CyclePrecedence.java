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
 * in between. While such a microservice has a real-time priority, RabbitMQ gets one too, because every kanban passes
 * through it.
 *
 * <p>Giving the background work a higher nice value or {@code SCHED_IDLE} would not work. With Linux autogrouping, both
 * have an effect only among the processes of one session. Where they do have an effect, the kanban log falls behind.
 * Not thread-safe.
 */
public final class CyclePrecedence {

    /** The shortest slice that Linux allows. */
    static final long CYCLE_NANOS = 100_000;
    /** The slice for background work, 20 ms. With only 5 ms, twice as many waking threads have to wait. */
    static final long BACKGROUND_NANOS = 20_000_000;

    /** The lowest real-time priority. If RabbitMQ has any other, the user has set it and it is left unchanged. */
    private static final int RABBITMQ_PRIORITY = 1;

    private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());

    private final String storePidFile;
    private final String rabbitmqPidFile;
    private Set<String> adjusted = Set.of();

    /**
     * Creates the object, which changes nothing until {@link #apply}. Each PID file contains a process ID and its start
     * time. An empty path means that the server runs elsewhere.
     */
    public CyclePrecedence(String storePidFile, String rabbitmqPidFile) {
        this.storePidFile = storePidFile;
        this.rabbitmqPidFile = rabbitmqPidFile;
    }

    /**
     * Sets the slices of the threads that are new since the last call, and restores the default for those that no
     * longer qualify.
     *
     * @param cyclePids the process IDs of the microservices with a short cycle
     */
    void apply(Collection<String> cyclePids) {
        Set<String> current = new HashSet<>();
        cyclePids.forEach(pid -> setSlices(pid, CYCLE_NANOS, _ -> true, current));
        setSlices(OWN_PID, BACKGROUND_NANOS, thread -> !carriesKanban(ProcFolder.name(thread)), current);
        pidIn(storePidFile).ifPresent(pid -> setSlices(pid, BACKGROUND_NANOS, _ -> true, current));
        restoreOthers(current);
        prioritizeRabbitmq(cyclePids.stream().anyMatch(pid -> ProcFolder.priority(pid) > 0));
    }

    /** Restores all default slices and priorities. */
    void reset() {
        restoreOthers(Set.of());
        prioritizeRabbitmq(false);
    }

    /**
     * Sets or clears the real-time priority of RabbitMQ's Erlang VM, which is a child of the script in the PID file.
     */
    private void prioritizeRabbitmq(boolean wanted) {
        pidIn(rabbitmqPidFile).map(ProcFolder::children).orElse(List.of()).stream()
                .filter(pid -> ProcFolder.priority(pid) == (wanted ? 0 : RABBITMQ_PRIORITY))
                .flatMap(pid -> ProcFolder.threads(pid).stream())
                .forEach(thread -> TimeSlices.setPriority(thread, wanted ? RABBITMQ_PRIORITY : 0));
    }

    private static Optional<String> pidIn(String file) {
        return file.isEmpty() ? Optional.empty() : ProcFolder.pidIn(Path.of(file));
    }

    private void setSlices(String pid, long nanos, Predicate<String> wanted, Set<String> current) {
        for (String thread : ProcFolder.threads(pid)) {
            if (adjusted.contains(thread)) {
                current.add(thread);
            } else if (wanted.test(thread)) {
                // Let children inherit only the short slice. This process starts the microservices, and they must not
                // inherit its long slice.
                TimeSlices.set(thread, nanos, nanos == CYCLE_NANOS);
                current.add(thread);
            }
        }
    }

    /** Restores the default slice (0) of the adjusted threads that are not in {@code current}. */
    private void restoreOthers(Set<String> current) {
        adjusted.stream()
                .filter(thread -> !current.contains(thread))
                .forEach(thread -> TimeSlices.set(thread, 0, true));
        adjusted = current;
    }

    /**
     * Returns whether a thread with this name belongs to the gRPC gateway, which carries kanban and is therefore not
     * background work. Linux truncates thread names to 15 characters.
     */
    private static boolean carriesKanban(String thread) {
        return thread.startsWith("grpc-") || thread.startsWith("rabbitmq-status");
    }
}
