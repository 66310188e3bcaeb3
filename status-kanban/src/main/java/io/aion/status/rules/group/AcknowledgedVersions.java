package io.aion.status.rules.group;

import io.aion.status.rules.journal.RuleJournal;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a rule state that Redis returns older than it was, as after a failover to a replica that lagged. Only commits
 * whose kanban were acknowledged count, because RabbitMQ redelivers the others. Confined to the group's thread.
 */
final class AcknowledgedVersions {

    private static final Logger LOG = LoggerFactory.getLogger(AcknowledgedVersions.class);

    private final Map<Instance, Long> versions = new HashMap<>();

    /** Returns a task that records the current versions of the journals. Run it when their kanban are acknowledged. */
    Runnable recorderOf(Map<Instance, RuleJournal> journals) {
        Map<Instance, Long> current = new HashMap<>();
        journals.forEach((instance, journal) ->
                current.put(instance, journal.emptyCommit().version()));
        return () -> versions.putAll(current);
    }

    /** Reports each freshly loaded journal that is older than its acknowledged version. */
    void checkLoaded(Map<Instance, RuleJournal> journals, GroupContext context) {
        journals.forEach((instance, journal) -> {
            long lostCount =
                    versions.getOrDefault(instance, 0L) - journal.emptyCommit().version();
            if (lostCount > 0) {
                LOG.warn(
                        "Redis has lost the last {} state updates of the rule {}; the rule continues from an older state",
                        lostCount,
                        instance.service());
                context.store().recordStateLoss(instance, context.clock().instant());
                versions.remove(instance);
            }
        });
    }
}
