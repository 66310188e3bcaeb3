package io.aion.status.rules.group;

import io.aion.kanban.Trail;
import io.aion.log.GzippedBody;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.PublishTarget;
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
    private static final long COPIES_EVERY = 500;
    /** Receipts are sent at every full second, because the live status computes its rates per full second. */
    private static final long RECEIPTS_EVERY = 1_000;

    private static final int FULL_ENTRIES = 1_000;
    private static final int FULL_BYTES = 256 << 10;

    final LogRetries retries;
    private final KanbanSender sender;
    private final Clock clock;
    private final Map<Instance, List<LogBatch.KanbanCopy>> copies = new LinkedHashMap<>();
    private final Map<Instance, List<Trail>> receipts = new LinkedHashMap<>();
    private final Deque<CompletableFuture<Void>> confirms = new ArrayDeque<>();
    private int entries;
    private int bytes;
    private long lastSent;

    GroupLog(GroupContext context) {
        sender = context.failFastSender();
        retries = new LogRetries(context);
        clock = context.clock();
    }

    /**
     * Logs a copy of a kanban.
     *
     * @param unbatched whether to publish it as a normal message instead of in a batch, so that users can bind their
     *     own queues to it. Allowed only if none of AION's queues would receive the message
     */
    void copy(Instance instance, LogBatch.KanbanCopy copy, boolean unbatched) {
        if (unbatched) {
            PublishTarget target = new PublishTarget(Names.afterExchange(instance.service()), copy.routingKey());
            send(instance, copy.body().length, to -> to.send(target, copy.body(), copy.trail()));
            return;
        }
        copies.computeIfAbsent(instance, _ -> new ArrayList<>()).add(copy);
        bytes += copy.body().length;
        sendIfFull();
    }

    void receipt(Instance instance, Trail trail) {
        receipts.computeIfAbsent(instance, _ -> new ArrayList<>()).add(trail);
        sendIfFull();
    }

    /**
     * Sends the entries that are due. After an idle period, all entries are due at once. Returns the milliseconds until
     * the next call is needed, or {@link Long#MAX_VALUE} if no entries are left.
     */
    long sendDue() {
        long now = clock.millis();
        // The divisions tell whether the clock has entered a new interval since the last send.
        if (entries > 0 && now / COPIES_EVERY != lastSent / COPIES_EVERY) {
            if (now / RECEIPTS_EVERY == lastSent / RECEIPTS_EVERY) {
                sendCopies();
            } else {
                sendAll();
            }
            lastSent = now;
        }
        return entries == 0 ? Long.MAX_VALUE : COPIES_EVERY - Math.floorMod(now, COPIES_EVERY);
    }

    /**
     * Sends all entries and waits for their confirms. For messages that are being retried, it waits only a limited
     * time; see {@link LogRetries#await}.
     */
    void flush() throws InterruptedException {
        sendAll();
        while (!confirms.isEmpty()) {
            try {
                confirms.remove().get();
            } catch (ExecutionException e) {
                LOG.warn("the log lacks kanban of rules: {}", e.getMessage());
            }
        }
        retries.await();
    }

    @Override
    public void close() {
        retries.close();
        sender.close();
    }

    /** Counts a new entry, and sends all entries if there are too many or they are too large. */
    private void sendIfFull() {
        if (++entries >= FULL_ENTRIES || bytes >= FULL_BYTES) {
            sendAll();
        }
    }

    private void sendAll() {
        sendCopies();
        receipts.forEach((from, trails) ->
                sendNotice(from, Names.receiptKey(from.number()), Receipt.CONTENT_TYPE, Receipt.write(trails)));
        receipts.clear();
        entries = 0;
    }

    private void sendCopies() {
        copies.forEach((from, batch) ->
                sendNotice(from, Names.batchKey(from.number()), LogBatch.CONTENT_TYPE, LogBatch.write(batch)));
        copies.clear();
        bytes = 0;
    }

    private void sendNotice(Instance from, String key, String type, byte[] body) {
        boolean compress = GzippedBody.isCompressible(body);
        PublishTarget target = new PublishTarget(Names.afterExchange(from.service()), key);
        String sentType = compress ? type + GzippedBody.CONTENT_TYPE_SUFFIX : type;
        byte[] sent = compress ? GzippedBody.compress(body) : body;
        send(from, sent.length, to -> to.sendNotice(target, from.service(), from.number(), sentType, sent));
    }

    /**
     * Publishes a message, or queues it for a retry if that fails or earlier messages of the rule are still being
     * retried.
     */
    private void send(Instance from, int size, Publish publish) {
        Runnable retry = () -> retries.add(from, size, to -> publish.run(to.sender()));
        if (retries.hasPending(from)) {
            retry.run();
            return;
        }
        try {
            confirms.add(publish.run(sender).exceptionally(_ -> {
                retry.run();
                return null;
            }));
        } catch (InterruptedException e) {
            throw new CancellationException("the group is stopped");
        }
    }

    private interface Publish {
        CompletableFuture<Void> run(KanbanSender sender) throws InterruptedException;
    }
}
