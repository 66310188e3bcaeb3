package io.aion.fleet.desired;

import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Holds the services.yml that this device is running, which is normally the last valid file. A new file that
 * {@linkplain MovedEdges moves an edge} (a route between microservices) stays pending until the queues on the old route
 * have drained. Otherwise a kanban could miss a receiver or arrive twice.
 */
final class RunningFile {

    private final List<Consumer<ServicesFile>> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<ServicesFile> file = Optional.empty();
    private volatile Optional<MovedEdges> pendingEdges = Optional.empty();
    private volatile Set<MovedEdges.Rejection> rejections = Set.of();

    private volatile Map<String, MovedEdges.BacklogReason> backlogs = Map.of();

    Optional<ServicesFile> file() {
        return file;
    }

    Optional<MovedEdges> pendingEdges() {
        return pendingEdges;
    }

    /**
     * Returns the edges that must drain before {@code next} takes effect.
     *
     * <p>An insertion turns the route A to C into A to B to C, or the reverse. It needs no wait, unless another
     * receiver of A has a full queue. A resends each rejected kanban, and C recognizes the duplicate only if it takes
     * the old route. Once an insertion is pending, it stays in the result even if the rejections stop.
     */
    Optional<MovedEdges> edgesToDrain(ServicesFile next) {
        return file.flatMap(running -> MovedEdges.of(running, next, backlogs)
                .or(() -> MovedEdges.ofInsertions(running, next)
                        .filter(insertions -> pendingEdges.equals(Optional.of(insertions))
                                || rejections.stream().anyMatch(one -> insertions.mayDuplicate(one, running, next)))));
    }

    /**
     * Replays a stored revision at startup. The first revision takes effect. A later one that reroutes kanban stays
     * pending, because the state of the queues is not known yet.
     */
    synchronized void restore(ServicesFile stored) {
        pendingEdges = file.flatMap(running -> MovedEdges.ofInsertions(running, stored));
        offer(stored, true, () -> {});
    }

    void updateQueueState(Set<MovedEdges.Rejection> newRejections, Map<String, MovedEdges.BacklogReason> newBacklogs) {
        backlogs = newBacklogs;
        rejections = newRejections;
    }

    void onChange(Consumer<ServicesFile> listener) {
        listeners.add(listener);
    }

    /**
     * Puts the file into effect, or marks it as pending. Returns whether the running file has changed.
     *
     * @param mayWait whether the file stays pending if queues must drain first
     * @param storeOutcome stores the outcome before any listener acts on it
     */
    synchronized boolean offer(ServicesFile next, boolean mayWait, Runnable storeOutcome) {
        pendingEdges = mayWait ? edgesToDrain(next) : Optional.empty();
        storeOutcome.run();
        boolean changed = pendingEdges.isEmpty() && !file.equals(Optional.of(next));
        if (changed) {
            file = Optional.of(next);
            listeners.forEach(listener -> listener.accept(next));
        }
        notifyAll();
        return changed;
    }

    synchronized void awaitNoPendingFile(Duration timeout) throws InterruptedException {
        Monitors.await(this, timeout, () -> pendingEdges.isEmpty());
    }
}
