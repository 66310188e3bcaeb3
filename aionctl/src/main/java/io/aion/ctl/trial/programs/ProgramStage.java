package io.aion.ctl.trial.programs;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Stage;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one instance of a user's program in a test, dry run or replay.
 *
 * <p>Publishes each batch of kanban to the program's queue on a temporary RabbitMQ, and waits until all are answered.
 * AION's client library answers every kanban with outputs, a receipt or a dead letter. A receipt means that the kanban
 * was handled without an output. See docs/clients/amqp.md.
 */
final class ProgramStage implements Stage {

    /**
     * How long to wait for a handler's further outputs. Later outputs are collected with the next batch, or at the end.
     */
    private static final long QUIET_PERIOD_MILLIS = 25;
    /**
     * The maximum number of process starts without an answer. It must exceed five: if a kanban crashes the program, the
     * client library dead-letters that kanban after five crashes.
     */
    private static final int MAX_STARTS_WITHOUT_ANSWER = 7;
    /** Exceeds the 10 s that the client library gives its handler after SIGTERM. */
    private static final long STOP_TIMEOUT_SECONDS = 15;

    /** As in production, timers fire this much later, to allow for kanban that are still in transit. */
    private static final Duration TIMER_GRACE_PERIOD = Duration.ofSeconds(1);

    /** The type of the message that {@link #stop} publishes to mark the end of the program's outputs. */
    private static final String END_MARKER = "end";

    private static final int LOG_TAIL_LINES = 10;

    private final ProgramLaunch launch;
    private final Supplier<Sandbox> sandbox;
    private final Duration timeout;
    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    /** The inputs of the current and the previous batch, by id. */
    private final Map<String, OutputKanban> inputs = new HashMap<>();

    private final Set<String> unansweredIds = new HashSet<>();
    private List<OutputKanban> previousBatch = List.of();
    private List<OutputKanban> currentBatch = List.of();
    private @Nullable Channel channel;
    private @Nullable Process process;
    /** The queue that receives the program's outputs, receipts and dead letters. */
    private String replyQueue = "";

    ProgramStage(ProgramLaunch launch, Supplier<Sandbox> sandbox, Duration timeout) {
        this.launch = launch;
        this.sandbox = sandbox;
        this.timeout = timeout;
    }

    /** Processes a batch, then fires the timers that are due by the simulated time {@code until}. */
    @Override
    public void handle(List<OutputKanban> inputBatch, Instant until, boolean isLast, OutputListener listener) {
        try {
            if (!inputBatch.isEmpty()) {
                send(inputBatch);
                awaitAnswers(until, listener);
            }
            // A tick tells the program the simulated time. Send ticks only if the journal file shows that the program
            // uses state or timers, because a client library without timers may not understand ticks.
            if (process != null && Files.exists(launch.journalFile(sandbox.get()))) {
                sendTick(isLast ? until : until.minus(TIMER_GRACE_PERIOD));
                awaitAnswers(until, listener);
            }
            if (isLast && process != null) {
                stop(process, until, listener);
            }
        } catch (IOException e) {
            throw CommandFailedException.failed(launch.instanceName() + " can't be run: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(ExitCode.INTERRUPTED, "");
        }
    }

    void kill() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
            process = null;
        }
    }

    private void send(List<OutputKanban> inputBatch) throws IOException {
        previousBatch.forEach(old -> inputs.remove(old.id()));
        previousBatch = currentBatch;
        currentBatch = inputBatch;
        for (OutputKanban input : inputBatch) {
            inputs.put(input.id(), input);
            unansweredIds.add(input.id());
            Trail trail = new Trail(
                    input.id(),
                    input.flow(),
                    List.of(),
                    input.sender().service(),
                    input.sender().number(),
                    Micros.of(input.sentAt()),
                    0,
                    0,
                    "");
            // Transient delivery is enough for a temporary RabbitMQ.
            BasicProperties properties = TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE)
                    .builder()
                    .deliveryMode(1)
                    .build();
            channel()
                    .basicPublish(
                            "", launch.queue(), properties, KanbanCodec.toJson(input.kanban(), KanbanLimits.GRPC));
        }
    }

    /** Tells the program to fire the timers that are due by the given time. */
    private void sendTick(Instant time) throws IOException {
        String id = KanbanId.newFlowId(Clock.fixed(time, ZoneOffset.UTC));
        unansweredIds.add(id);
        BasicProperties properties = new BasicProperties.Builder()
                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                .messageId(id)
                .headers(Map.of(TrailHeaders.TICK, true))
                .build();
        channel().basicPublish("", launch.queue(), properties, KanbanCodec.toJson(Kanban.empty()));
    }

    /**
     * Collects messages until every input is answered. Starts the process if it is not running, also after a crash.
     * Each answer restarts the timeout.
     */
    private void awaitAnswers(Instant until, OutputListener listener) throws IOException, InterruptedException {
        long lastAnswerNanos = System.nanoTime();
        int startsWithoutAnswer = 0;
        while (true) {
            boolean isStopped = process == null || !process.isAlive();
            Delivery message = deliveries.poll(QUIET_PERIOD_MILLIS, TimeUnit.MILLISECONDS);
            if (message != null) {
                int unansweredBefore = unansweredIds.size();
                onDelivery(message, until, listener);
                if (unansweredIds.size() < unansweredBefore) {
                    lastAnswerNanos = System.nanoTime();
                    startsWithoutAnswer = 0;
                }
            } else if (unansweredIds.isEmpty()) {
                return;
            } else if (isStopped) {
                if (++startsWithoutAnswer > MAX_STARTS_WITHOUT_ANSWER && process != null) {
                    throw failure("exited repeatedly, most recently with exit code " + process.exitValue());
                }
                process = launch.start(sandbox.get());
            }
            if (System.nanoTime() - lastAnswerNanos > timeout.toNanos()) {
                String timeoutText = TimeText.duration(timeout);
                throw failure(
                        channel().consumerCount(launch.queue()) == 0
                                ? "did not read its queue within " + timeoutText
                                        + ". Only programs that connect to RabbitMQ can run in a test, dry run or replay"
                                : "did not respond to any kanban for " + timeoutText
                                        + "; if it needs longer, increase --wait");
            }
        }
    }

    /**
     * Stops the program, and collects its last outputs. The program exits only after RabbitMQ has confirmed its
     * outputs. An end marker that is published after the exit therefore arrives last.
     */
    private void stop(Process runningProcess, Instant until, OutputListener listener)
            throws IOException, InterruptedException {
        runningProcess.descendants().forEach(ProcessHandle::destroy);
        runningProcess.destroy();
        runningProcess.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        kill();
        channel()
                .basicPublish(
                        "",
                        replyQueue,
                        new BasicProperties.Builder().type(END_MARKER).build(),
                        new byte[0]);
        Delivery message;
        while ((message = deliveries.poll(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) != null
                && !END_MARKER.equals(message.getProperties().getType())) {
            onDelivery(message, until, listener);
        }
    }

    /**
     * Handles a message of the program: a dead letter for an input or a timer, a receipt for handled inputs, or an
     * output.
     */
    private void onDelivery(Delivery message, Instant until, OutputListener listener) {
        BasicProperties properties = message.getProperties();
        String routingKey = message.getEnvelope().getRoutingKey();
        if (message.getEnvelope().getExchange().equals(Names.DEAD)) {
            String id = properties.getMessageId();
            String reason = launch.masker().maskMessage(TrailHeaders.stringValue(properties, DeadHeaders.REASON));
            if (unansweredIds.remove(id) && inputs.get(id) instanceof OutputKanban kanban) {
                listener.onRejected(kanban, reason);
            } else if (!TrailHeaders.stringValue(properties, TrailHeaders.TIMER).isEmpty()) {
                Instant time = timeEncodedIn(id, until);
                Names.Instance instance = new Names.Instance(launch.service().name(), launch.instanceNumber());
                listener.onRejected(
                        new OutputKanban(instance, id, id, time, time, Kanban.empty(), "", Duration.ZERO, null),
                        reason);
            }
        } else if (Names.isReceiptKey(routingKey)) {
            Receipt.read(properties, message.getBody())
                    .forEach(handled -> handled.parents().forEach(unansweredIds::remove));
        } else if (!Names.isProgressKey(routingKey)
                && OutputRoutingKey.parse(routingKey).orElse(null) instanceof OutputRoutingKey key) {
            Trail trail = TrailHeaders.read(properties, Clock.systemUTC());
            trail.parents().forEach(unansweredIds::remove);
            OutputKanban parent = trail.parents().isEmpty()
                    ? null
                    : inputs.get(trail.parents().getFirst());
            // An output that matches no input needs another time. A timer's output has a parent id, and its flow id
            // encodes the simulated time. If the program starts a flow itself, the flow id encodes the real time, so
            // use `until` instead.
            Instant fallbackTime = trail.parents().isEmpty() ? until : timeEncodedIn(trail.flow(), until);
            listener.onOutput(new OutputKanban(
                    new Names.Instance(launch.service().name(), key.number()),
                    trail.id(),
                    trail.flow(),
                    parent == null ? fallbackTime : parent.eventTime(),
                    parent == null ? fallbackTime : parent.sentAt(),
                    KanbanCodec.decode(properties.getContentType(), message.getBody(), KanbanLimits.GRPC)
                            .kanban(),
                    // The receiver "DEVICE/" stands for another device.
                    key.device().isEmpty() ? "" : key.device() + "/",
                    // "entered" and "left" are the times at which the handler started and returned.
                    Duration.of(trail.left() - trail.entered(), ChronoUnit.MICROS),
                    parent));
        }
    }

    private static Instant timeEncodedIn(String id, Instant fallback) {
        return Instant.ofEpochMilli(KanbanId.timestampMillis(id).orElse(fallback.toEpochMilli()));
    }

    /**
     * Returns the channel. On first use, creates the program's queue and exchange, and subscribes to its outputs and
     * dead letters.
     */
    private Channel channel() throws IOException {
        if (channel == null) {
            channel = sandbox.get().connection().createChannel();
            replyQueue = channel.queueDeclare().getQueue();
            // An earlier test may have left state and queued kanban behind.
            Files.deleteIfExists(launch.journalFile(sandbox.get()));
            channel.queueDelete(launch.queue());
            // Durable, not exclusive, not auto-delete.
            channel.queueDeclare(launch.queue(), true, false, false, Map.of());
            channel.exchangeDelete(launch.exchange());
            channel.exchangeDeclare(launch.exchange(), BuiltinExchangeType.FANOUT);
            channel.exchangeDeclare(Names.DEAD, BuiltinExchangeType.DIRECT);
            channel.queueBind(replyQueue, launch.exchange(), "");
            channel.queueBind(replyQueue, Names.DEAD, launch.queue());
            // Consume with automatic acknowledgement.
            channel.basicConsume(replyQueue, true, (_, message) -> deliveries.add(message), _ -> {});
        }
        return channel;
    }

    private CommandFailedException failure(String problem) throws IOException {
        List<String> lines = new String(Files.readAllBytes(launch.logFile(sandbox.get())), StandardCharsets.UTF_8)
                .lines()
                .toList();
        String logTail = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()).stream()
                .map(line -> "\n    " + Table.printable(launch.masker().mask(line)))
                .collect(Collectors.joining());
        return CommandFailedException.failed(
                launch.instanceName() + " " + problem + (logTail.isEmpty() ? "" : ". Its last lines:" + logTail));
    }
}
