package io.aion.broker.instances;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of one microservice instance, from which the service broker plans what to start and stop.
 *
 * @param runs its running processes or pods, or the one that ended last
 * @param backlog the state of its queue
 * @param inspection the result of inspecting the first kanban of its queue, if the previous plan requested that
 * @param stall present if status-kanban reports a stall: the instance handles none of its waiting kanban, or waits for
 *     a remote system
 * @param intervention an operator's action since the previous plan
 */
record ObservedInstance(
        List<Run> runs,
        Backlog backlog,
        Optional<HeadInspection> inspection,
        Optional<InstanceStall> stall,
        Optional<Intervention> intervention) {

    boolean hasIntervention(Intervention kind) {
        return intervention.equals(Optional.of(kind));
    }

    /**
     * Returns the stall as it applies to the run. Returns empty if the run is not up, or has not yet exceeded its time
     * limit.
     */
    Optional<InstanceStall> stallOf(Run run, Instant now) {
        return stall.flatMap(reported -> reported.forRun(run, now));
    }
}
