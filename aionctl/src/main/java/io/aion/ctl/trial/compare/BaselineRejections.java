package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.StartState;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.Set;

/**
 * Counts the kanban that a rule (a built-in microservice) rejects under the old services.yml, and its outputs that
 * match no route. A dry run of the changed file uses this count as its baseline. The log does not record rejections, so
 * this class runs the old rule again. Kanban from before {@code from} are processed but not counted.
 */
final class BaselineRejections implements Pipeline.Observer {

    private final Pipeline pipeline;
    private final Instant from;
    private long rejectedCount;

    BaselineRejections(Wiring oldWiring, String ruleName, StartState startState, Instant from) {
        this.from = from;
        pipeline = new Pipeline(
                oldWiring,
                Set.of(ruleName),
                startState,
                (service, _) -> {
                    throw new IllegalArgumentException(service.name() + " is not a rule");
                },
                this);
    }

    void feed(OutputKanban kanban) {
        pipeline.feed(kanban);
    }

    /** Runs the rule up to the given time, and returns the number of rejected kanban. */
    long finish(Instant time) {
        pipeline.finish(time);
        return rejectedCount;
    }

    @Override
    public void onReceived(Instance receiver, OutputKanban kanban) {}

    @Override
    public void onParked(String service, OutputKanban kanban, String reason) {
        if (kanban.isSince(from)) {
            rejectedCount++;
        }
    }
}
