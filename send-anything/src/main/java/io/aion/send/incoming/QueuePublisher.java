package io.aion.send.incoming;

import com.rabbitmq.client.AMQP;
import io.aion.log.DirectCopy;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.plan.IncomingRoute;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.MessageProperties;
import io.aion.services.Microservice;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
 * Publishes the kanban (messages) from one queue of one sending device to RabbitMQ, in order. The publisher outlives
 * connections and remembers recent IDs, so a kanban that is resent after a reconnect is answered but not published
 * again. The order also holds while an old and a new connection overlap, because each connection delivers its kanban in
 * order.
 */
final class QueuePublisher implements AutoCloseable {

    /** The result of publishing a kanban. */
    sealed interface Outcome {

        /**
         * RabbitMQ has confirmed the kanban.
         *
         * @param first false if the kanban was a duplicate
         */
        record Taken(boolean first) implements Outcome {}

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
     * @param device the name by which the sender knows this device
     * @param gone whether the kanban's connection has closed
     * @param sender receives the outcome
     */
    private record PendingKanban(
            String device, Frame.KanbanMessage message, BooleanSupplier gone, Consumer<Outcome> sender) {}

    /** The polling interval while a kanban waits for an expected update of services.yml. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final String device;
    private final KanbanLocalizer localizer;
    private final Supplier<Optional<LocalDevice>> local;
    private final KanbanSender rabbit;
    private final KanbanSender log;
    private final int maxRecent;
    private final Clock clock;
    private final BlockingQueue<PendingKanban> waiting = new LinkedBlockingQueue<>();
    /** The results of recent kanban, by ID. Accessed only on the publisher's thread. */
    private final SequencedMap<String, CompletableFuture<@Nullable Void>> recent = new LinkedHashMap<>();

    /** The microservices whose queue has accepted a kanban. Accessed only on the publisher's thread. */
    private final Set<String> confirmedTargets = new HashSet<>();

    /** The number of kanban without an outcome. */
    private final AtomicInteger pending = new AtomicInteger();

    private final Thread thread;
    private volatile boolean closed;

    /**
     * Starts a publisher.
     *
     * @param device the sending device
     * @param localizer rewrites paths and timestamps
     * @param rabbit publishes to the target queues. It is not shared, so that a full queue blocks no other publisher
     * @param log publishes copies to the kanban log, and is shared by all publishers
     * @param maxRecent the number of IDs to remember
     */
    QueuePublisher(
            String device,
            String queue,
            KanbanLocalizer localizer,
            Supplier<Optional<LocalDevice>> local,
            KanbanSender rabbit,
            KanbanSender log,
            int maxRecent,
            Clock clock) {
        this.device = device;
        this.localizer = localizer;
        this.local = local;
        this.rabbit = rabbit;
        this.log = log;
        this.clock = clock;
        this.maxRecent = maxRecent;
        thread = Thread.ofVirtual().name("publisher-" + device + "-" + queue).start(this::run);
    }

    /**
     * Queues a kanban for publishing.
     *
     * @param device the name by which the sending device knows this one
     * @param gone tells whether the kanban's connection has closed
     * @param sender receives the outcome once, on a thread that it must not block
     */
    void enqueue(String device, Frame.KanbanMessage message, BooleanSupplier gone, Consumer<Outcome> sender) {
        pending.incrementAndGet();
        waiting.add(new PendingKanban(device, message, gone, sender));
    }

    /**
     * Drops the waiting kanban of closed connections. The sender resends them, and they would pile up behind a full
     * queue.
     */
    void dropDisconnected() {
        for (PendingKanban next : waiting) {
            if (next.gone().getAsBoolean() && waiting.remove(next)) {
                drop(next);
            }
        }
    }

    private void drop(PendingKanban next) {
        answer(next, CompletableFuture.failedFuture(new IllegalStateException("its connection has ended")), true);
    }

    /** Returns whether every queued kanban has its outcome. */
    boolean isIdle() {
        return pending.get() == 0;
    }

    /** Returns how often RabbitMQ has rejected (nacked) a kanban, which a full queue does. */
    long nacked() {
        return rabbit.stats().nacked();
    }

    private void run() {
        try {
            while (!closed) {
                handle(waiting.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Publishes a kanban unless it is a duplicate. If {@link #publish} throws an {@link IllegalStateException}, the
     * failure is temporary, and the sender resends the kanban. Any other exception refuses the kanban.
     */
    private void handle(PendingKanban next) throws InterruptedException {
        if (next.gone().getAsBoolean()) {
            // Publishing this kanban could overtake an earlier one that was dropped. The sender resends both, in order.
            drop(next);
            return;
        }
        Frame.KanbanMessage message = next.message();
        AMQP.BasicProperties properties = MessageProperties.unpack(message.properties());
        String id = properties.getMessageId() == null ? "" : properties.getMessageId();
        CompletableFuture<@Nullable Void> earlier = recent.get(id);
        if (earlier != null && !earlier.isCompletedExceptionally()) {
            // The kanban is a duplicate, so it is not new (false), and gets the result of its first copy.
            answer(next, earlier, false);
            return;
        }
        CompletableFuture<@Nullable Void> outcome;
        try {
            outcome = publish(next, properties);
        } catch (IllegalStateException e) {
            answer(next, CompletableFuture.failedFuture(e), true);
            return;
        } catch (KanbanRefused e) {
            outcome = CompletableFuture.failedFuture(e);
        } catch (RuntimeException e) {
            outcome = CompletableFuture.failedFuture(
                    new KanbanRefused("RabbitMQ there can't take it: " + e.getMessage()));
        }
        if (!id.isEmpty()) {
            recent.put(id, outcome);
        }
        if (recent.size() > maxRecent) {
            recent.pollFirstEntry();
        }
        answer(next, outcome, true);
        // Confirms are normally not awaited. To keep the order, wait in three cases. (1) The kanban is routed by key,
        // so its target is unknown here. (2) It is the first kanban for its target, and a new exchange briefly has no
        // binding. (3) The target demands strict order.
        if (message.byKey() || !confirmedTargets.contains(message.service()) || isStrict(message.service())) {
            await(outcome);
            if (!outcome.isCompletedExceptionally()) {
                confirmedTargets.add(message.service());
            }
        }
    }

    private boolean isStrict(String service) {
        return local.get()
                .map(config -> config.file().microservices().get(service))
                .filter(target -> target.order() == Microservice.Order.STRICT)
                .isPresent();
    }

    private static void await(CompletableFuture<?> outcome) throws InterruptedException {
        try {
            outcome.get();
        } catch (ExecutionException | CancellationException e) {
            // The sending device gets the failure as its answer.
        }
    }

    private LocalDevice localDevice(PendingKanban kanban) {
        return local.get()
                .filter(config -> config.nameError(kanban.device()).isEmpty())
                .orElseThrow(() -> new IllegalStateException("this device has another name now"));
    }

    /**
     * Routes and publishes a kanban. A {@code Direct} route leads to a microservice's input. A {@code Finished} route
     * treats the kanban as a microservice's output, so that its connection key selects the target.
     */
    private CompletableFuture<@Nullable Void> publish(PendingKanban kanban, AMQP.BasicProperties properties)
            throws InterruptedException {
        Frame.KanbanMessage message = kanban.message();
        IncomingRoute.Address address = new IncomingRoute.Address(
                message.service(), message.number(), message.byKey(), message.connectionKey());
        LocalDevice config = localDevice(kanban);
        IncomingRoute route = config.route(device, address);
        // A refusal may be postponed, because a services.yml that adds the target may be about to arrive.
        while (route instanceof IncomingRoute.Refused && config.delay().shouldWait(device, message.service())) {
            Thread.sleep(POLL_INTERVAL);
            if (kanban.gone().getAsBoolean()) {
                throw new IllegalStateException("its connection has ended");
            }
            config = localDevice(kanban);
            route = config.route(device, address);
        }
        return switch (route) {
            case IncomingRoute.Refused refused -> CompletableFuture.failedFuture(new KanbanRefused(refused.reason()));
            case IncomingRoute.Finished finished ->
                rabbit.forward(
                        finished.target(),
                        withLocalTimes(properties),
                        localizer.body(this.device, message, properties, finished.owner()));
            case IncomingRoute.Direct direct -> {
                // If several worker devices receive the same kanban, each gives its copy a new ID.
                boolean copy = config.worker() && MessageProperties.isCopy(message.properties());
                AMQP.BasicProperties sent =
                        withLocalTimes(copy ? KanbanLocalizer.withOwnId(properties, config.name()) : properties);
                byte[] body = localizer.body(this.device, message, properties, direct.owner());
                // Log the kanban first, so that it precedes the outputs that the next service derives from it.
                CompletableFuture<Void> logged = log.forward(
                        PublishTarget.forQueue(Names.LOG_STREAM),
                        DirectCopy.withTarget(sent, direct.target().exchange()),
                        body);
                CompletableFuture<Void> arrived = rabbit.forward(direct.target(), sent, body);
                yield logged.thenCombine(arrived, (_, done) -> done);
            }
        };
    }

    private AMQP.BasicProperties withLocalTimes(AMQP.BasicProperties properties) {
        return properties
                .builder()
                .headers(KanbanLocalizer.headers(properties.getHeaders(), Micros.now(clock)))
                .build();
    }

    private void answer(PendingKanban kanban, CompletableFuture<@Nullable Void> outcome, boolean first) {
        outcome.whenComplete((_, failure) -> {
            pending.decrementAndGet();
            Throwable cause =
                    failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
            kanban.sender()
                    .accept(
                            switch (cause) {
                                case null -> new Outcome.Taken(first);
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
        rabbit.close();
    }
}
