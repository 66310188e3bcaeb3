package io.aion.broker.reconciler;

import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Run;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Caches the state of each instance's queue. Refreshes only the entries that may affect the next decision to start or
 * stop an instance.
 *
 * <p>A {@link Run} is one execution of an instance's program.
 */
final class BacklogCache {

    private final InstanceQueues queues;
    private final Map<InstanceNumber, Backlog> backlogs = new HashMap<>();
    /** One string for each run at the last refresh: the run ID, followed by whether the run was alive. */
    private Set<String> seenRunStates = Set.of();

    BacklogCache(InstanceQueues queues) {
        this.queues = queues;
    }

    Map<InstanceNumber, Backlog> backlogs() {
        return backlogs;
    }

    void clear() {
        backlogs.clear();
        seenRunStates = Set.of();
    }

    /**
     * Reads the queues whose state is unknown, or whose instance has just ended. Call this after observing the runs, so
     * that RabbitMQ has requeued the kanban of ended runs.
     *
     * @param readAll whether to read every queue
     * @param hintedServices the services that were just sent a kanban; their queues are read too
     * @param awaitingVerdict the instances whose last run has not been judged a success or a failure yet; their queues are
     *     read too
     */
    void refresh(
            ResolvedServicesFile file,
            List<Run> runs,
            boolean readAll,
            Set<String> hintedServices,
            Set<InstanceNumber> awaitingVerdict) {
        Map<InstanceNumber, String> queueNames = new HashMap<>();
        runs.stream()
                .filter(run -> !run.queue().isEmpty())
                .forEach(run -> queueNames.put(run.id().withoutCopy(), run.queue()));
        file.launches().forEach((instance, launch) -> {
            if (!launch.queue().isEmpty()) {
                queueNames.put(instance, launch.queue());
            }
        });
        Set<InstanceNumber> endedInstances = collectNewlyEnded(runs);
        backlogs.keySet().retainAll(queueNames.keySet());
        queueNames
                .keySet()
                .removeIf(instance -> !readAll
                        && !hintedServices.contains(instance.service())
                        && !endedInstances.contains(instance)
                        && !awaitingVerdict.contains(instance)
                        && isKnown(instance));
        if (!queueNames.isEmpty()) {
            Map<String, Backlog> freshBacklogs = queues.backlogs(queueNames.values());
            queueNames.forEach((instance, queue) ->
                    backlogs.put(instance, freshBacklogs.getOrDefault(queue, new Backlog.Unknown())));
        }
    }

    /** Returns whether the depth of any queue is unknown and should be read again soon. */
    boolean hasUnknownBacklog() {
        return !backlogs.keySet().stream().allMatch(this::isKnown);
    }

    private boolean isKnown(InstanceNumber instance) {
        Backlog backlog = backlogs.get(instance);
        return backlog != null && !(backlog instanceof Backlog.Unknown);
    }

    /** Returns the instances with a run that has ended since the last call. */
    private Set<InstanceNumber> collectNewlyEnded(List<Run> runs) {
        Set<InstanceNumber> ended = new HashSet<>();
        Set<String> runStates = new HashSet<>();
        for (Run run : runs) {
            String runState = run.runId() + run.isAlive();
            runStates.add(runState);
            if (!run.isAlive() && !seenRunStates.contains(runState)) {
                ended.add(run.id().withoutCopy());
            }
        }
        seenRunStates = runStates;
        return ended;
    }
}
