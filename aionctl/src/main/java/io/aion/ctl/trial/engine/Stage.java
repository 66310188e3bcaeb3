package io.aion.ctl.trial.engine;

import java.time.Instant;
import java.util.List;

/** One instance of a microservice in a {@link Pipeline}: a rule, a user's program, or a test's stub. */
public interface Stage {

    /** Receives a stage's outputs and rejections. */
    interface OutputListener {
        void onOutput(OutputKanban output);

        void onRejected(OutputKanban kanban, String reason);
    }

    /**
     * Handles the kanban in order, and then advances the time.
     *
     * @param until the time before which no further kanban will arrive
     * @param isLast whether this is the final call
     */
    void handle(List<OutputKanban> batch, Instant until, boolean isLast, OutputListener listener);
}
