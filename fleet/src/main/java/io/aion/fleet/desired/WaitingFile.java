package io.aion.fleet.desired;

import io.aion.services.change.MovedEdges;
import java.util.Optional;
import java.util.Set;

/** A valid file that takes effect only when the kanban on its moved edges have arrived. */
public interface WaitingFile {

    /** What it waits for; empty if no file waits. */
    Optional<MovedEdges> awaited();

    /** A queue may be refusing the kanban of these microservices now, and of no others. */
    void refused(Set<String> senders);

    /** Lets it take effect, unless it waits for something else by now. */
    void proceed(MovedEdges drained);
}
