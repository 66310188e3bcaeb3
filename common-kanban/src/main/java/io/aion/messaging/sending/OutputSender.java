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
 * Sends the finished kanban of an instance, each by the way of its connection key. A kanban that goes in memory is transient, and
 * is published to {@code route.<service>}, which is behind the log's binding. Its copy for the log follows in a batch.
 */
public final class OutputSender implements AutoCloseable {

    /** In memory, the longest wait of a batch or a receipt for more kanban. */
    public static final Duration GATHER = LogBatchSender.GATHER;

    /** In memory, a received kanban is acknowledged with its batch. So this is two batches and some more. */
    public static final int PREFETCH = 256;

    /**
     * A kanban that was written.
     *
     * @param confirmed completes when its queues have it
     * @param logged completes when the log has it too
     */
    public record Sent(CompletableFuture<Void> confirmed, CompletableFuture<Void> logged) {}

    private final KanbanSender sender;
    private final InMemoryKeys keys;
    private final String after;
    private final String route;
    private final @Nullable LogBatchSender batches;

    private OutputSender(KanbanSender sender, InMemoryKeys keys, String service, @Nullable LogBatchSender batches) {
        this.sender = sender;
        this.keys = keys;
        this.batches = batches;
        after = Names.after(service);
        route = Names.route(service);
    }

    /** Sends nothing in memory. */
    public static OutputSender persistent(KanbanSender sender) {
        return new OutputSender(sender, InMemoryKeys.NONE, "", null);
    }

    /**
     * Sends in memory with these keys.
     *
     * @param log sends the batches, on another connection than {@code sender}; closed with this
     */
    public static OutputSender inMemory(
            KanbanSender sender, KanbanSender log, InMemoryKeys keys, Names.Instance instance) {
        return new OutputSender(sender, keys, instance.service(), new LogBatchSender(log, instance));
    }

    /** The sender of the kanban themselves. */
    public KanbanSender sender() {
        return sender;
    }

    /** As {@link KanbanSender#send(Target, byte[], Trail)}. Also blocks while the log takes no batches. */
    public Sent send(Target target, byte[] body, Trail trail) throws InterruptedException {
        if (batches == null || !target.exchange().equals(after) || !keys.covers(target.routingKey())) {
            CompletableFuture<Void> confirmed = sender.send(target, body, trail);
            return new Sent(confirmed, confirmed);
        }
        KanbanSender.Transient sent = sender.sendTransient(new Target(route, target.routingKey()), body, trail);
        CompletableFuture<Void> batch = batches.add(new LogBatch.Copy(target.routingKey(), sent.trail(), body));
        return new Sent(sent.confirmed(), CompletableFuture.allOf(sent.confirmed(), batch));
    }

    /** Logs what was sent so far without waiting for more. */
    public void hurry() {
        if (batches != null) {
            batches.hurry();
        }
    }

    /** Logs what was sent so far. The caller closes {@link #sender()}. */
    @Override
    public void close() {
        if (batches != null) {
            batches.close();
        }
    }
}
