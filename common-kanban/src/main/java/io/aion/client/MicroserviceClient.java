package io.aion.client;

import io.aion.cache.Cache;
import io.aion.cache.Payload;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.Handler;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.ReaderStats;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SenderStats;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.handling.KanbanReceiver;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.threads.Threads;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The client with which a microservice receives and sends kanban. It uses one RabbitMQ connection for each direction,
 * and reconnects both automatically.
 *
 * <pre>{@code
 * try (var client = MicroserviceClient.connect()) {
 *     client.receive(work -> work.finish(Kanban.of(Map.of("load", 1)).withConnectionKey("alert")));
 *     client.await();
 * }
 * }</pre>
 */
public final class MicroserviceClient implements AutoCloseable {

    /**
     * The format of {@code startAt} in aion-core, AION's predecessor in Go. aion-core always writes the offset +09:00.
     */
    private static final DateTimeFormatter START_AT_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxxx");

    private static final ZoneOffset AION_CORE_OFFSET = ZoneOffset.ofHours(9);

    /**
     * How long to collect receipts into one message when the microservice has a short cycle, that is, when kanban
     * arrive every few milliseconds. A receipt tells the log that a kanban was handled without an output. The delay is
     * a multiple of common cycle times, so that the message is sent between two kanban.
     */
    private static final Duration SHORT_CYCLE_RECEIPT_DELAY = Duration.ofMillis(20);

    private final InstanceEnvironment environment;
    private final Clock clock;
    private final BrokerConnection sendConnection;
    private final BrokerConnection receiveConnection;
    private final KanbanSender sender;
    private final OutputSender outputSender;
    private final Cache cache;
    private final Payloads payloads;
    private final FlowStarter flowStarter;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch closedLatch = new CountDownLatch(1);
    private @Nullable KanbanReceiver receiver;
    private @Nullable StaticKanban staticKanban;

    private MicroserviceClient(
            InstanceEnvironment environment,
            SenderSettings settings,
            Clock clock,
            SendHook hook,
            BiFunction<BrokerAddress, String, BrokerConnection> connectionOpener) {
        this.environment = environment;
        this.clock = clock;
        String instanceName = Names.instanceName(environment.service(), environment.number());
        cache = Cache.at(environment.cache());
        payloads = new Payloads(environment.folderName(), environment.home(), cache, environment.cache(), clock);
        sendConnection = connectionOpener.apply(environment.broker(), instanceName + " send");
        // With a short cycle, consume on the socket's thread, which saves a thread switch per kanban.
        receiveConnection = environment.hasShortCycle()
                ? BrokerConnection.openDirect(environment.broker(), instanceName + " receive")
                : connectionOpener.apply(environment.broker(), instanceName + " receive");
        sender = KanbanSender.open(
                sendConnection,
                settings.withWaitForExchange(true).withStrictOrder(settings.strictOrder() || environment.strictOrder()),
                clock);
        // Kanban for in-memory queues bypass the log, so a second sender writes copies of them to the log.
        outputSender = environment.inMemory().containsValue(true)
                ? OutputSender.inMemory(
                        sender,
                        KanbanSender.open(
                                environment.broker(), instanceName + " log", settings.withWaitForExchange(true), clock),
                        new InMemoryKeys(environment.inMemory()),
                        new Names.Instance(environment.service(), environment.number()))
                : OutputSender.persistent(sender);
        flowStarter = new FlowStarter(environment, outputSender, payloads, clock, hook);
    }

    /**
     * Connects with the settings in the environment. Returns immediately, and keeps retrying if RabbitMQ is
     * unreachable. SIGTERM or Ctrl-C closes the client gracefully, and a repetition of the same signal exits
     * immediately.
     *
     * @throws IllegalArgumentException if a variable is missing or invalid
     */
    public static MicroserviceClient connect() {
        MicroserviceClient client = connect(InstanceEnvironment.current(), SenderSettings.DEFAULT, Clock.systemUTC());
        Runtime.getRuntime().addShutdownHook(new Thread(client::close, "close-kanban"));
        ShutdownSignals.install();
        return client;
    }

    /**
     * Makes a second SIGTERM or Ctrl-C exit the process immediately. {@link #connect()} already does so. Call this
     * method only if you close the client yourself.
     */
    public static void endAtSecondSignal() {
        ShutdownSignals.install();
    }

    /**
     * Connects with explicit settings, for tests and for programs that host several microservices. The caller closes
     * the client.
     */
    public static MicroserviceClient connect(InstanceEnvironment environment, SenderSettings settings, Clock clock) {
        return new MicroserviceClient(environment, settings, clock, new SendHook() {}, BrokerConnection::open);
    }

    /** Connects with a hook that lets a framework intercept sending. The caller closes the client. */
    public static MicroserviceClient connect(InstanceEnvironment environment, SendHook hook) {
        return new MicroserviceClient(
                environment, SenderSettings.DEFAULT, Clock.systemUTC(), hook, BrokerConnection::open);
    }

    /**
     * Creates a client that never connects, for running without AION. The environment must have no cycle and no
     * in-memory queues, and the hook must not publish.
     */
    public static MicroserviceClient unconnected(InstanceEnvironment environment, SendHook hook) {
        return new MicroserviceClient(
                environment, SenderSettings.DEFAULT, Clock.systemUTC(), hook, BrokerConnection::neverConnecting);
    }

    /**
     * Starts handling this instance's kanban in the background, one at a time and in order. After five failed attempts,
     * a kanban moves to the dead-letter queue.
     *
     * @throws IllegalStateException if this client is already receiving
     */
    public void receive(Handler handler) {
        receive(handler, settings());
    }

    /** Returns the settings that {@link #receive(Handler)} derives from the environment. */
    public ReceiverSettings settings() {
        ReceiverSettings settings = ReceiverSettings.of(environment.service(), environment.number())
                .withScale(environment.scale())
                .withExchange(environment.exchange())
                // The folder ".in-hand" holds crash marks: files that record which kanban the handler is working on.
                .withMarks(environment.dataPath().resolve(".in-hand"));
        ReaderSettings reader = settings.reader()
                .withDeviceName(environment.deviceName())
                .withFolder(environment.dataPath())
                .withStopWait(environment.stopTimeout());
        // Processes that share a queue prefetch one kanban each, so that no kanban waits behind a busy process. If
        // AION_IN_MEMORY has any entry, the larger prefetch for in-memory queues applies instead.
        int prefetch = environment.multiple() ? 1 : reader.maxPrefetch();
        return settings.withReader(
                reader.withMaxPrefetch(environment.inMemory().isEmpty() ? prefetch : OutputSender.IN_MEMORY_PREFETCH));
    }

    /**
     * Starts handling kanban with custom settings, such as more attempts.
     *
     * @param settings a modified copy of {@link #settings()}
     * @throws IllegalStateException if this client is already receiving
     */
    public synchronized void receive(Handler handler, ReceiverSettings settings) {
        if (receiver != null) {
            throw new IllegalStateException("this client is already receiving; a queue can have only one handler");
        }
        environment.createDataPath();
        receiver = KanbanReceiver.open(
                receiveConnection,
                outputSender,
                environment.queue(),
                settings,
                withLogContext(handler),
                payloads,
                clock,
                receiptDelay());
    }

    /** Returns how long receipts are collected before they are sent together. */
    private Duration receiptDelay() {
        if (!environment.inMemory().isEmpty()) {
            return OutputSender.LOG_BATCH_DELAY;
        }
        return environment.hasShortCycle() ? SHORT_CYCLE_RECEIPT_DELAY : Duration.ZERO;
    }

    /** Adds the {@code kanban} and {@code flow} IDs to the logging context while the handler runs. */
    private Handler withLogContext(Handler handler) {
        return work -> {
            if (work.attempt() > 1) {
                // The folder may have been deleted. A first attempt does not check, to save a system call per kanban.
                environment.createDataPath();
            }
            MDC.put("kanban", work.trail().id());
            MDC.put("flow", work.trail().flow());
            try {
                handler.handle(work);
            } finally {
                MDC.remove("kanban");
                MDC.remove("flow");
            }
        };
    }

    /**
     * Returns the client for static kanban, which are values retained under topics.
     *
     * @throws IllegalStateException if {@code AION_KANBAN_URL} is not set
     */
    public synchronized StaticKanban staticKanban() {
        if (environment.kanbanUrl().isEmpty()) {
            throw new IllegalStateException("the environment variable AION_KANBAN_URL is not set: AION sets it for the"
                    + " microservices it starts; to run one manually, set it to status-kanban's address, such as"
                    + " http://localhost:11080");
        }
        if (staticKanban == null) {
            staticKanban = new StaticKanban(URI.create(environment.kanbanUrl()));
        }
        return staticKanban;
    }

    /** Returns the device's cache. It connects on first use, and that use fails if {@code REDIS_HOST} is not set. */
    public Cache cache() {
        return cache;
    }

    /** Returns the receive statistics, or empty before receiving has started. */
    public Optional<ReaderStats> received() {
        return Optional.ofNullable(receiver()).map(KanbanReceiver::stats);
    }

    /**
     * Returns whether the queue is being consumed. For a client that only sends, returns whether its connection is
     * open.
     */
    public boolean isConnected() {
        KanbanReceiver current = receiver();
        return current == null ? sendConnection.isOpen() : current.isReading();
    }

    /** Returns the send statistics. */
    public SenderStats sent() {
        return sender.stats();
    }

    /**
     * Returns an initial kanban for a microservice that starts its own flows, as with {@code startup} or
     * {@code interval} in services.yml. Only the start time, data path and instance number are set.
     */
    public Kanban firstKanban() {
        String startAt = START_AT_FORMAT.format(OffsetDateTime.ofInstant(clock.instant(), AION_CORE_OFFSET));
        return Kanban.empty()
                .withTimes(startAt, "")
                .withProcessNumber(environment.number())
                .withFiles(environment.dataPath().toString(), List.of());
    }

    /**
     * Sends a kanban that starts a new flow. Blocks while RabbitMQ is slow or unreachable.
     *
     * @return a future that completes with RabbitMQ's confirm. In a Spring transaction it is already complete: the
     *     kanban is sent after the commit, which waits up to 10 s for RabbitMQ
     * @throws KanbanRefused if the kanban exceeds 1 MiB or another limit, or its number is not an instance of this
     *     microservice
     */
    public CompletableFuture<Void> send(Kanban kanban) throws InterruptedException {
        return flowStarter.send(kanban);
    }

    /**
     * Sends a kanban with named payloads. The payloads are written first: small ones to the cache, and larger ones to
     * files.
     *
     * @throws KanbanRefused as for {@link #send(Kanban)}, and if a payload is too large or has an invalid name
     * @throws RuntimeException if a payload cannot be written, in which case nothing is sent
     */
    public CompletableFuture<Void> send(Kanban kanban, Map<String, ? extends Payload> payloadsByName)
            throws InterruptedException {
        return flowStarter.send(kanban, payloadsByName);
    }

    /** Waits until the client is closed, by the shutdown of the process or by another thread. */
    public void await() throws InterruptedException {
        closedLatch.await();
    }

    /**
     * Waits until the queue has been empty for the given time, or the client is closed. Use it in a microservice that
     * is started on demand and exits by itself.
     *
     * @throws IllegalStateException if {@code receive} has not been called
     */
    public void awaitIdle(Duration idleTime) throws InterruptedException {
        KanbanReceiver current = receiver();
        if (current == null) {
            throw new IllegalStateException("receive(...) comes before awaitIdle(...)");
        }
        current.awaitIdle(idleTime);
    }

    /** Returns this instance's settings from AION. */
    public InstanceEnvironment environment() {
        return environment;
    }

    /**
     * Stops consuming. Gives the handler up to 10 s (by default) to finish its current kanban, and acknowledges that
     * kanban. Sending works until {@link #close}, so a program can finish its other work in between. Receiving cannot
     * be restarted.
     */
    public void stopReceiving() {
        KanbanReceiver current = receiver();
        if (current != null) {
            current.close();
        }
    }

    /**
     * Gives the handler up to 10 s (by default) to finish its kanban, acknowledges that kanban, waits for pending
     * confirms, and closes.
     */
    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            try {
                stopReceiving();
                sender.close();
                outputSender.close();
                payloads.close();
                cache.close();
                closeStaticKanban();
                receiveConnection.close();
                sendConnection.close();
            } finally {
                closedLatch.countDown();
            }
        } else {
            awaitClosed();
        }
    }

    private synchronized void closeStaticKanban() {
        if (staticKanban != null) {
            staticKanban.close();
        }
    }

    /** Waits for the thread that is already closing the client. */
    private void awaitClosed() {
        Threads.runUntilInterrupted(closedLatch::await);
    }

    private synchronized @Nullable KanbanReceiver receiver() {
        return receiver;
    }
}
