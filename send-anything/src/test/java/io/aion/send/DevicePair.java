package io.aion.send;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.cache.CacheSettings;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.transfer.Transfers;
import io.aion.testing.FreePorts;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Sets up two devices: edge-1 sends and edge-2 receives. Each has a virtual host with the queues that its service
 * broker would declare.
 */
final class DevicePair implements AutoCloseable {

    static final Clock CLOCK = Clock.systemUTC();
    static final String RECORDER = Names.deviceQueue("edge-2", "recorder", 1);
    static final String URGENT = Names.deviceQueue("edge-2", "recorder", 1, true);
    static final String MISSPELT = Names.deviceQueue("edge-2", "recoder", 1);
    /** The queue on edge-2 that holds kanban for edge-1. */
    static final String BACK = Names.deviceQueue("edge-1", "recorder", 1);

    static final String BY_NAME = Names.deviceQueue("edge-2");

    final TestVirtualHost sender = TestBroker.get().newVirtualHost();
    final TestVirtualHost receiver = TestBroker.get().newVirtualHost();
    final int port = FreePorts.next();
    /** {@code AION_HOME} of the sending device. */
    final Path here = Files.createTempDirectory("edge-1-");
    /** {@code AION_HOME} of the receiving device. */
    final Path there = Files.createTempDirectory("edge-2-");

    private final Connection connection = receiver.connect();
    private final Connection sending = sender.connect();
    private final KanbanSender filling =
            KanbanSender.open(new BrokerAddress(sender.amqp()), SenderSettings.DEFAULT, CLOCK);
    /** The outgoing transfers of edge-1. */
    final Transfers transfers = new Transfers();

    private DeviceSenders senders;

    /** Creates two joined devices, which use TLS. */
    DevicePair() throws IOException {
        this(true);
    }

    /** @param joined if false, the devices do not know each other, and plain text is allowed */
    DevicePair(boolean joined) throws IOException {
        if (joined) {
            DeviceParts.trust(here, "edge-1", there, "edge-2");
            DeviceParts.trust(there, "edge-2", here, "edge-1");
        }
        try (Channel first = sending.createChannel()) {
            dead(first);
            for (String queue : List.of(RECORDER, URGENT, MISSPELT, BY_NAME)) {
                quorum(first, queue);
            }
            recorder(first);
        } catch (TimeoutException e) {
            throw new IOException(e);
        }
        Channel channel = connection.createChannel();
        dead(channel);
        quorum(channel, BACK);
        recorder(channel);
        senders = DeviceParts.senders(sender.amqp(), here, CacheSettings.NONE, transfers);
    }

    private static void recorder(Channel channel) throws IOException {
        // Unlike the real log, this is not a stream, so that tests can count its kanban.
        quorum(channel, Names.LOG_STREAM);
        quorum(channel, Names.beforeQueue("recorder", 1));
        channel.exchangeDeclare(Names.beforeExchange("recorder"), "direct", true);
        channel.queueBind(Names.beforeQueue("recorder", 1), Names.beforeExchange("recorder"), Names.directKey(1));
        channel.exchangeDeclare(Names.afterExchange("sensor"), "topic", true);
        channel.queueBind(Names.LOG_STREAM, Names.afterExchange("sensor"), "#");
        channel.queueBind(Names.beforeQueue("recorder", 1), Names.afterExchange("sensor"), "alert.1");
    }

    /** Recreates the senders of edge-1 with this cache. */
    void use(CacheSettings cache) {
        senders.close();
        senders = DeviceParts.senders(sender.amqp(), here, cache, transfers);
    }

    /** Returns the senders of edge-1. */
    DeviceSenders senders() {
        return senders;
    }

    /** Makes edge-1 send with this limit in bytes per second. */
    void sendAtMost(String rate) {
        DeviceParts.follow(senders, "{addr: 127.0.0.1, aionPort: " + port + ", maxRate: " + rate + "}");
    }

    /** Starts the sender of edge-1 in a separate process, which a test can kill. */
    Process sendInOwnProcess(int to) throws IOException {
        return inOwnProcess(DeviceSenderProcess.class, sender.amqp(), Integer.toString(to), here.toString());
    }

    /** Starts the receiver of edge-2 in a separate process, which a test can kill. */
    Process receiveInOwnProcess() throws IOException {
        return inOwnProcess(DeviceReceiverProcess.class, receiver.amqp(), Integer.toString(port), there.toString());
    }

    static Process inOwnProcess(Class<?> program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    static void dead(Channel channel) throws IOException {
        channel.exchangeDeclare(Names.DEAD, "fanout", true);
        quorum(channel, Names.DEAD);
        channel.queueBind(Names.DEAD, Names.DEAD, "");
    }

    static void quorum(Channel channel, String queue) throws IOException {
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
    }

    /** Starts sending from edge-1 to edge-2. */
    void send() {
        send(port);
    }

    /** Starts sending to another port, such as that of a proxy. */
    void send(int to) {
        DeviceParts.follow(senders, to);
    }

    /**
     * Starts sending over the connections that edge-2 has opened. {@code edge2} is its entry under {@code devices} in
     * edge-1's services.yml.
     */
    void send(ReverseConnections reverseConnections, String edge2) {
        senders.useReverseConnections(reverseConnections);
        DeviceParts.follow(senders, edge2);
    }

    /** Returns the reason why kanban wait at edge-1, or an empty string while they flow. */
    String fault() {
        return Objects.requireNonNullElse(senders.waitReasons().get("edge-2"), "not begun");
    }

    /** Starts the receiver of edge-2 in this process. */
    DeviceReceiver receive() {
        return receive(0);
    }

    /** Starts a receiver that keeps this many bytes free on its disk. */
    DeviceReceiver receive(long keepFree) {
        return DeviceParts.receive(receiver.amqp(), port, "edge-2", there, keepFree);
    }

    /** Puts kanban with numbers and ids {@code k<from>} to {@code k<to - 1>} into a queue of edge-1. */
    void fill(String queue, int from, int to) throws Exception {
        fill(filling, queue, from, to);
    }

    /** Puts numbered kanban into the queue on edge-2 that leads to edge-1. */
    void fillBack(int from, int to) throws Exception {
        try (KanbanSender there =
                KanbanSender.open(new BrokerAddress(receiver.amqp()), SenderSettings.DEFAULT, CLOCK)) {
            fill(there, BACK, from, to);
        }
    }

    private static void fill(KanbanSender filling, String queue, int from, int to) throws Exception {
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
        for (int i = from; i < to; i++) {
            Trail trail = new Trail("k" + i, "flow", List.of("parent"), "sensor", 1, 0, 5, 6, "00-trace");
            Kanban kanban = Kanban.of(Map.of("i", i)).withConnectionKey("alert");
            last = filling.send(PublishTarget.forQueue(queue), kanban, trail);
        }
        last.get();
    }

    /** Puts one kanban into a queue of edge-1. */
    void put(String queue, String id, Kanban kanban) throws Exception {
        putAll(queue, List.of(id), kanban);
    }

    /** Puts the same kanban into a queue of edge-1, once for each ID. */
    void putAll(String queue, List<String> ids, Kanban kanban) throws Exception {
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
        for (String id : ids) {
            Trail trail = new Trail(id, "flow", List.of(), "sensor", 1, 0, 5, 6, "");
            last = filling.send(PublishTarget.forQueue(queue), kanban, trail);
        }
        last.get();
    }

    /** Waits for the next kanban in edge-1's dead-letter queue, and returns its failure details. */
    DeadHeaders.FailureInfo dead() throws Exception {
        soon().until(() -> sender.countMessages(Names.DEAD) > 0);
        try (Channel channel = sending.createChannel()) {
            return DeadHeaders.read(
                    channel.basicGet(Names.DEAD, true).getProps().getHeaders());
        }
    }

    /** Collects the kanban that reach {@code recorder} on edge-2, until the returned reader is closed. */
    KanbanReader record(List<Delivery> arrived) {
        return record(receiver, arrived);
    }

    static KanbanReader record(TestVirtualHost host, List<Delivery> arrived) {
        return KanbanReader.open(
                new BrokerAddress(host.amqp()),
                Names.beforeQueue("recorder", 1),
                ReaderSettings.DEFAULT,
                delivery -> {
                    arrived.add(delivery);
                    delivery.acknowledge();
                },
                CLOCK);
    }

    static List<Delivery> arrivals() {
        return new CopyOnWriteArrayList<>();
    }

    static List<Object> numbers(List<Delivery> deliveries) {
        return deliveries.stream()
                .map(delivery ->
                        Objects.requireNonNull(delivery.kanban().metadata().get("i")))
                .toList();
    }

    static List<Object> numbers(int from, int to) {
        return IntStream.range(from, to).<Object>mapToObj(i -> (long) i).toList();
    }

    static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }

    @Override
    public void close() throws IOException {
        senders.close();
        filling.close();
        // A test may already have closed this connection from the server side.
        sending.abort();
        connection.close();
        sender.close();
        receiver.close();
        FileSystemUtils.deleteRecursively(here);
        FileSystemUtils.deleteRecursively(there);
    }
}
