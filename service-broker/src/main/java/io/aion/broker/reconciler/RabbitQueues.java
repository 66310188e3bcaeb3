package io.aion.broker.reconciler;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.instances.Action;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.HeadInspection;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accesses the queues of instances over AMQP. Depths come from passive declarations, which are exact, whereas the
 * management API lags by up to 5 s.
 *
 * <p>To inspect the first kanban, this class consumes on a temporary channel and then closes the channel. No other way
 * requeues at the head of the queue on both RabbitMQ 3.10 and 4.3. A nack requeues at the tail on 3.10, and
 * {@code basic.get} is not allowed with a single active consumer.
 */
public final class RabbitQueues implements QueueWatch {

    private static final Logger LOG = LoggerFactory.getLogger(RabbitQueues.class);
    /** The time after which {@link #backlogs} stops at the next unresponsive queue. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(1);

    private static final Duration REQUEUE_WAIT = Duration.ofSeconds(3);
    /**
     * The shorter timeout after an inspection that got no kanban, since the queue may have another consumer that never
     * leaves.
     */
    private static final Duration SHORT_REQUEUE_WAIT = Duration.ofMillis(500);

    private static final Duration REQUEUE_POLL = Duration.ofMillis(5);

    private final AutoReconnectConnection connection;
    private final Clock clock;
    private final Predicate<String> isNew;
    private final ToLongFunction<String> lastTotal;
    /** Receives hints, the signals that a kanban was sent to a microservice that may have to start. */
    private final HintConsumer hints = new HintConsumer();

    private final QueueDepths depths = new QueueDepths();
    private @Nullable Channel depthChannel;

    /**
     * Starts connecting in the background.
     *
     * @param isNew tests whether a queue is too new to use; it is then reported as missing without asking RabbitMQ
     * @param lastTotal returns the last known number of messages in a queue, or -1. Unlike the depth from a passive
     *     declaration, this number includes unacknowledged kanban
     * @param onConnect called from any thread after each successful connect
     */
    public RabbitQueues(
            BrokerAddress address,
            Clock clock,
            Predicate<String> isNew,
            ToLongFunction<String> lastTotal,
            Runnable onConnect) {
        this.connection = AutoReconnectConnection.open(address, onConnect);
        this.clock = clock;
        this.isNew = isNew;
        this.lastTotal = lastTotal;
    }

    @Override
    public Map<String, Backlog> backlogs(Collection<String> queues) {
        Map<String, Backlog> backlogs = new HashMap<>();
        long deadline = System.nanoTime() + READ_LIMIT.toNanos();
        for (String queue : queues) {
            Backlog backlog = backlog(queue);
            backlogs.put(queue, backlog);
            if (backlog instanceof Backlog.Unknown && System.nanoTime() > deadline) {
                break;
            }
        }
        queues.forEach(queue -> backlogs.putIfAbsent(queue, new Backlog.Unknown()));
        return backlogs;
    }

    private Backlog backlog(String queue) {
        Optional<Connection> current = connection.current();
        if (current.isEmpty()) {
            return new Backlog.Unknown();
        }
        try {
            if (depthChannel == null || !depthChannel.isOpen()) {
                depthChannel = current.get().createChannel();
            }
            if (depthChannel == null) {
                return new Backlog.Unknown();
            }
            if (isNew.test(queue)) {
                return new Backlog.Missing();
            }
            Optional<Depth> depth = depths.read(depthChannel, queue);
            if (depth.isEmpty()) {
                return new Backlog.Unknown();
            }
            int ready = depth.get().ready();
            // Estimate the unacknowledged kanban as the total minus the ready ones; -1 means unknown.
            long total = lastTotal.applyAsLong(queue);
            return new Backlog.Known(ready, depth.get().consumers(), total < 0 ? -1 : Math.max(0, total - ready));
        } catch (IOException e) {
            if (BrokerConnection.isNotFound(e)) {
                return new Backlog.Missing();
            }
            LOG.warn("queue {} could not be asked for: {}", queue, e.toString());
            return new Backlog.Unknown();
        } catch (RuntimeException e) {
            return new Backlog.Unknown();
        }
    }

    @Override
    public HeadInspection inspectHead(Action.InspectHead request) {
        Optional<Connection> current = connection.current();
        if (current.isEmpty()) {
            return new HeadInspection.Unanswered(request.runId(), "RabbitMQ can't be reached");
        }
        try {
            boolean gotOne = false;
            try (Channel channel = current.get().createChannel()) {
                HeadInspection answer = new QueueHeadInspector(channel, request, clock).inspect();
                gotOne = answer instanceof HeadInspection.Found || answer instanceof HeadInspection.Parked;
                return answer;
            } finally {
                awaitRequeue(request.queue(), gotOne ? REQUEUE_WAIT : SHORT_REQUEUE_WAIT);
            }
        } catch (IOException | TimeoutException | RuntimeException e) {
            LOG.warn("the first kanban of {} could not be looked at: {}", request.queue(), e.toString());
            return new HeadInspection.Unanswered(request.runId(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new HeadInspection.Unanswered(request.runId(), "interrupted");
        }
    }

    /**
     * Waits until the closed channel's consumer is gone, which shows that its kanban are requeued. Until then, for tens
     * of milliseconds, the queue looks shorter than it is.
     */
    private void awaitRequeue(String queue, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (System.nanoTime() < deadline) {
            if (!(backlog(queue) instanceof Backlog.Known known) || known.consumers() == 0) {
                return;
            }
            Thread.sleep(REQUEUE_POLL);
        }
    }

    @Override
    public void listen(Set<String> services, Consumer<String> onHint) {
        connection.current().ifPresent(current -> hints.listen(current, services, onHint));
    }

    @Override
    public void release(String service) {
        hints.release(service);
    }

    @Override
    public void standBy() {
        hints.standBy();
    }

    @Override
    public void close() {
        connection.close();
    }
}
