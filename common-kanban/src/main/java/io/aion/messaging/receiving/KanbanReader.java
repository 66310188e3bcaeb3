package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Envelope;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.ReaderStats;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.ChannelRecovery;
import io.aion.messaging.connection.Spool;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.ReadingBatch;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.QueueSubscription.DeliveryTag;
import io.aion.messaging.receiving.ReceiveWindow.Admission;
import io.aion.messaging.receiving.ReceiveWindow.WindowSlot;
import io.aion.messaging.sending.KanbanSender;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one queue in order, and passes each kanban to a consumer. The consumer <em>settles</em> the kanban by
 * acknowledging it or by moving it to the dead-letter queue {@code dead}. The consumer may instead requeue the kanban.
 *
 * <p>The reader itself acknowledges duplicates and dead-letters unreadable bodies. Its {@link ReceiveWindow} tracks the
 * unsettled kanban and the recently handled IDs. The reader waits while RabbitMQ is unreachable or the queue does not
 * exist.
 *
 * <p>Closing the reader closes its channel, and RabbitMQ puts the unsettled kanban back at the head of the queue. The
 * reader does not cancel its subscription first, because later kanban could then overtake the unsettled ones.
 */
public final class KanbanReader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KanbanReader.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);

    private final BrokerConnection connection;
    private final boolean ownsConnection;
    private final String queue;
    private final ReaderSettings settings;
    private final Names.Instance instance;
    private final Consumer<? super QueueDelivery> consumer;
    private final Clock clock;
    private final DeadLetterPublisher deadLetters;
    private final ReceiveWindow window;
    private final AtomicBoolean closing = new AtomicBoolean();
    /** The number of received batches of readings that have not yet been fully passed to the consumer. */
    private final AtomicInteger pendingBatchCount = new AtomicInteger();

    private final ChannelRecovery recovery;

    /**
     * Marks a consumer that queues its deliveries for later. The reader does not decode large bodies in advance for
     * such a consumer. A delivery holds its decoded kanban in a weak reference, so the kanban could be
     * garbage-collected before the consumer uses it.
     *
     * <p>{@link Delivery#kanban()} decodes a large body on demand, and may throw {@link BadKanban}. For a large body,
     * {@link Delivery#isForeign()} is always false.
     */
    public interface DeferringConsumer extends Consumer<QueueDelivery> {
        /** The body size in bytes from which decoding is deferred. */
        int LARGE_BODY_BYTES = 64 << 10;
    }

    private KanbanReader(
            BrokerConnection connection,
            boolean ownsConnection,
            @Nullable KanbanSender deadLetterSender,
            String queue,
            ReaderSettings settings,
            Consumer<? super QueueDelivery> consumer,
            Clock clock) {
        this.connection = connection;
        this.ownsConnection = ownsConnection;
        this.queue = queue;
        this.settings = settings;
        this.consumer = consumer;
        this.clock = clock;
        instance = instanceOf(queue, settings);
        deadLetters = new DeadLetterPublisher(connection, deadLetterSender, queue, instance, settings, clock);
        // The setting "remembered" is the number of handled IDs that are kept to detect duplicates.
        window = new ReceiveWindow(settings.remembered());
        Backoff backoff = new Backoff(INITIAL_BACKOFF, settings.longestPause(), 2);
        recovery = ChannelRecovery.start(
                "kanban-reader-" + queue,
                connection,
                backoff,
                new QueueSubscriber(queue, settings, window, DeliveryListener::new));
    }

    /**
     * Starts consuming in the background, on a dedicated connection.
     *
     * @param consumer receives the kanban one at a time, and may block. It must settle each kanban, now or later. If it
     *     throws, the kanban moves to the dead-letter queue
     */
    public static KanbanReader open(
            BrokerAddress address, String queue, ReaderSettings settings, Consumer<Delivery> consumer, Clock clock) {
        BrokerConnection connection = BrokerConnection.open(address, "receive " + queue);
        return new KanbanReader(connection, true, null, queue, settings, consumer, clock);
    }

    /**
     * Starts consuming on a shared connection.
     *
     * @param deadLetterSender publishes to the dead-letter queue. It should have {@code SenderSettings.waitForExchange}
     *     set. If it is null, the reader opens its own sender on demand
     */
    public static KanbanReader open(
            BrokerConnection connection,
            @Nullable KanbanSender deadLetterSender,
            String queue,
            ReaderSettings settings,
            Consumer<? super QueueDelivery> consumer,
            Clock clock) {
        return new KanbanReader(connection, false, deadLetterSender, queue, settings, consumer, clock);
    }

    /**
     * Publishes a message that came from no queue to the dead-letter queue. The future completes with RabbitMQ's
     * confirm. It never completes if the reader closes first.
     */
    public CompletableFuture<Void> deadLetter(AMQP.BasicProperties properties, byte[] body, String reason) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        deadLetters.publishAsync(properties, () -> body, reason, () -> confirmed.complete(null));
        return confirmed;
    }

    /** Returns the counters since the reader was opened. */
    public ReaderStats stats() {
        return window.stats();
    }

    /** Returns whether a received batch has kanban that the consumer has not seen yet. */
    public boolean isUnpacking() {
        return pendingBatchCount.get() > 0;
    }

    /** Returns whether the queue is currently being consumed. */
    public boolean isReading() {
        return window.isReading();
    }

    /**
     * Waits until this reader has had no kanban for the given time.
     *
     * @return false if the reader was closed meanwhile
     */
    public boolean awaitIdle(Duration idleTime) throws InterruptedException {
        return window.awaitIdle(idleTime);
    }

    /** Returns whether this reader has had no kanban for the given time. */
    public boolean isIdle(Duration idleTime) {
        return window.isIdle(idleTime);
    }

    /**
     * Creates an empty delivery that comes from no queue, such as a timer call. It can be dead-lettered, but is never
     * acknowledged.
     */
    public QueueDelivery createLocalDelivery(AMQP.BasicProperties properties, boolean isRedelivered) {
        return new QueueDelivery(
                new ReceiveWindow(0),
                deadLetters,
                // The slot has no delivery tag, is not third-party data, and has an empty JSON object as its body.
                new WindowSlot(
                        TrailHeaders.messageId(properties), null, isRedelivered, false, () -> new byte[] {'{', '}'}),
                withLocalAddress(Kanban.empty()),
                bytes -> withLocalAddress(Kanban.empty()),
                TrailHeaders.read(properties, clock),
                instance.number(),
                properties);
    }

    /**
     * Stops passing kanban to the consumer. Deliveries can still be settled or requeued until {@link #close}.
     *
     * <p>If you own several readers, stop all of them before you requeue anything. Requeueing on a running reader
     * closes its channel, which loses the acknowledgements that are still in transit.
     */
    public void stop() {
        window.beginClosing();
    }

    /** Calls {@link #close(Duration)} with {@link ReaderSettings#stopWait()}. */
    @Override
    public void close() {
        close(settings.stopWait());
    }

    /**
     * Stops, waits until all deliveries are settled, and closes the channel.
     *
     * @param timeout the maximum wait, after which unsettled kanban are redelivered to the next reader
     */
    public void close(Duration timeout) {
        close(timeout, QueueSubscription::close);
    }

    /**
     * Closes without waiting. Use this method for a reader on a shared connection: {@link #close} aborts the connection
     * if RabbitMQ responds slowly, which would cause redeliveries for all other readers.
     */
    public void closeAsync() {
        close(Duration.ZERO, QueueSubscription::closeAsync);
    }

    /**
     * Closes like {@link #closeAsync}, but waits until RabbitMQ has requeued the unsettled kanban. The wait ends after
     * 10 seconds or on an interrupt.
     */
    public void closeAndAwaitRequeue() {
        close(Duration.ZERO, QueueSubscription::closeAndWait);
    }

    private void close(Duration timeout, Consumer<QueueSubscription> closer) {
        window.beginClosing();
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        QueueSubscription subscription = window.finishClosing(timeout);
        recovery.stop();
        if (subscription != null) {
            closer.accept(subscription);
        }
        deadLetters.close();
        if (ownsConnection) {
            connection.close();
        }
    }

    /** Returns the consuming instance from the settings, or else from the queue name. */
    static Names.Instance instanceOf(String queue, ReaderSettings settings) {
        Names.Instance fromQueueName = Names.instanceOf(queue);
        return new Names.Instance(
                settings.service().isEmpty() ? fromQueueName.service() : settings.service(),
                settings.number() == 0 ? fromQueueName.number() : settings.number());
    }

    /** Receives each kanban of a message, which holds either one kanban or a batch of machine readings. */
    private void receive(
            QueueSubscription source, Envelope envelope, AMQP.BasicProperties properties, Spool.SpooledBody body) {
        if (!ReadingBatch.isBatch(properties)) {
            receiveKanban(source, source.newTag(envelope, 1), properties, body, -1);
            return;
        }
        var batch = ReadingBatch.unpack(new com.rabbitmq.client.Delivery(envelope, properties, body.readAndRelease()));
        DeliveryTag tag = source.newTag(envelope, batch.size());
        for (int index = 0; index < batch.size(); index++) {
            var message = batch.get(index);
            receiveKanban(source, tag, message.getProperties(), message::getBody, index);
        }
    }

    /**
     * Decodes a kanban, and passes it to the consumer unless it is a duplicate or unreadable.
     *
     * @param batchIndex the kanban's position in its batch, or -1 if it came alone
     */
    private void receiveKanban(
            QueueSubscription source,
            DeliveryTag tag,
            AMQP.BasicProperties properties,
            Spool.SpooledBody body,
            int batchIndex) {
        // A message is still a batch here only if it could not be unpacked.
        String errorReason = ReadingBatch.isBatch(properties)
                ? "the message is a damaged batch of sensor readings and could not be unpacked"
                : "";
        KanbanCodec.DecodedBody decoded = null;
        try {
            if (!(consumer instanceof DeferringConsumer) || body.size() < DeferringConsumer.LARGE_BODY_BYTES) {
                decoded = body.decode(bytes -> decode(properties, bytes));
            }
        } catch (BadKanban e) {
            errorReason = e.reason();
            // Continue with a placeholder that is marked as foreign (not a kanban), so that the message can be
            // dead-lettered.
            decoded = new KanbanCodec.DecodedBody(Kanban.empty(), true);
        }

        Trail trail = TrailHeaders.read(properties, clock);
        WindowSlot slot = new WindowSlot(
                TrailHeaders.messageId(properties), tag, tag.redelivered(), decoded != null && decoded.foreign(), body);
        slot.batchIndex = batchIndex;
        QueueDelivery delivery = new QueueDelivery(
                window,
                deadLetters,
                slot,
                decoded == null ? null : withLocalAddress(decoded.kanban()),
                bytes -> withLocalAddress(decode(properties, bytes).kanban()),
                trail,
                instance.number(),
                properties);
        Admission admission = window.admit(source, slot);
        if (admission != Admission.NEW) {
            body.release();
        }
        switch (admission) {
            case NEW -> {
                if (errorReason.isEmpty()) {
                    callConsumer(delivery);
                } else {
                    delivery.deadLetter(errorReason);
                }
            }
            case HANDLED -> source.acknowledge(List.of(tag), null);
            // A duplicate of an unsettled kanban is acknowledged together with that kanban.
            case COPY -> KanbanLogLine.withIds(LOG.atDebug(), trail).log("skipped a duplicate");
            // The reader is closing or its channel was replaced, so RabbitMQ will redeliver the kanban.
            case IGNORED ->
                KanbanLogLine.withIds(LOG.atDebug(), trail)
                        .log("ignored a kanban, because the consumer is closing; RabbitMQ will redeliver it");
        }
    }

    private KanbanCodec.DecodedBody decode(AMQP.BasicProperties properties, byte[] body) {
        return KanbanCodec.decode(properties.getContentType(), body, settings.limits());
    }

    /** Overwrites {@code processNumber} and {@code nextDeviceName} with this reader's values, where it has them. */
    private Kanban withLocalAddress(Kanban kanban) {
        Kanban numbered = instance.number() == 0 ? kanban : kanban.withProcessNumber(instance.number());
        return settings.deviceName().isEmpty() ? numbered : numbered.withNextDeviceName(settings.deviceName());
    }

    private void callConsumer(QueueDelivery delivery) {
        Trail trail = delivery.trail();
        try {
            consumer.accept(delivery);
        } catch (RuntimeException e) {
            KanbanLogLine.withIds(LOG.atError(), trail)
                    .setCause(e)
                    .log("the consumer of queue {} failed on kanban {} of flow {}", queue, trail.id(), trail.flow());
            delivery.deadLetter("the receiver failed: " + e);
        } catch (Error e) {
            // An error, such as a full heap, is not the kanban's fault, so requeue it. An unsettled kanban would block
            // the queue.
            delivery.requeue();
            KanbanLogLine.withIds(LOG.atError(), trail)
                    .log(
                            "the consumer of queue {} failed; RabbitMQ will redeliver the kanban: {}",
                            queue,
                            e.toString());
        }
    }

    /** Buffers the deliveries of one channel, and passes them to the consumer's executor. */
    private final class DeliveryListener implements QueueSubscription.SubscriptionListener {
        private final Executor executor = connection.newConsumerExecutor();

        @Override
        public void onDelivery(
                QueueSubscription source, Envelope envelope, AMQP.BasicProperties properties, byte[] bytes) {
            Spool.SpooledBody body = connection.spool().store(bytes);
            int batchCount = ReadingBatch.isBatch(properties) ? 1 : 0;
            pendingBatchCount.addAndGet(batchCount);
            executor.execute(() -> {
                try {
                    receive(source, envelope, properties, body);
                } catch (RuntimeException | Error e) {
                    body.abandon();
                    window.onSubscriptionLost(source);
                    source.closeAsync();
                    LOG.error(
                            "could not process a kanban from {}; RabbitMQ will redeliver it: {}", queue, e.toString());
                } finally {
                    pendingBatchCount.addAndGet(-batchCount);
                }
            });
        }

        @Override
        public void onAcksWritten(int count) {
            window.onAcksWritten(count);
        }

        @Override
        public void onCancelled(QueueSubscription subscription) {
            LOG.warn("queue {} was deleted; waiting until it is recreated", queue);
            subscription.closeAsync();
        }
    }
}
