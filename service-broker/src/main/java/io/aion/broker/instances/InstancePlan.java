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
     * @param renamed the new names of renamed microservices, by old name
     * @param observed the observed state
     * @param memory the state that the previous plan left, initially {@link PlannerState#empty()}
     * @param limits the backoff and retry limits
     * @param now the time of the observation
     */
    public static Outcome plan(
            List<DesiredInstance> desired,
            Map<String, String> renamed,
            ObservedInstances observed,
            PlannerState memory,
            Limits limits,
            Instant now) {
        Map<InstanceNumber, List<Run>> runs = new LinkedHashMap<>();
        observed.runs().stream()
                .sorted(Comparator.comparing(Run::id))
                .forEach(run -> runs.computeIfAbsent(run.id().numbered(), key -> new ArrayList<>())
                        .add(run));
        OutcomeCollector collected = new OutcomeCollector();
        for (DesiredInstance instance : desired) {
            InstanceNumber key = instance.key();
            List<Run> ownRuns = runs.remove(key);
            collected.add(
                    key,
                    new SingleInstancePlan(
                                    instance,
                                    observed.forInstance(key, ownRuns == null ? List.of() : ownRuns),
                                    memory.copyFor(key),
                                    limits,
                                    now)
                            .plan());
        }
        // The remaining runs belong to instances that are no longer in services.yml.
        runs.forEach((key, removed) -> collected.add(
                key,
                RemovedInstancePlan.plan(
                        observed.forInstance(key, removed),
                        successor(renamed, observed, key),
                        memory.copyFor(key),
                        limits,
                        now)));
        return collected.outcome();
    }

    /** Returns the new name of a renamed microservice, once the queue for that name exists. */
    private static Optional<String> successor(
            Map<String, String> renamed, ObservedInstances observed, InstanceNumber key) {
        return Optional.ofNullable(renamed.get(key.service()))
                .filter(name -> observed.backlog(new InstanceNumber(name, 1)) instanceof Backlog.Known);
    }

    /**
     * The result of planning.
     *
     * @param actions the actions to perform, in order
     * @param memory the state to pass to the next plan
     * @param statuses the status of every desired or remaining instance
     * @param wakeUp when to plan again even without an event; empty for never
     * @param judging the instances whose last run is still being evaluated. Their queues must be read again
     */
    public record Outcome(
            List<Action> actions,
            PlannerState memory,
            List<InstanceStatus> statuses,
            Optional<Instant> wakeUp,
            Set<InstanceNumber> judging) {
        public Outcome {
            actions = List.copyOf(actions);
            statuses = List.copyOf(statuses);
            judging = Set.copyOf(judging);
        }
    }

    private static final class OutcomeCollector {
        private final List<Action> actions = new ArrayList<>();
        private final Map<InstanceNumber, InstancePlannerState> memory = new HashMap<>();
        private final List<InstanceStatus> statuses = new ArrayList<>();
        private final Set<InstanceNumber> judging = new HashSet<>();
        private Optional<Instant> wakeUp = Optional.empty();

        void add(InstanceNumber key, SingleInstanceOutcome outcome) {
            actions.addAll(outcome.actions());
            statuses.addAll(outcome.statuses());
            memory.put(key, outcome.memory());
            if (outcome.judging()) {
                judging.add(key);
            }
            if (outcome.wakeUp().isPresent()
                    && (wakeUp.isEmpty() || outcome.wakeUp().get().isBefore(wakeUp.get()))) {
                wakeUp = outcome.wakeUp();
            }
        }

        Outcome outcome() {
            return new Outcome(actions, new PlannerState(memory), statuses, wakeUp, judging);
        }
    }
}
