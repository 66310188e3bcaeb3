package io.aion.status.watch;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Lets short cycles take a core from AION's own work, by {@link TimeSlices}: short ones for the microservices, and long ones for this
 * process and the built-in store. RabbitMQ keeps the default, which lies between. While the user gives such a microservice a real-time
 * priority, RabbitMQ gets one too, because each kanban passes through it.
 *
 * <p>A higher nice value or {@code SCHED_IDLE} would not do it: where Linux groups processes by session, they count only within one. And
 * where they count, the log falls behind. Not thread-safe.
 */
public final class CyclePrecedence {

    /** The shortest slice that Linux allows. */
    static final long CYCLE_NANOS = 100_000;
    /** With 5 ms, twice as many threads that wake up have to wait. */
    static final long BACKGROUND_NANOS = 20_000_000;

    /** The lowest one. Any other priority of RabbitMQ is the user's, and stays. */
    private static final int RABBITMQ_PRIORITY = 1;

    private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());

    private final String storePidFile;
    private final String rabbitmqPidFile;
    private Set<String> changed = Set.of();

    /** Each file has a process id and its start time. The name is empty for a server that runs elsewhere. */
    public CyclePrecedence(String storePidFile, String rabbitmqPidFile) {
        this.storePidFile = storePidFile;
        this.rabbitmqPidFile = rabbitmqPidFile;
    }

    /**
     * Sets the slices of the threads that are new since the last call, and restores those of processes that are no longer concerned.
     *
     * @param inCycle the processes of the microservices with a short cycle
     */
    void give(Collection<String> inCycle) {
        Set<String> now = new HashSet<>();
        inCycle.forEach(pid -> set(pid, CYCLE_NANOS, _ -> true, now));
        set(OWN_PID, BACKGROUND_NANOS, thread -> !carriesKanban(ProcFolder.name(thread)), now);
        pidIn(storePidFile).ifPresent(pid -> set(pid, BACKGROUND_NANOS, _ -> true, now));
        keepOnly(now);
        prioritizeRabbitmq(inCycle.stream().anyMatch(pid -> ProcFolder.priority(pid) > 0));
    }

    /** Takes back all that it has given. */
    void end() {
        keepOnly(Set.of());
        prioritizeRabbitmq(false);
    }

    /** RabbitMQ's VM is the child of a script. */
    private void prioritizeRabbitmq(boolean wanted) {
        pidIn(rabbitmqPidFile).map(ProcFolder::children).orElse(List.of()).stream()
                .filter(pid -> ProcFolder.priority(pid) == (wanted ? 0 : RABBITMQ_PRIORITY))
                .flatMap(pid -> ProcFolder.threads(pid).stream())
                .forEach(thread -> TimeSlices.setPriority(thread, wanted ? RABBITMQ_PRIORITY : 0));
    }

    private static Optional<String> pidIn(String file) {
        return file.isEmpty() ? Optional.empty() : ProcFolder.pidIn(Path.of(file));
    }

    private void set(String pid, long nanos, Predicate<String> wanted, Set<String> now) {
        for (String thread : ProcFolder.threads(pid)) {
            if (changed.contains(thread)) {
                now.add(thread);
            } else if (wanted.test(thread)) {
                // This process starts the microservices, which must not inherit a long slice.
                TimeSlices.set(thread, nanos, nanos == CYCLE_NANOS);
                now.add(thread);
            }
        }
    }

    private void keepOnly(Set<String> now) {
        changed.stream().filter(thread -> !now.contains(thread)).forEach(thread -> TimeSlices.set(thread, 0, true));
        changed = now;
    }

    /** The threads of the gateway. Linux keeps 15 characters of a name. */
    private static boolean carriesKanban(String thread) {
        return thread.startsWith("grpc-") || thread.startsWith("rabbitmq-status");
    }
}
