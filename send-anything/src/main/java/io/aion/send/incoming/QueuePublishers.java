package io.aion.send.incoming;

import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.incoming.QueuePublisher.Outcome;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.ProtocolViolation;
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

/** A {@link QueuePublisher} for each queue from which kanban come, up to a limit. */
final class QueuePublishers implements AutoCloseable {

    /** AMQP's limit for the name of a queue, and more than any device may be called. */
    private static final int LONGEST_NAME = 255;
    /** A kanban without a confirm is sent again by its device: there is no need to wait long for one. */
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(2);
    /** A missing exchange is waited for: the file has the service, so that the service broker is about to make it. */
    private static final SenderSettings SENDING =
            SenderSettings.DEFAULT.withWaitForExchange(true).withCloseWait(CLOSE_WAIT);

    /**
     * @param device the sending one
     * @param original whether it runs the original AION, which proves no name
     */
    private record SourceQueue(String device, String queue, boolean original) {}

    private final BrokerConnection connection;
    private final KanbanSender log;
    private final KanbanLocalizer localizer;
    private final Supplier<Optional<LocalDevice>> local;
    private final int limit;
    private final int remembered;
    private final Clock clock;
    /** The one that was used last is the last. */
    private final Map<SourceQueue, QueuePublisher> publishers = new LinkedHashMap<>(16, 0.75f, true);

    QueuePublishers(
            BrokerConnection connection,
            KanbanLocalizer localizer,
            Supplier<Optional<LocalDevice>> local,
            int limit,
            int remembered,
            Clock clock) {
        this.connection = connection;
        this.localizer = localizer;
        log = KanbanSender.open(connection, SENDING, clock);
        this.local = local;
        this.limit = limit;
        this.remembered = remembered;
        this.clock = clock;
    }

    /** Hands a kanban to the publisher of its queue, as {@link QueuePublisher#take}. */
    synchronized void take(
            Frame.Hello from, Frame.KanbanMessage message, BooleanSupplier gone, Consumer<Outcome> sender)
            throws ProtocolViolation {
        publisher(new SourceQueue(from.from(), message.queue(), false)).take(from.to(), message, gone, sender);
    }

    /** How often full queues have refused a kanban so far. */
    synchronized long nacked() {
        return publishers.values().stream().mapToLong(QueuePublisher::nacked).sum();
    }

    /** A connection has ended. */
    void dropGone() {
        List<QueuePublisher> all;
        synchronized (this) {
            all = List.copyOf(publishers.values());
        }
        all.forEach(QueuePublisher::dropGone);
    }

    /** The same for a host that runs the original AION, which does not always send again what has no answer. */
    synchronized void takeFromOriginal(
            String host, String device, Frame.KanbanMessage message, Consumer<Outcome> sender)
            throws ProtocolViolation {
        publisher(new SourceQueue(host, message.queue(), true)).take(device, message, () -> false, sender);
    }

    private QueuePublisher publisher(SourceQueue origin) throws ProtocolViolation {
        if (origin.device().length() > LONGEST_NAME || origin.queue().length() > LONGEST_NAME) {
            throw new ProtocolViolation("the name of a device or queue has more than " + LONGEST_NAME + " characters");
        }
        QueuePublisher publisher = publishers.get(origin);
        if (publisher == null) {
            evictIdle();
            KanbanSender rabbit = KanbanSender.open(connection, SENDING, clock);
            Supplier<Optional<LocalDevice>> receiving =
                    origin.original() ? () -> local.get().map(LocalDevice::open) : local;
            publisher = new QueuePublisher(
                    origin.device(), origin.queue(), localizer, receiving, rabbit, log, remembered, clock);
            publishers.put(origin, publisher);
        }
        return publisher;
    }

    private void evictIdle() throws ProtocolViolation {
        Iterator<QueuePublisher> oldest = publishers.values().iterator();
        while (publishers.size() >= limit) {
            if (!oldest.hasNext()) {
                throw new ProtocolViolation("kanban come from more than " + limit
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
