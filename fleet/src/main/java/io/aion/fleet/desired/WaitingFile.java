package io.aion.fleet.desired;

import io.aion.services.change.MovedEdges;
import java.util.Optional;

/** A valid file that takes effect only when the kanban on its moved edges have arrived. */
public interface WaitingFile {

    /** What it waits for; empty if no file waits. */
    Optional<MovedEdges> awaited();

    /** Lets it take effect, unless it waits for something else by now. */
    void proceed(MovedEdges drained);
}
