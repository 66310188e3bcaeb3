package io.aion.send.incoming;

import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.incoming.QueuePublisher.Outcome;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.ProtocolViolationException;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes the kanban (messages) from other devices to {@link QueuePublisher}s, one for each queue of each sending
 * device. The number of publishers is limited. At the limit, a new publisher replaces the least recently used idle one.
 */
final class QueuePublishers implements AutoCloseable {

    /** AMQP's limit for a queue name. No device name is that long either. */
    private static final int MAX_NAME_LENGTH = 255;
    /** The wait for confirms at shutdown. It is short, because senders resend unconfirmed kanban. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    /**
     * Makes publishing wait if the exchange is missing. services.yml lists the target, so the service broker is about
     * to declare its exchange.
     */
    private static final SenderSettings SENDER_SETTINGS =
            SenderSettings.DEFAULT.withWaitForExchange(true).withCloseWait(CLOSE_TIMEOUT);

    /**
     * A queue on another device.
     *
     * @param device the sending device
     * @param isAionCore whether the device runs aion-core (the original AION), which is not authenticated
     */
    private record SourceQueue(String device, String queue, boolean isAionCore) {}

    private final BrokerConnection connection;
    private final KanbanSender logSender;
    private final KanbanLocalizer localizer;
    private final Supplier<Optional<LocalDevice>> localDevice;
    private final int maxPublishers;
    /** The number of kanban IDs that each publisher remembers, to detect duplicates. */
    private final int maxRecentIds;

    private final Clock clock;
    /** The publishers, least recently used first. The argument {@code true} selects that order. */
    private final Map<SourceQueue, QueuePublisher> publishers = new LinkedHashMap<>(16, 0.75f, true);

    QueuePublishers(
            BrokerConnection connection,
            KanbanLocalizer localizer,
            Supplier<Optional<LocalDevice>> localDevice,
            int maxPublishers,
            int maxRecentIds,
            Clock clock) {
        this.connection = connection;
        this.localizer = localizer;
        logSender = KanbanSender.open(connection, SENDER_SETTINGS, clock);
        this.localDevice = localDevice;
        this.maxPublishers = maxPublishers;
        this.maxRecentIds = maxRecentIds;
        this.clock = clock;
    }

    /** Passes a kanban to the publisher of its queue, see {@link QueuePublisher#enqueue}. */
    synchronized void enqueue(
            Frame.Hello hello, Frame.KanbanMessage message, BooleanSupplier isDisconnected, Consumer<Outcome> onOutcome)
            throws ProtocolViolationException {
        getOrCreatePublisher(new SourceQueue(hello.from(), message.queue(), false))
                .enqueue(hello.to(), message, isDisconnected, onOutcome);
    }

    /** Returns whether a kanban with this ID would be dropped as a duplicate. */
    synchronized boolean isDuplicate(String device, String queue, String kanbanId) {
        QueuePublisher publisher = publishers.get(new SourceQueue(device, queue, false));
        return publisher != null && publisher.earlierResult(kanbanId) != null;
    }

    /** Returns how often full queues have rejected a kanban. */
    synchronized long nackCount() {
        return publishers.values().stream().mapToLong(QueuePublisher::nackCount).sum();
    }

    /** Drops the waiting kanban of closed connections. */
    void dropDisconnected() {
        List<QueuePublisher> snapshot;
        synchronized (this) {
            snapshot = List.copyOf(publishers.values());
        }
        snapshot.forEach(QueuePublisher::dropDisconnected);
    }

    /**
     * Queues a kanban from a host with aion-core, the original AION. The kanban is published even if its connection
     * closes, because aion-core does not always resend.
     *
     * @param localDeviceName this device's name
     */
    synchronized void enqueueOriginal(
            String host, String localDeviceName, Frame.KanbanMessage message, Consumer<Outcome> onOutcome)
            throws ProtocolViolationException {
        getOrCreatePublisher(new SourceQueue(host, message.queue(), true))
                .enqueue(localDeviceName, message, () -> false, onOutcome);
    }

    private QueuePublisher getOrCreatePublisher(SourceQueue source) throws ProtocolViolationException {
        if (source.device().length() > MAX_NAME_LENGTH || source.queue().length() > MAX_NAME_LENGTH) {
            throw new ProtocolViolationException(
                    "the name of a device or queue has more than " + MAX_NAME_LENGTH + " characters");
        }
        QueuePublisher publisher = publishers.get(source);
        if (publisher == null) {
            evictIdle();
            KanbanSender targetSender = KanbanSender.open(connection, SENDER_SETTINGS, clock);
            // An aion-core sender can't be authenticated, so the permissions of individual devices do not apply.
            Supplier<Optional<LocalDevice>> effectiveDevice =
                    source.isAionCore() ? () -> localDevice.get().map(LocalDevice::unrestricted) : localDevice;
            publisher = new QueuePublisher(
                    source.device(),
                    source.queue(),
                    localizer,
                    effectiveDevice,
                    targetSender,
                    logSender,
                    maxRecentIds,
                    clock);
            publishers.put(source, publisher);
        }
        return publisher;
    }

    /** Closes idle publishers until there is room for a new one. */
    private void evictIdle() throws ProtocolViolationException {
        Iterator<QueuePublisher> candidates = publishers.values().iterator();
        while (publishers.size() >= maxPublishers) {
            if (!candidates.hasNext()) {
                throw new ProtocolViolationException("kanban are arriving from more than " + maxPublishers
                        + " queues at once; raise aion.send-anything.device.max-queues on the receiving device");
            }
            QueuePublisher publisher = candidates.next();
            if (publisher.isIdle()) {
                candidates.remove();
                publisher.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            publishers.values().forEach(publisher -> executor.execute(publisher::close));
        }
        publishers.clear();
        logSender.close();
    }
}
