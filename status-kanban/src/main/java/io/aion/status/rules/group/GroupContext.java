package io.aion.status.rules.group;

import io.aion.cache.Payloads;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.sending.KanbanSender;
import io.aion.spring.AionHome;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What all groups share.
 *
 * @param payloads opens those of an instance, by the name of its folder
 * @param upstream knows what is still on its way to a rule
 * @param upToDate whether the groups that run are those of the file in effect
 */
public record GroupContext(
        RuleConnections connections,
        RuleStore store,
        AionHome home,
        Function<String, Payloads> payloads,
        Upstream upstream,
        RepeatedOutputs repeated,
        BooleanSupplier upToDate,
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
