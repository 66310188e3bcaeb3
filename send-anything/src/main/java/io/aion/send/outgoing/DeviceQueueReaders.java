package io.aion.send.outgoing;

import io.aion.messaging.ReaderSettings;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Consumes the outgoing queues of one other device for the lifetime of a connection. */
final class DeviceQueueReaders {

    /** How long closing waits for refused kanban to reach the dead-letter queue. */
    private static final Duration DEAD_LETTER_TIMEOUT = Duration.ofSeconds(5);

    private final DeviceSenderContext context;
    private final List<KanbanReader> readers = new CopyOnWriteArrayList<>();

    DeviceQueueReaders(DeviceSenderContext context) {
        this.context = context;
    }

    /**
     * Starts consuming a queue.
     *
     * @param window the maximum number of unacknowledged kanban
     */
    void startConsuming(String queue, int window, Consumer<Delivery> consumer) {
        ReaderSettings settings = ReaderSettings.DEFAULT.withMaxPrefetch(window).withInstance("send-anything", 0);
        // After a reconnect to RabbitMQ, the next kanban may arrive on another thread while the consumer is still busy.
        // The lock is fair, so that it also keeps the order if several threads wait after several reconnects.
        ReentrantLock orderLock = new ReentrantLock(true);
        Consumer<Delivery> orderedConsumer = delivery -> {
            orderLock.lock();
            try {
                context.redeliveries().deliver(queue, delivery, consumer);
            } finally {
                orderLock.unlock();
            }
        };
        readers.add(KanbanReader.open(
                context.consumerConnection(),
                context.deadLetterSender(),
                queue,
                settings,
                orderedConsumer,
                context.clock()));
    }

    /**
     * Stops deliveries. Call this before requeuing kanban, because a running reader would react to the requeuing by
     * opening a new channel.
     */
    void stop() {
        readers.forEach(KanbanReader::stop);
    }

    /**
     * Closes all readers.
     *
     * @param requeue returns the unanswered kanban to their queues
     */
    void close(Runnable requeue) {
        stop();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            readers.forEach(reader -> executor.execute(() -> reader.close(DEAD_LETTER_TIMEOUT)));
            requeue.run();
        }
    }
}
