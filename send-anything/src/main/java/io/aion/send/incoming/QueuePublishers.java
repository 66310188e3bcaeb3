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
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(2);
    /**
     * Makes publishing wait if the exchange is missing. services.yml lists the target, so the service broker is about
     * to declare its exchange.
     */
    private static final SenderSettings SENDER_SETTINGS =
            SenderSettings.DEFAULT.withWaitForExchange(true).withCloseWait(CLOSE_WAIT);

    /**
     * A queue on another device.
     *
     * @param device the sending device
     * @param original whether the device runs aion-core (the original AION), which is not authenticated
     */
    private record SourceQueue(String device, String queue, boolean original) {}

    private final BrokerConnection connection;
    private final KanbanSender log;
    private final KanbanLocalizer localizer;
    private final Supplier<Optional<LocalDevice>> local;
    private final int limit;
    /** The number of kanban IDs that each publisher remembers, to detect duplicates. */
    private final int maxRecent;
    private final Clock clock;
    /** The publishers, least recently used first. */
    private final Map<SourceQueue, QueuePublisher> publishers = new LinkedHashMap<>(16, 0.75f, true);

    QueuePublishers(
            BrokerConnection connection,
            KanbanLocalizer localizer,
            Supplier<Optional<LocalDevice>> local,
            int limit,
            int maxRecent,
            Clock clock) {
        this.connection = connection;
        this.localizer = localizer;
        log = KanbanSender.open(connection, SENDER_SETTINGS, clock);
        this.local = local;
        this.limit = limit;
        this.maxRecent = maxRecent;
        this.clock = clock;
    }

    /** Passes a kanban to the publisher of its queue, see {@link QueuePublisher#enqueue}. */
    synchronized void enqueue(
            Frame.Hello hello, Frame.KanbanMessage message, BooleanSupplier closed, Consumer<Outcome> onOutcome)
            throws ProtocolViolationException {
        publisher(new SourceQueue(hello.from(), message.queue(), false))
                .enqueue(hello.to(), message, closed, onOutcome);
    }

    /** Returns how often full queues have rejected a kanban. */
    synchronized long nacked() {
        return publishers.values().stream().mapToLong(QueuePublisher::nacked).sum();
    }

    /** Drops the waiting kanban of closed connections. */
    void dropDisconnected() {
        List<QueuePublisher> all;
        synchronized (this) {
            all = List.copyOf(publishers.values());
        }
        all.forEach(QueuePublisher::dropDisconnected);
    }

    /**
     * Queues a kanban from a host with aion-core, the original AION. The kanban is published even if its connection
     * closes, because aion-core does not always resend.
     *
     * @param device this device's name
     */
    synchronized void enqueueOriginal(
            String host, String device, Frame.KanbanMessage message, Consumer<Outcome> onOutcome)
            throws ProtocolViolationException {
        publisher(new SourceQueue(host, message.queue(), true)).enqueue(device, message, () -> false, onOutcome);
    }

    private QueuePublisher publisher(SourceQueue origin) throws ProtocolViolationException {
        if (origin.device().length() > MAX_NAME_LENGTH || origin.queue().length() > MAX_NAME_LENGTH) {
            throw new ProtocolViolationException(
                    "the name of a device or queue has more than " + MAX_NAME_LENGTH + " characters");
        }
        QueuePublisher publisher = publishers.get(origin);
        if (publisher == null) {
            evictIdle();
            KanbanSender rabbit = KanbanSender.open(connection, SENDER_SETTINGS, clock);
            // An aion-core sender can't be authenticated, so the permissions of individual devices do not apply.
            Supplier<Optional<LocalDevice>> receiving =
                    origin.original() ? () -> local.get().map(LocalDevice::unrestricted) : local;
            publisher = new QueuePublisher(
                    origin.device(), origin.queue(), localizer, receiving, rabbit, log, maxRecent, clock);
            publishers.put(origin, publisher);
        }
        return publisher;
    }

    private void evictIdle() throws ProtocolViolationException {
        Iterator<QueuePublisher> oldest = publishers.values().iterator();
        while (publishers.size() >= limit) {
            if (!oldest.hasNext()) {
                throw new ProtocolViolationException("kanban come from more than " + limit
                        + " queues at once; aion.send-anything.device.max-queues there allows more");
            }
            QueuePublisher publisher = oldest.next();
            if (publisher.isIdle()) {
                oldest.remove();
                publisher.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
            publishers.values().forEach(publisher -> closing.execute(publisher::close));
        }
        publishers.clear();
        log.close();
    }
}
