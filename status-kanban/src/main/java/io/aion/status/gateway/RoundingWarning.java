package io.aion.status.gateway;

import io.aion.kanban.KanbanCodec;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.receiving.Delivery;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when gRPC rounds a large integer in a kanban's metadata. It warns only once per instance, because such numbers
 * tend to recur.
 */
final class RoundingWarning {

    private static final Logger LOG = LoggerFactory.getLogger(RoundingWarning.class);

    private final Instance instance;
    private volatile boolean hasWarned;

    RoundingWarning(Instance instance) {
        this.instance = instance;
    }

    void warnIfRounded(Delivery delivery) {
        String roundedField = hasWarned ? null : KanbanCodec.findKeyRoundedByGrpc(delivery.kanban());
        if (roundedField != null) {
            hasWarned = true;
            KanbanLogLine.withIds(LOG.atWarn(), delivery.trail())
                    .log(
                            "metadata '{}' has an integer too large for gRPC to carry exactly, so {} receives a rounded value."
                                    + " Send such large numbers as strings",
                            roundedField,
                            Names.instanceName(instance.service(), instance.number()));
        }
    }
}
