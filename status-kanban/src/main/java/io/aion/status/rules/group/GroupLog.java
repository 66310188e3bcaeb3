package io.aion.status.rules.group;

import io.aion.kanban.Trail;
import io.aion.log.GzippedBody;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.sending.KanbanSender;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the internal kanban of a rule group to the kanban log.
 *
 * <p>Rules are built-in microservices that run inside AION. Connected rules form a group, and pass kanban to each other
 * in memory, so the log (a RabbitMQ stream) would not see them. This class therefore sends copies of those kanban to
 * the log, in batches. It also sends <em>receipts</em>, which record that a kanban was handled without an output.
 * Blocks while RabbitMQ applies backpressure.
 */
final class GroupLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLog.class);

    /** The interval between batches of copies. It is short because dashboards show these kanban. */
    private static final long COPY_INTERVAL_MILLIS = 500;
    /** Receipts are sent at every full second, because the live status computes its rates per full second. */
    private static final long RECEIPT_INTERVAL_MILLIS = 1_000;

    private static final int MAX_BATCH_ENTRIES = 1_000;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    final LogRetries retries;
    private final KanbanSender sender;
    private final Clock clock;
    private final Map<Instance, List<LogBatch.KanbanCopy>> copies = new LinkedHashMap<>();
    private final Map<Instance, List<Trail>> receipts = new LinkedHashMap<>();
    private final Deque<CompletableFuture<Void>> confirms = new ArrayDeque<>();
    private int pendingEntries;
    private int pendingBytes;
    private long lastSentAtMillis;

    GroupLog(GroupContext context, boolean hasAlarmRule) {
        sender = context.openFailFastSender(hasAlarmRule);
        retries = new LogRetries(context);
        clock = context.clock();
    }

    /**
     * Logs a copy of a kanban.
     *
     * @param isUnbatched whether to publish it as a normal message instead of in a batch, so that users can bind their
     *     own queues to it. Allowed only if none of AION's queues would receive the message
     */
    void addCopy(Instance instance, LogBatch.KanbanCopy copy, boolean isUnbatched) {
        if (isUnbatched) {
            PublishTarget target = new PublishTarget(Names.afterExchange(instance.service()), copy.routingKey());
            send(instance, copy.body().length, kanbanSender -> kanbanSender.send(target, copy.body(), copy.trail()));
            return;
        }
        copies.computeIfAbsent(instance, _ -> new ArrayList<>()).add(copy);
        pendingBytes += copy.body().length;
        countEntryAndSendIfFull();
    }

    void addReceipt(Instance instance, Trail trail) {
        receipts.computeIfAbsent(instance, _ -> new ArrayList<>()).add(trail);
        countEntryAndSendIfFull();
    }

    /**
     * Sends the entries that are due. After an idle period, all entries are due at once. Returns the milliseconds until
     * the next call is needed, or {@link Long#MAX_VALUE} if no entries are left.
     */
    long sendDue() {
        long now = clock.millis();
        // The divisions tell whether the clock has entered a new interval since the last send.
        if (pendingEntries > 0 && now / COPY_INTERVAL_MILLIS != lastSentAtMillis / COPY_INTERVAL_MILLIS) {
            if (now / RECEIPT_INTERVAL_MILLIS == lastSentAtMillis / RECEIPT_INTERVAL_MILLIS) {
                sendCopies();
            } else {
                sendAll();
            }
            lastSentAtMillis = now;
        }
        return pendingEntries == 0 ? Long.MAX_VALUE : COPY_INTERVAL_MILLIS - Math.floorMod(now, COPY_INTERVAL_MILLIS);
    }

    /**
     * Sends all entries and waits for their confirms. For messages that are being retried, it waits only a limited
     * time; see {@link LogRetries#awaitConfirms}.
     */
    void flush() throws InterruptedException {
        sendAll();
        while (!confirms.isEmpty()) {
            try {
                confirms.remove().get();
            } catch (ExecutionException e) {
                LOG.warn("could not record a kanban processed by a rule in the kanban log: {}", e.getMessage());
            }
        }
        retries.awaitConfirms();
    }

    @Override
    public void close() {
        retries.close();
        sender.close();
    }

    /** Counts a new entry, and sends all entries if there are too many or they are too large. */
    private void countEntryAndSendIfFull() {
        if (++pendingEntries >= MAX_BATCH_ENTRIES || pendingBytes >= MAX_BATCH_BYTES) {
            sendAll();
        }
    }

    private void sendAll() {
        sendCopies();
        receipts.forEach((from, trails) ->
                sendBatch(from, Names.receiptKey(from.number()), Receipt.CONTENT_TYPE, Receipt.write(trails)));
        receipts.clear();
        pendingEntries = 0;
    }

    private void sendCopies() {
        copies.forEach((from, batch) ->
                sendBatch(from, Names.batchKey(from.number()), LogBatch.CONTENT_TYPE, LogBatch.write(batch)));
        copies.clear();
        pendingBytes = 0;
    }

    private void sendBatch(Instance from, String routingKey, String contentType, byte[] body) {
        boolean shouldCompress = GzippedBody.isCompressible(body);
        PublishTarget target = new PublishTarget(Names.afterExchange(from.service()), routingKey);
        String sentType = shouldCompress ? contentType + GzippedBody.CONTENT_TYPE_SUFFIX : contentType;
        byte[] sentBody = shouldCompress ? GzippedBody.compress(body) : body;
        send(
                from,
                sentBody.length,
                kanbanSender -> kanbanSender.sendNotice(target, from.service(), from.number(), sentType, sentBody));
    }

    /**
     * Publishes a message, or queues it for a retry if that fails or earlier messages of the rule are still being
     * retried.
     */
    private void send(Instance from, int sizeBytes, Publication publication) {
        Runnable retry = () -> retries.add(from, sizeBytes, outputSender -> publication.publish(outputSender.sender()));
        if (retries.hasPending(from)) {
            retry.run();
            return;
        }
        try {
            confirms.add(publication.publish(sender).exceptionally(_ -> {
                retry.run();
                return null;
            }));
        } catch (InterruptedException e) {
            throw new CancellationException("the group is stopped");
        }
    }

    private interface Publication {
        CompletableFuture<Void> publish(KanbanSender sender) throws InterruptedException;
    }
}
