package io.aion.fleet.desired;

import io.aion.services.change.MovedEdges;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Controls a <em>pending</em> services.yml: a valid file that moves an edge (a route between two microservices). Such a
 * file takes effect only after the queues of the old route have drained.
 */
public interface PendingFile {

    /** Returns the edges that must drain, or empty if no file is pending. */
    Optional<MovedEdges> pendingEdges();

    /**
     * Reports the current state of the queues.
     *
     * @param rejections the full queues that may be rejecting kanban
     * @param backlogs the microservices that will not finish their backlog soon
     */
    void updateQueueState(Set<MovedEdges.Rejection> rejections, Map<String, MovedEdges.BacklogReason> backlogs);

    /**
     * Puts the file into effect after the given edges have drained. Does nothing if {@link #pendingEdges} has changed
     * in the meantime.
     */
    void activateAfterDrain(MovedEdges drainedEdges);
}
