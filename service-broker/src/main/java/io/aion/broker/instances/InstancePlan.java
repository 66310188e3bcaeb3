package io.aion.broker.instances;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the actions for all instances of this device. The plan is a pure function of the desired state, the observed
 * state, the state that the previous plan left, and the time. Planning and executing repeatedly converges to a plan
 * without actions.
 */
public final class InstancePlan {

    private InstancePlan() {}

    /**
     * Computes the next plan.
     *
     * @param desired all instances of services.yml, in file order
     * @param newNames the new names of renamed microservices, by old name
     * @param observed the observed state
     * @param previousState the state that the previous plan left, initially {@link PlannerState#empty()}
     * @param limits the backoff and retry limits
     * @param now the time of the observation
     */
    public static PlanOutcome plan(
            List<DesiredInstance> desired,
            Map<String, String> newNames,
            ObservedInstances observed,
            PlannerState previousState,
            InstanceLimits limits,
            Instant now) {
        Map<InstanceNumber, List<Run>> runsByInstance = new LinkedHashMap<>();
        observed.runs().stream()
                .sorted(Comparator.comparing(Run::id))
                .forEach(run -> runsByInstance
                        .computeIfAbsent(run.id().withoutCopy(), key -> new ArrayList<>())
                        .add(run));
        OutcomeCollector collector = new OutcomeCollector();
        for (DesiredInstance instance : desired) {
            InstanceNumber key = instance.key();
            List<Run> ownRuns = runsByInstance.remove(key);
            collector.add(
                    key,
                    new SingleInstancePlan(
                                    instance,
                                    observed.forInstance(key, ownRuns == null ? List.of() : ownRuns),
                                    previousState.copyFor(key),
                                    limits,
                                    now)
                            .plan());
        }
        // The remaining runs belong to instances that are no longer in services.yml.
        runsByInstance.forEach((key, removedRuns) -> collector.add(
                key,
                RemovedInstancePlan.plan(
                        observed.forInstance(key, removedRuns),
                        findNewName(newNames, observed, key),
                        previousState.copyFor(key),
                        limits,
                        now)));
        return collector.outcome();
    }

    /** Returns the new name of a renamed microservice, once the queue for that name exists. */
    private static Optional<String> findNewName(
            Map<String, String> newNames, ObservedInstances observed, InstanceNumber key) {
        return Optional.ofNullable(newNames.get(key.service()))
                .filter(name -> observed.backlog(new InstanceNumber(name, 1)) instanceof Backlog.Known);
    }

    /**
     * The result of planning.
     *
     * @param actions the actions to perform, in order
     * @param plannerState the state to pass to the next plan
     * @param statuses the status of every desired or remaining instance
     * @param wakeUpAt when to plan again even without an event; empty if only an event triggers the next plan
     * @param evaluating the instances whose last run is still being evaluated. Their queues must be read again
     */
    public record PlanOutcome(
            List<Action> actions,
            PlannerState plannerState,
            List<InstanceStatus> statuses,
            Optional<Instant> wakeUpAt,
            Set<InstanceNumber> evaluating) {
        public PlanOutcome {
            actions = List.copyOf(actions);
            statuses = List.copyOf(statuses);
            evaluating = Set.copyOf(evaluating);
        }
    }

    private static final class OutcomeCollector {
        private final List<Action> actions = new ArrayList<>();
        private final Map<InstanceNumber, InstancePlannerState> states = new HashMap<>();
        private final List<InstanceStatus> statuses = new ArrayList<>();
        private final Set<InstanceNumber> evaluating = new HashSet<>();
        private Optional<Instant> wakeUpAt = Optional.empty();

        void add(InstanceNumber key, SingleInstanceOutcome outcome) {
            actions.addAll(outcome.actions());
            statuses.addAll(outcome.statuses());
            states.put(key, outcome.plannerState());
            if (outcome.isEvaluating()) {
                evaluating.add(key);
            }
            if (outcome.wakeUpAt().isPresent()
                    && (wakeUpAt.isEmpty() || outcome.wakeUpAt().get().isBefore(wakeUpAt.get()))) {
                wakeUpAt = outcome.wakeUpAt();
            }
        }

        PlanOutcome outcome() {
            return new PlanOutcome(actions, new PlannerState(states), statuses, wakeUpAt, evaluating);
        }
    }
}
