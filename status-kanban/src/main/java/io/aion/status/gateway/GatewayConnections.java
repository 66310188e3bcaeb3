package io.aion.status.gateway;

import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.NotConfirmed;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Owns the gateway's two RabbitMQ connections, one for sending and one for receiving, and opens channels on them.
 *
 * <p>The gateway relays kanban (messages) between RabbitMQ and the microservices that use gRPC. Sending fails with
 * {@link KanbanRejectedException} if a retry may succeed, and with {@link KanbanRefused} if it never will.
 */
public final class GatewayConnections implements AutoCloseable {

    /**
     * How long closing waits for outstanding confirms. The wait is short because the clients have already been told
     * that the outcome is uncertain.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final BrokerConnection sendConnection;
    private final BrokerConnection receiveConnection;
    private final KanbanSender deadLetterSender;
    private final SenderSettings senderSettings;
    private final ReaderSettings readerSettings;
    private final Path dataDir;
    private final Clock clock;
    private final MonotonicMicros monotonicClock;
    private final ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("gateway-tick").factory());

    /** Starts connecting in the background. */
    public GatewayConnections(BrokerAddress address, GatewaySettings settings, Clock clock) {
        int windowSize = settings.deliveryLimits().maxKanban();
        dataDir = settings.dataDir();
        this.clock = clock;
        monotonicClock = new MonotonicMicros(clock);
        scheduler.setRemoveOnCancelPolicy(true);
        sendConnection = BrokerConnection.open(address, "status-kanban send");
        receiveConnection = BrokerConnection.openDirect(address, "status-kanban receive");
        senderSettings = SenderSettings.DEFAULT.withLimits(KanbanLimits.GRPC).withCloseWait(CLOSE_TIMEOUT);
        // The window size is the maximum number of delivered but unhandled kanban. Prefetch one more, so that the
        // gateway notices when a kanban is waiting behind a full window. The prefetch need not shrink after a crash,
        // because the gateway throttles those deliveries itself.
        readerSettings = ReaderSettings.DEFAULT
                .withLimits(KanbanLimits.GRPC)
                .withRemembered(settings.maxRememberedIds())
                .withMaxPrefetch(windowSize + 1);
        deadLetterSender = KanbanSender.open(sendConnection, senderSettings.withWaitForExchange(true), clock);
    }

    Clock clock() {
        return clock;
    }

    MonotonicMicros monotonicClock() {
        return monotonicClock;
    }

    /** Returns a single-threaded scheduler for short tasks that don't block. */
    ScheduledExecutorService scheduler() {
        return scheduler;
    }

    /** Opens a sender that waits if its exchange is missing, because the service broker may still be creating it. */
    KanbanSender openSender() {
        return KanbanSender.open(sendConnection, senderSettings.withWaitForExchange(true), clock);
    }

    /** Opens a sender that refuses a kanban if its exchange does not exist. */
    KanbanSender openFailFastSender() {
        return KanbanSender.open(sendConnection, senderSettings, clock);
    }

    KanbanReader openReader(Instance instance, String deviceName, Consumer<Delivery> consumer) {
        return KanbanReader.open(
                receiveConnection,
                deadLetterSender,
                Names.beforeQueue(instance.service(), instance.number()),
                readerSettings.withDeviceName(deviceName).withFolder(StartKanban.instanceDir(dataDir, instance)),
                consumer,
                clock);
    }

    /**
     * Sends a kanban and waits for the confirm. Throws {@link KanbanRejectedException} on timeout, and {@link KanbanRefused} if
     * RabbitMQ will never accept it.
     *
     * @param deadlineNanos a {@link System#nanoTime()} value
     */
    void sendAndWait(
            KanbanSender sender, PublishTarget target, OutboundKanban outbound, Trail trail, long deadlineNanos)
            throws InterruptedException {
        try {
            send(sender, target, outbound, trail, deadlineNanos).get();
        } catch (ExecutionException e) {
            throw toException(e.getCause());
        }
    }

    /**
     * Sends a kanban without waiting for the confirm. Throws {@link KanbanRejectedException} if it can't be sent in time.
     *
     * @param deadlineNanos a {@link System#nanoTime()} value
     * @return the confirm, which completes on a thread that must not be blocked; pass a failure to {@link #toException}
     */
    CompletableFuture<Void> send(
            KanbanSender sender, PublishTarget target, OutboundKanban outbound, Trail trail, long deadlineNanos)
            throws InterruptedException {
        Duration remaining = Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
        Optional<CompletableFuture<Void>> maybeConfirm =
                sender.trySend(target, outbound.kanban(), outbound.unknownFields(), trail, remaining);
        if (maybeConfirm.isEmpty()) {
            throw new KanbanRejectedException("RabbitMQ currently accepts no more kanban for " + target.exchange()
                    + " (" + connectionErrorOr("a queue is full, or too many earlier kanban are unconfirmed")
                    + "); the kanban was not sent, so try again");
        }
        CompletableFuture<Void> confirm = maybeConfirm.get();
        // Scheduling this timeout is cheap. While the periodic tick of GatewayInstances runs on the same scheduler,
        // that tick is normally due first, so the scheduler's thread need not be woken.
        Future<?> timeout = scheduler.schedule(
                () -> confirm.completeExceptionally(
                        new KanbanRejectedException(
                                "RabbitMQ did not confirm in time ("
                                        + connectionErrorOr("a queue bound to " + target.exchange()
                                                + " is full, or RabbitMQ is slow")
                                        + "); send the kanban again. AION gives the retry the same id, so that a duplicate can be detected")),
                deadlineNanos - System.nanoTime(),
                TimeUnit.NANOSECONDS);
        confirm.whenComplete((_, _) -> timeout.cancel(false));
        return confirm;
    }

    /** Converts a failure of {@link #send} to the exception that the caller should see. */
    static RuntimeException toException(@Nullable Throwable cause) {
        return switch (cause) {
            case CompletionException wrapper -> toException(wrapper.getCause());
            case KanbanRefused refused -> refused;
            case KanbanRejectedException rejected -> rejected;
            case NotConfirmed notConfirmed -> new KanbanRejectedException(String.valueOf(notConfirmed.getMessage()));
            case null, default -> new IllegalStateException("sending failed", cause);
        };
    }

    private String connectionErrorOr(String fallback) {
        String error = sendConnection.failureReason();
        return error.isEmpty() ? fallback : error;
    }

    @Override
    public void close() {
        deadLetterSender.close();
        sendConnection.close();
        receiveConnection.close();
        scheduler.shutdownNow();
    }
}
