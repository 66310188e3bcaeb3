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
 * Caches the state of each instance's queue and refreshes only the entries that may affect the next decision to start
 * or stop an instance. A run is one execution of an instance's program.
 */
final class BacklogCache {

    private final QueueWatch queues;
    private final Map<InstanceNumber, Backlog> backlogs = new HashMap<>();
    /** The ID of each run at the last refresh, followed by whether the run was alive. */
    private Set<String> runsSeen = Set.of();

    BacklogCache(QueueWatch queues) {
        this.queues = queues;
    }

    Map<InstanceNumber, Backlog> backlogs() {
        return backlogs;
    }

    void clear() {
        backlogs.clear();
        runsSeen = Set.of();
    }

    /**
     * Reads the queues whose state is unknown, or whose instance has just ended. Call this after observing the runs, so
     * that RabbitMQ has requeued the kanban of ended runs.
     *
     * @param all whether to read every queue
     * @param hinted the services that were just sent a kanban; their queues are read too
     * @param evaluating the instances whose last run has not been judged a success or a failure yet; their queues are
     *     read too
     */
    void refresh(ResolvedFile file, List<Run> runs, boolean all, Set<String> hinted, Set<InstanceNumber> evaluating) {
        Map<InstanceNumber, String> names = new HashMap<>();
        runs.stream()
                .filter(run -> !run.queue().isEmpty())
                .forEach(run -> names.put(run.id().numbered(), run.queue()));
        file.launches().forEach((key, launch) -> {
            if (!launch.queue().isEmpty()) {
                names.put(key, launch.queue());
            }
        });
        Set<InstanceNumber> ended = newlyEnded(runs);
        backlogs.keySet().retainAll(names.keySet());
        names.keySet()
                .removeIf(key -> !all
                        && !hinted.contains(key.service())
                        && !ended.contains(key)
                        && !evaluating.contains(key)
                        && isKnown(key));
        if (!names.isEmpty()) {
            Map<String, Backlog> fresh = queues.backlogs(names.values());
            names.forEach((key, queue) -> backlogs.put(key, fresh.getOrDefault(queue, new Backlog.Unknown())));
        }
    }

    /** Returns whether the depth of any queue is unknown and should be read again soon. */
    boolean anyUnknown() {
        return !backlogs.keySet().stream().allMatch(this::isKnown);
    }

    private boolean isKnown(InstanceNumber key) {
        Backlog backlog = backlogs.get(key);
        return backlog != null && !(backlog instanceof Backlog.Unknown);
    }

    /** Returns the instances with a run that has ended since the last call. */
    private Set<InstanceNumber> newlyEnded(List<Run> runs) {
        Set<InstanceNumber> ended = new HashSet<>();
        Set<String> seen = new HashSet<>();
        for (Run run : runs) {
            String mark = run.runId() + run.alive();
            seen.add(mark);
            if (!run.alive() && !runsSeen.contains(mark)) {
                ended.add(run.id().numbered());
            }
        }
        runsSeen = seen;
        return ended;
    }
}
