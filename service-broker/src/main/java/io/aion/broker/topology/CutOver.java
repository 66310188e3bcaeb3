package io.aion.broker.topology;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides when the routes of running rules change after an edit. A <em>held</em> rule still runs on the previous
 * services.yml, and its outputs must not reach the receivers of the new file. So the held rules pause, all routes change
 * together, and the rules resume on the new file.
 *
 * <p>Each wait is limited. The edit then takes effect without that guarantee, because alarms must keep flowing.
 *
 * @param since when the phase began
 */
public record CutOver(Phase phase, Instant since) {

    /** The state in which no rule is held. */
    public static final CutOver NONE = new CutOver(Phase.NONE, Instant.EPOCH);

    /** The steps of a cut-over, in order. */
    public enum Phase {
        NONE(Duration.ZERO),
        /** The rules keep running while the new queues are created. */
        PREPARING(Duration.ofSeconds(5)),
        /** The rules have been asked to pause. */
        PAUSING(Duration.ofMillis(1_500)),
        /** The routes change while the rules pause. */
        SWITCHING(Duration.ofSeconds(2)),
        /** The rules run on the previous file again, and each route changes as soon as it can. */
        OVERDUE(Duration.ZERO);

        private final Duration limit;

        Phase(Duration limit) {
            this.limit = limit;
        }
    }

    /**
     * What the service broker has just observed.
     *
     * @param hasHeldRules whether RabbitMQ still has the previous routes of any rule
     * @param hasNewQueues whether any queue must not receive kanban yet
     * @param areRulesPaused whether the held rules have paused, and RabbitMQ has confirmed all their outputs
     */
    public record Facts(Instant now, boolean hasHeldRules, boolean hasNewQueues, boolean areRulesPaused) {}

    /** Returns the state after an observation. */
    public CutOver next(Facts facts) {
        if (!facts.hasHeldRules()) {
            return NONE;
        }
        boolean hasTimedOut = !facts.now().isBefore(since.plus(phase.limit));
        Phase nextPhase = switch (phase) {
            case NONE -> facts.hasNewQueues() ? Phase.PREPARING : Phase.PAUSING;
            case PREPARING -> !facts.hasNewQueues() || hasTimedOut ? Phase.PAUSING : phase;
            case PAUSING -> facts.areRulesPaused() || hasTimedOut ? Phase.SWITCHING : phase;
            case SWITCHING -> hasTimedOut ? Phase.OVERDUE : phase;
            case OVERDUE -> phase;
        };
        return nextPhase == phase ? this : new CutOver(nextPhase, facts.now());
    }

    /** Returns the state after another edit. A cut-over that has not changed any route yet covers that edit too. */
    public CutOver afterEdit() {
        return phase == Phase.PREPARING || phase == Phase.PAUSING ? this : NONE;
    }

    /** Returns whether the held rules must take no input. */
    public boolean pausesRules() {
        return phase == Phase.PAUSING || phase == Phase.SWITCHING;
    }

    /** Returns the actions of a plan that may be executed in this phase. */
    public List<TopologyAction> dueActions(TopologyAction.Plan plan) {
        return plan.actions().stream()
                .filter(action -> switch (phase) {
                    case NONE, OVERDUE -> true;
                    case PREPARING, PAUSING ->
                        action instanceof TopologyAction.DeclareQueue || action instanceof TopologyAction.PutPolicy;
                    // Moving a backlog takes seconds, so it must not use up the pause unless a route depends on it.
                    case SWITCHING ->
                        !(action instanceof TopologyAction.HandOver handOver)
                                || plan.unroutedSenders().contains(handOver.sender());
                })
                .toList();
    }
}
