package io.aion.messaging.handling;

import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.messaging.sending.OutputSender;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the outputs of a kanban. Without outputs, it publishes a receipt, which tells the log that the kanban was
 * handled.
 */
record OutputPublisher(OutputSender sender, KanbanOutputs outputRouter, ReceiptSender receipts, DurableState state) {

    private static final Logger LOG = LoggerFactory.getLogger(OutputPublisher.class);

    /**
     * Publishes the outputs, blocking while too many earlier ones await RabbitMQ's confirm.
     *
     * @param kanban the input
     * @param startMicros when its handler started, in epoch microseconds
     * @param endMicros when its handler returned, in epoch microseconds
     */
    void publish(
            QueueDelivery kanban, List<HandlerAttempt.EncodedOutput> encodedOutputs, long startMicros, long endMicros) {
        if (encodedOutputs.isEmpty()) {
            receipts.add(kanban, outputRouter.trail(kanban.trail(), 0, startMicros, endMicros));
            return;
        }
        List<CompletableFuture<Void>> confirms = new ArrayList<>(encodedOutputs.size());
        try {
            for (HandlerAttempt.EncodedOutput output : encodedOutputs) {
                Trail trail = outputRouter.trail(kanban.trail(), confirms.size(), startMicros, endMicros);
                confirms.add(sender.send(output.target(), output.body(), trail).logged());
            }
            if (kanban.isRedelivered()) {
                // The sender may be collecting copies of the outputs for the log. Send that batch now: the next kanban
                // waits until a redelivered kanban is acknowledged, so the batch would not fill up.
                sender.flushLogBatch();
            }
        } catch (InterruptedException | IllegalStateException e) {
            KanbanLogLine.withIds(LOG.atInfo(), kanban.trail())
                    .log(
                            "the microservice stopped before it had sent the outputs of kanban {} of flow {}. RabbitMQ will redeliver the input kanban",
                            kanban.trail().id(),
                            kanban.trail().flow());
            kanban.requeue();
            return;
        }
        CompletableFuture<Void> allConfirmed = confirms.size() == 1
                ? confirms.get(0)
                : CompletableFuture.allOf(confirms.toArray(CompletableFuture[]::new));
        allConfirmed.whenComplete((ignored, failure) -> onPublishCompleted(kanban, failure));
    }

    /**
     * Acknowledges the input if all outputs were confirmed, dead-letters it if one was refused, and otherwise requeues
     * it.
     */
    private void onPublishCompleted(QueueDelivery kanban, @Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause == null) {
            kanban.acknowledge();
        } else if (cause instanceof KanbanRefused refused) {
            // Keep a restart from resending the refused output.
            state.markSent(kanban);
            kanban.deadLetter("its output was refused: " + refused.getMessage());
        } else {
            kanban.requeue();
        }
    }
}
