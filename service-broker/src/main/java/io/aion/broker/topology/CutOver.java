package io.aion.broker.topology;

import io.aion.services.change.CoupledChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Decides when the parts of an edit take effect, so that no receiver gets outputs from another version of services.yml
 * than its own. A <em>held</em> rule still runs on the previous file, because it lacks its new routes or is
 * {@linkplain CoupledChanges coupled} to a program. The held rules pause. Then all routes change and the coupled
 * programs restart. Then the rules resume on the new file.
 *
 * <p>Each wait is limited. The edit then takes effect without that guarantee, because alarms must keep flowing.
 *
 * @param since when the phase began
 * @param coupled the rules and programs that have yet to switch together
 * @param pauseId identifies the request to the held rules to take no input, or is empty if they may run
 */
public record CutOver(Phase phase, Instant since, CoupledChanges coupled, String pauseId) {

    /** The state in which no rule is held. */
    public static final CutOver NONE = new CutOver(Phase.NONE, Instant.EPOCH, CoupledChanges.NONE, "");

    /** How long a coupled program has to stop taking kanban. With this, the pause stays below its limit of 2 s. */
    private static final Duration PROGRAM_STOP_TIME = Duration.ofSeconds(1);

    /** The steps of a cut-over, in order. */
    public enum Phase {
        NONE(Duration.ZERO),
        /** The rules keep running while the new queues are created. */
        PREPARING(Duration.ofSeconds(5)),
        /** The rules have been asked to pause. */
        PAUSING(Duration.ofMillis(1_500)),
        /** The routes change and the coupled programs stop while the rules pause. */
        SWITCHING(Duration.ofSeconds(2)),
        /** The rules run on the previous file again, and each route changes as soon as it can. */
        OVERDUE(Duration.ZERO);

        private final Duration limit;

        Phase(Duration limit) {
            this.limit = limit;
        }
    }

    /**
     * The latest observations of the service broker.
     *
     * @param hasUnroutedRules whether RabbitMQ still has the previous routes of any rule
     * @param hasNewQueues whether any queue must not receive kanban yet
     * @param areRulesPaused whether the held rules have paused, and RabbitMQ has confirmed all their outputs
     */
    public record Facts(Instant now, boolean hasUnroutedRules, boolean hasNewQueues, boolean areRulesPaused) {}

    /** Returns the state after an observation. */
    public CutOver next(Facts facts) {
        CoupledChanges remaining = coupledAt(facts.now());
        if (!facts.hasUnroutedRules() && remaining.equals(CoupledChanges.NONE)) {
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
        Instant start = nextPhase == phase ? since : facts.now();
        return new CutOver(
                nextPhase,
                start,
                remaining,
                switch (nextPhase) {
                    case PAUSING -> start.toString();
                    case SWITCHING -> pauseId;
                    case NONE, PREPARING, OVERDUE -> "";
                });
    }

    /** Returns the state after another edit. A cut-over that has not switched anything yet covers that edit too. */
    public CutOver afterEdit(CoupledChanges changes, Instant now) {
        CoupledChanges all = coupledAt(now).and(changes);
        if ((phase == Phase.PREPARING || phase == Phase.PAUSING) && now.isBefore(since.plus(phase.limit))) {
            return new CutOver(phase, since, all, pauseId);
        }
        return all.equals(CoupledChanges.NONE) ? NONE : new CutOver(Phase.PREPARING, now, all, "");
    }

    /** Returns the rules that must stay on the previous file, even if they have their routes. */
    public Set<String> waitingRules(Instant now) {
        return coupledAt(now).rules();
    }

    /** Returns the programs that must keep running on the previous file, because their senders have not paused yet. */
    public Set<String> waitingPrograms(Instant now) {
        return phase == Phase.SWITCHING ? Set.of() : coupledAt(now).programs();
    }

    /** Returns when the coupled changes stop waiting, even without an observation; {@link Instant#MAX} if none waits. */
    public Instant releaseAt() {
        return coupled.equals(CoupledChanges.NONE)
                ? Instant.MAX
                : since.plus(phase == Phase.SWITCHING ? PROGRAM_STOP_TIME : phase.limit);
    }

    private CoupledChanges coupledAt(Instant now) {
        return now.isBefore(releaseAt()) ? coupled : CoupledChanges.NONE;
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
