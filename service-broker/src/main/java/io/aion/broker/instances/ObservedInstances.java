package io.aion.broker.instances;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The observed state from which {@link InstancePlan} decides which microservice instances to start and stop.
 *
 * <p>A run is one process or pod of an instance. A backlog is the state of the instance's input queue. The backlogs
 * must be read after the runs, so that they reflect the work of ended runs.
 *
 * @param runs the live or last ended run of each instance, or of each concurrent copy with {@code multiple: yes}
 * @param backlogs the queue states of desired and running instances; a missing entry means that the state is unknown
 * @param inspections the result of inspecting the first kanban of an instance's queue, if the previous plan requested
 *     that
 * @param stalls the stalls of the instances that handle none of their waiting kanban, or wait for a remote system
 * @param interventions the operator actions since the previous plan; each is passed to one plan only
 */
public record ObservedInstances(
        List<Run> runs,
        Map<InstanceNumber, Backlog> backlogs,
        Map<InstanceNumber, HeadInspection> inspections,
        Map<InstanceNumber, InstanceStall> stalls,
        Map<InstanceNumber, Intervention> interventions) {
    public ObservedInstances {
        runs = List.copyOf(runs);
        backlogs = Map.copyOf(backlogs);
        inspections = Map.copyOf(inspections);
        stalls = Map.copyOf(stalls);
        interventions = Map.copyOf(interventions);
    }

    /** Returns the observations for one instance, with the given runs. */
    ObservedInstance forInstance(InstanceNumber key, List<Run> ownRuns) {
        return new ObservedInstance(
                ownRuns,
                backlog(key),
                Optional.ofNullable(inspections.get(key)),
                Optional.ofNullable(stalls.get(key)),
                Optional.ofNullable(interventions.get(key)));
    }

    Backlog backlog(InstanceNumber key) {
        return backlogs.getOrDefault(key, new Backlog.Unknown());
    }
}
