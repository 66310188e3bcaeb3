package io.aion.status.rules.group;

import io.aion.cache.Payloads;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.sending.KanbanSender;
import io.aion.spring.AionHome;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * What all groups share.
 *
 * @param payloads opens those of an instance, by the name of its folder
 * @param oldestUnfinished when the flow of the oldest kanban began that an instance has not finished, in milliseconds since the epoch; {@link Long#MAX_VALUE} if none is known
 */
public record GroupContext(
        RuleConnections connections,
        RuleStore store,
        AionHome home,
        Function<String, Payloads> payloads,
        ToLongFunction<Instance> oldestUnfinished,
        Clock clock) {

    /** Without a wait at its close: a group waits for all its senders at once. */
    private static final SenderSettings SENDING = SenderSettings.DEFAULT
            .withLimits(KanbanLimits.GRPC)
            .withWaitForExchange(true)
            .withCloseWait(Duration.ZERO);

    KanbanSender sender(boolean strictOrder) {
        return KanbanSender.open(connections.sending, SENDING.withStrictOrder(strictOrder), clock);
    }

    KanbanSender batchSender() {
        return KanbanSender.open(connections.logging(), SENDING, clock);
    }
}
