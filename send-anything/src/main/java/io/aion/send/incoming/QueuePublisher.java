package io.aion.send.incoming;

import com.rabbitmq.client.AMQP;
import io.aion.log.DirectCopy;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.plan.IncomingRoute;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.MessagePropertiesCodec;
import io.aion.services.Microservice;
import io.aion.threads.Threads;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the kanban (messages) from one queue of one sending device to RabbitMQ, in order.
 *
 * <p>The publisher outlives connections, and remembers recent IDs. If a kanban is resent after a reconnect, the sender
 * gets an answer, but the kanban is not published again. The order also holds while an old and a new connection
 * overlap, because each connection delivers its kanban in order.
 */
final class QueuePublisher implements AutoCloseable {

    /** The result of publishing a kanban. */
    sealed interface Outcome {

        /**
         * RabbitMQ has confirmed the kanban.
         *
         * @param isNew false if the kanban was a duplicate
         */
        record Confirmed(boolean isNew) implements Outcome {}

        /**
         * The kanban is permanently refused.
         *
         * @param reason the cause and the fix
         */
        record Refused(String reason) implements Outcome {}

        /** The result is unknown, so the sender must resend the kanban. */
        record Unknown() implements Outcome {}
    }

    /**
     * A kanban that waits to be published.
     *
     * @param addressedName the name by which the sender knows this device
     * @param isDisconnected whether the kanban's connection has closed
     * @param onOutcome receives the outcome
     */
    private record PendingKanban(
            String addressedName,
            Frame.KanbanMessage message,
            BooleanSupplier isDisconnected,
            Consumer<Outcome> onOutcome) {}

    /** The polling interval while a kanban waits for an expected update of services.yml. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final String senderName;
    private final KanbanLocalizer localizer;
    private final Supplier<Optional<LocalDevice>> localDevice;
    private final KanbanSender targetSender;
    private final KanbanSender logSender;
    private final int maxRecentIds;
    private final Clock clock;
    private final BlockingQueue<PendingKanban> backlog = new LinkedBlockingQueue<>();
    /**
     * The results of recent kanban, by ID. A result completes when RabbitMQ confirms the kanban. Guarded by this.
     */
    private final SequencedMap<String, CompletableFuture<@Nullable Void>> recentResults = new LinkedHashMap<>();

    /** The microservices whose queue has accepted a kanban. Accessed only on the publisher's thread. */
    private final Set<String> confirmedTargets = new HashSet<>();

    /** The number of kanban without an outcome. */
    private final AtomicInteger pendingCount = new AtomicInteger();

    private final Thread thread;
    private volatile boolean closed;

    /**
     * Starts a publisher.
     *
     * @param senderName the sending device
     * @param localizer rewrites paths and timestamps
     * @param targetSender publishes to the target queues. It is not shared, so that a full queue blocks no other publisher
     * @param logSender publishes copies to the kanban log, and is shared by all publishers
     * @param maxRecentIds the number of IDs to remember
     */
    QueuePublisher(
            String senderName,
            String queue,
            KanbanLocalizer localizer,
            Supplier<Optional<LocalDevice>> localDevice,
            KanbanSender targetSender,
            KanbanSender logSender,
            int maxRecentIds,
            Clock clock) {
        this.senderName = senderName;
        this.localizer = localizer;
        this.localDevice = localDevice;
        this.targetSender = targetSender;
        this.logSender = logSender;
        this.clock = clock;
        this.maxRecentIds = maxRecentIds;
        thread = Thread.ofVirtual()
                .name("publisher-" + senderName + "-" + queue)
                .start(() -> Threads.runUntilInterrupted(this::run));
    }

    /**
     * Queues a kanban for publishing.
     *
     * @param addressedName the name by which the sending device knows this one
     * @param isDisconnected tells whether the kanban's connection has closed
     * @param onOutcome receives the outcome once, on a thread that it must not block
     */
    void enqueue(
            String addressedName,
            Frame.KanbanMessage message,
            BooleanSupplier isDisconnected,
            Consumer<Outcome> onOutcome) {
        pendingCount.incrementAndGet();
        backlog.add(new PendingKanban(addressedName, message, isDisconnected, onOutcome));
    }

    /**
     * Drops the waiting kanban of closed connections, because the sender resends them. Otherwise, the copies would pile
     * up here while a target queue is full.
     */
    void dropDisconnected() {
        for (PendingKanban kanban : backlog) {
            if (kanban.isDisconnected().getAsBoolean() && backlog.remove(kanban)) {
                drop(kanban);
            }
        }
    }

    private void drop(PendingKanban kanban) {
        answerWhenDone(
                kanban,
                CompletableFuture.failedFuture(new IllegalStateException("the sender's connection has ended")),
                true);
    }

    /** Returns whether every queued kanban has its outcome. */
    boolean isIdle() {
        return pendingCount.get() == 0;
    }

    /** Returns how often RabbitMQ has rejected (nacked) a kanban, which a full queue does. */
    long nackCount() {
        return targetSender.stats().nacked();
    }

    private void run() throws InterruptedException {
        while (!closed) {
            handle(backlog.take());
        }
    }

    /**
     * Publishes a kanban unless it is a duplicate. If {@link #publish} throws an {@link IllegalStateException}, the
     * failure is temporary, and the sender resends the kanban. Any other exception refuses the kanban.
     */
    private void handle(PendingKanban kanban) throws InterruptedException {
        if (kanban.isDisconnected().getAsBoolean()) {
            // Publishing this kanban could overtake an earlier one that was dropped. The sender resends both, in order.
            drop(kanban);
            return;
        }
        Frame.KanbanMessage message = kanban.message();
        AMQP.BasicProperties properties = MessagePropertiesCodec.unpack(message.properties());
        String id = properties.getMessageId() == null ? "" : properties.getMessageId();
        CompletableFuture<@Nullable Void> earlierResult = earlierResult(id);
        if (earlierResult != null) {
            // The kanban is a duplicate, so it gets the result of its first copy, with isNew set to false.
            answerWhenDone(kanban, earlierResult, false);
            return;
        }
        CompletableFuture<@Nullable Void> result;
        try {
            result = publish(kanban, properties);
        } catch (IllegalStateException e) {
            answerWhenDone(kanban, CompletableFuture.failedFuture(e), true);
            return;
        } catch (KanbanRefused e) {
            result = CompletableFuture.failedFuture(e);
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(
                    new KanbanRefused("RabbitMQ on the receiving device rejected the kanban: " + e.getMessage()));
        }
        remember(id, result);
        answerWhenDone(kanban, result, true);
        // Confirms are normally not awaited. To keep the order, wait in three cases. (1) The kanban is routed by key,
        // so its target is unknown here. (2) It is the first kanban for its target, and a new exchange briefly has no
        // binding. (3) The target demands strict order.
        if (message.routedByKey()
                || !confirmedTargets.contains(message.service())
                || requiresStrictOrder(message.service())) {
            await(result);
            if (!result.isCompletedExceptionally()) {
                confirmedTargets.add(message.service());
            }
        }
    }

    /**
     * Returns the result of an earlier kanban with this ID, or null if there is none or it has failed. The ID counts as
     * recent again, so that a kanban is still a duplicate after its files were skipped.
     */
    synchronized @Nullable CompletableFuture<@Nullable Void> earlierResult(String id) {
        CompletableFuture<@Nullable Void> result = recentResults.get(id);
        if (result == null || result.isCompletedExceptionally()) {
            return null;
        }
        remember(id, result);
        return result;
    }

    private synchronized void remember(String id, CompletableFuture<@Nullable Void> result) {
        if (!id.isEmpty()) {
            recentResults.putLast(id, result);
        }
        if (recentResults.size() > maxRecentIds) {
            recentResults.pollFirstEntry();
        }
    }

    private boolean requiresStrictOrder(String service) {
        return localDevice
                .get()
                .map(config -> config.servicesFile().microservices().get(service))
                .filter(target -> target.order() == Microservice.Order.STRICT)
                .isPresent();
    }

    private static void await(CompletableFuture<?> result) throws InterruptedException {
        try {
            result.get();
        } catch (ExecutionException | CancellationException e) {
            // The sending device gets the failure as its answer.
        }
    }

    private LocalDevice requireLocalDevice(PendingKanban kanban) {
        return localDevice
                .get()
                .filter(config -> config.checkOwnName(kanban.addressedName()).isEmpty())
                .orElseThrow(() -> new IllegalStateException("the receiving device has been renamed"));
    }

    /**
     * Routes and publishes a kanban. A {@code Direct} route leads to a microservice's input. An {@code AsOutput} route
     * treats the kanban as a microservice's output, so that its connection key selects the target.
     */
    private CompletableFuture<@Nullable Void> publish(PendingKanban kanban, AMQP.BasicProperties properties)
            throws InterruptedException {
        Frame.KanbanMessage message = kanban.message();
        IncomingRoute.Address address = new IncomingRoute.Address(
                message.service(), message.instanceNumber(), message.routedByKey(), message.connectionKey());
        LocalDevice config = requireLocalDevice(kanban);
        IncomingRoute route = config.route(senderName, address);
        // A refusal may be postponed, because a services.yml that adds the target may be about to arrive.
        while (route instanceof IncomingRoute.Refused
                && config.refusalDelay().shouldWait(senderName, message.service())) {
            Thread.sleep(POLL_INTERVAL);
            if (kanban.isDisconnected().getAsBoolean()) {
                throw new IllegalStateException("the sender's connection has ended");
            }
            config = requireLocalDevice(kanban);
            route = config.route(senderName, address);
        }
        return switch (route) {
            case IncomingRoute.Refused refused -> CompletableFuture.failedFuture(new KanbanRefused(refused.reason()));
            case IncomingRoute.AsOutput asOutput ->
                targetSender.forward(
                        asOutput.target(),
                        withLocalHeaders(properties),
                        localizer.localizeBody(
                                this.senderName, message, properties, asOutput.folderName(), asOutput.readers()));
            case IncomingRoute.Direct direct -> {
                // A worker is a device that a master manages. If several workers receive the same kanban, each gives
                // its copy a new ID.
                boolean needsOwnId = config.isWorker() && MessagePropertiesCodec.isCopy(message.properties());
                AMQP.BasicProperties outgoingProperties = withLocalHeaders(
                        needsOwnId ? KanbanLocalizer.withOwnId(properties, config.name()) : properties);
                byte[] body = localizer.localizeBody(this.senderName, message, properties, direct.folderName(), 1);
                // Log the kanban first, so that it precedes the outputs that the next service derives from it.
                CompletableFuture<Void> logged = logSender.forward(
                        PublishTarget.forQueue(Names.LOG_STREAM),
                        DirectCopy.withTarget(
                                outgoingProperties, direct.target().exchange()),
                        body);
                CompletableFuture<Void> delivered = targetSender.forward(direct.target(), outgoingProperties, body);
                yield logged.thenCombine(delivered, (_, done) -> done);
            }
        };
    }

    private AMQP.BasicProperties withLocalHeaders(AMQP.BasicProperties properties) {
        Map<String, Object> headers = KanbanLocalizer.localizeHeaders(properties.getHeaders(), Micros.now(clock));
        headers.put(TrailHeaders.FROM_DEVICE, senderName);
        return properties.builder().headers(headers).build();
    }

    private void answerWhenDone(PendingKanban kanban, CompletableFuture<@Nullable Void> result, boolean isNew) {
        result.whenComplete((_, failure) -> {
            pendingCount.decrementAndGet();
            Throwable cause =
                    failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
            kanban.onOutcome()
                    .accept(
                            switch (cause) {
                                case null -> new Outcome.Confirmed(isNew);
                                case KanbanRefused refused -> new Outcome.Refused(String.valueOf(refused.getMessage()));
                                default -> new Outcome.Unknown();
                            });
        });
    }

    /** Stops publishing, and waits briefly for outstanding confirms. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        targetSender.close();
    }
}
