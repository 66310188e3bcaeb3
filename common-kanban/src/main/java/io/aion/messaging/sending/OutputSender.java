package io.aion.messaging.sending;

import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends an instance's output kanban, either persistently or in memory, depending on the connection key.
 *
 * <p>A persistent kanban goes to the exchange {@code after.<service>}, which feeds both the receivers and the kanban
 * log. An in-memory kanban is transient, and goes to {@code route.<service>}, which feeds only the receivers. Its copy
 * for the log follows in a batch.
 */
public final class OutputSender implements AutoCloseable {

    /** The maximum time for which copies of in-memory kanban are collected into one log batch. */
    public static final Duration LOG_BATCH_DELAY = LogBatchSender.LINGER;

    /**
     * The prefetch in in-memory mode. An input is acknowledged only when the log batch with its outputs is confirmed,
     * so the prefetch must exceed the 200 kanban of two full batches.
     */
    public static final int IN_MEMORY_PREFETCH = 256;

    /**
     * The result of sending a kanban.
     *
     * @param confirmed completes when the kanban is in the receivers' queues
     * @param logged completes when RabbitMQ has also taken the copy for the log, or has refused that copy's batch for
     *     good
     */
    public record SendResult(CompletableFuture<Void> confirmed, CompletableFuture<Void> logged) {}

    private final KanbanSender sender;
    private final InMemoryKeys inMemoryKeys;
    private final String afterExchange;
    private final String routeExchange;
    private final @Nullable LogBatchSender logBatchSender;

    private OutputSender(
            KanbanSender sender, InMemoryKeys inMemoryKeys, String service, @Nullable LogBatchSender logBatchSender) {
        this.sender = sender;
        this.inMemoryKeys = inMemoryKeys;
        this.logBatchSender = logBatchSender;
        afterExchange = Names.afterExchange(service);
        routeExchange = Names.routeExchange(service);
    }

    /** Returns a sender that sends everything persistently. */
    public static OutputSender persistent(KanbanSender sender) {
        return new OutputSender(sender, InMemoryKeys.NONE, "", null);
    }

    /**
     * Returns a sender that sends the outputs with the given connection keys in memory.
     *
     * @param logSender sends the batches on a different connection than {@code sender}; closed with this object
     */
    public static OutputSender inMemory(
            KanbanSender sender, KanbanSender logSender, InMemoryKeys inMemoryKeys, Names.Instance instance) {
        return new OutputSender(sender, inMemoryKeys, instance.service(), new LogBatchSender(logSender, instance));
    }

    /** Returns the underlying sender of the kanban. */
    public KanbanSender sender() {
        return sender;
    }

    /** Sends like {@link KanbanSender#send(PublishTarget, byte[], Trail)}, but also blocks while the log is stalled. */
    public SendResult send(PublishTarget target, byte[] body, Trail trail) throws InterruptedException {
        if (logBatchSender == null
                || !target.exchange().equals(afterExchange)
                || !inMemoryKeys.isInMemory(target.routingKey())) {
            CompletableFuture<Void> confirmed = sender.send(target, body, trail);
            return new SendResult(confirmed, confirmed);
        }
        KanbanSender.TransientMessage sent =
                sender.sendTransient(new PublishTarget(routeExchange, target.routingKey()), body, trail);
        CompletableFuture<Void> batchLogged =
                logBatchSender.add(new LogBatch.KanbanCopy(target.routingKey(), sent.trail(), body));
        return new SendResult(sent.confirmed(), CompletableFuture.allOf(sent.confirmed(), batchLogged));
    }

    public void flushLogBatch() {
        if (logBatchSender != null) {
            logBatchSender.flush();
        }
    }

    /** Flushes the pending log batch. The caller closes {@link #sender()}. */
    @Override
    public void close() {
        if (logBatchSender != null) {
            logBatchSender.close();
        }
    }
}
