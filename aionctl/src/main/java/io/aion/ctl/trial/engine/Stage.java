package io.aion.ctl.trial.engine;

import java.time.Instant;
import java.util.List;

/** One instance of a microservice that runs in a {@link Pipeline}: a rule, a program, or an answer that a test gives. */
public interface Stage {

    /** Takes what a stage makes. */
    interface Results {
        void finished(Finished output);

        void gaveUp(Finished kanban, String reason);
    }

    /**
     * Handles kanban in this order, and then lets time pass.
     *
     * @param until nothing else arrives before this time
     * @param last whether no further call follows
     */
    void handle(List<Finished> kanban, Instant until, boolean last, Results results);
}
