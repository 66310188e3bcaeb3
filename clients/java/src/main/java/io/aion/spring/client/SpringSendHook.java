package io.aion.spring.client;

import io.aion.client.SendHook;
import io.aion.kanban.Kanban;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Adds the application's Jackson mapper, traces and transactions to {@code send}.
 *
 * @param unsent collects kanban for {@link KanbanTester#sent()} until it is full; null when connected to AION
 */
record SpringSendHook(
        MetadataMapper mapper,
        KanbanObservations observations,
        @Nullable BlockingQueue<Kanban> unsent) implements SendHook {

    private static final Logger LOG = LoggerFactory.getLogger(SpringSendHook.class);
    static final boolean SPRING_TX_PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization",
            SpringSendHook.class.getClassLoader());

    @Override
    public Kanban convert(Kanban kanban) {
        return mapper.toKanban(kanban);
    }

    @Override
    public String traceparent() {
        return observations.observeSend();
    }

    @Override
    public CompletableFuture<Void> dispatch(Kanban kanban, Publication publication) throws InterruptedException {
        BlockingQueue<Kanban> queue = unsent;
        // Without AION, keep the kanban for a test instead of publishing it.
        Publication effectivePublication = queue == null
                ? publication
                : () -> {
                    LOG.warn("a kanban was not sent, because AION_AMQP_URL is not set");
                    queue.offer(kanban);
                    return CompletableFuture.completedFuture(null);
                };
        // Return a completed future for a deferred kanban, or a caller that awaits the confirm inside its transaction
        // would deadlock. The commit waits for the confirm instead.
        return SPRING_TX_PRESENT && SendAfterCommit.tryDefer(effectivePublication)
                ? CompletableFuture.completedFuture(null)
                : effectivePublication.publish();
    }
}
