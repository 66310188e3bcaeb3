package io.aion.messaging.sending;

import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.Target;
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

    /** How long log entries are collected into one message in in-memory mode. */
    public static final Duration GATHER = LogBatchSender.LINGER;

    /**
     * The prefetch in in-memory mode. An input is acknowledged only when the log batch with its outputs is confirmed,
     * so the prefetch must exceed two batches.
     */
    public static final int PREFETCH = 256;

    /**
     * The result of sending a kanban.
     *
     * @param confirmed completes when the kanban is in the receivers' queues
     * @param logged completes when the kanban is also in the log
     */
    public record Sent(CompletableFuture<Void> confirmed, CompletableFuture<Void> logged) {}

    private final KanbanSender sender;
    private final InMemoryKeys keys;
    private final String afterExchange;
    private final String routeExchange;
    private final @Nullable LogBatchSender batches;

    private OutputSender(KanbanSender sender, InMemoryKeys keys, String service, @Nullable LogBatchSender batches) {
        this.sender = sender;
        this.keys = keys;
        this.batches = batches;
        afterExchange = Names.after(service);
        routeExchange = Names.route(service);
    }

    /** Returns a sender that sends everything persistently. */
    public static OutputSender persistent(KanbanSender sender) {
        return new OutputSender(sender, InMemoryKeys.NONE, "", null);
    }

    /**
     * Returns a sender that sends the given keys in memory.
     *
     * @param log sends the batches on a different connection than {@code sender}; closed with this object
     */
    public static OutputSender inMemory(
            KanbanSender sender, KanbanSender log, InMemoryKeys keys, Names.Instance instance) {
        return new OutputSender(sender, keys, instance.service(), new LogBatchSender(log, instance));
    }

    /** Returns the underlying sender of the kanban. */
    public KanbanSender sender() {
        return sender;
    }

    /** Sends like {@link KanbanSender#send(Target, byte[], Trail)}, but also blocks while the log is stalled. */
    public Sent send(Target target, byte[] body, Trail trail) throws InterruptedException {
        if (batches == null || !target.exchange().equals(afterExchange) || !keys.covers(target.routingKey())) {
            CompletableFuture<Void> confirmed = sender.send(target, body, trail);
            return new Sent(confirmed, confirmed);
        }
        KanbanSender.Transient sent = sender.sendTransient(new Target(routeExchange, target.routingKey()), body, trail);
        CompletableFuture<Void> batch = batches.add(new LogBatch.Copy(target.routingKey(), sent.trail(), body));
        return new Sent(sent.confirmed(), CompletableFuture.allOf(sent.confirmed(), batch));
    }

    public void hurry() {
        if (batches != null) {
            batches.flush();
        }
    }

    /** Flushes the pending log batch. The caller closes {@link #sender()}. */
    @Override
    public void close() {
        if (batches != null) {
            batches.close();
        }
    }
}
