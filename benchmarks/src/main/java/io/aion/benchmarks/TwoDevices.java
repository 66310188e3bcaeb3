package io.aion.benchmarks;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.cache.CacheSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.DeviceReceiverSettings;
import io.aion.send.incoming.LocalDevice;
import io.aion.send.outgoing.DeviceSenderSettings;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.plan.Permits;
import io.aion.send.transfer.Transfers;
import io.aion.send.trust.DeviceKey;
import io.aion.send.trust.TrustedSockets;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.topology.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * Runs send-anything, the service that transfers kanban and files between devices, for a benchmark. The device edge-1
 * sends to the microservice {@code recorder} on edge-2. benchmarks/two-devices.sh starts the processes.
 */
final class TwoDevices {

    private static final Clock CLOCK = Clock.systemUTC();
    /** The queue on edge-1 that holds kanban for the recorder on edge-2. */
    static final String RECORDER_QUEUE = Names.deviceQueue("edge-2", "recorder", 1);

    private TwoDevices() {}

    /** Returns the sockets of a device, which trust the other device. The two home folders must be siblings. */
    private static TrustedSockets openSockets(Path home, String name, String otherName) throws IOException {
        TrustedSockets sockets =
                new TrustedSockets(home.resolve("devices"), () -> name, false, Duration.ofDays(30), CLOCK);
        String otherKeyId = DeviceKey.loadOrCreate(
                        home.resolveSibling(otherName).resolve("devices"))
                .encodedPublicKey();
        sockets.devices().trust(otherName, otherKeyId, name, Set.of(Permits.ALL));
        return sockets;
    }

    /** Runs the sender on edge-1 until it is interrupted or killed. */
    static void runSender(BrokerAddress broker, Path home, String address, int port)
            throws IOException, InterruptedException {
        // Encrypted, with up to 64 kanban or 4 MiB unanswered. The durations are the connect timeout, the idle timeout
        // and the longest retry delay.
        DeviceSenderSettings settings = new DeviceSenderSettings(
                false, 64, 4 << 20, Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofMillis(200));
        try (TrustedSockets sockets = openSockets(home, "edge-1", "edge-2");
                DeviceSenders senders = new DeviceSenders(
                        broker, sockets, settings, home, CacheSettings.NONE, CLOCK, new Transfers(), _ -> () -> {})) {
            senders.update(parseServices("""
                    devices: {edge-2: {addr: %s, aionPort: %d}}
                    microservices: {sensor: {nextService: {default: [{name: recorder, device: edge-2}]}}}
                    """.formatted(address, port)), "edge-1");
            new CountDownLatch(1).await();
        }
    }

    /** Runs the receiver on edge-2 until it is interrupted or killed. */
    static void runReceiver(BrokerAddress broker, Path home, String address, int port)
            throws IOException, InterruptedException {
        // The arguments after the port, in order: plaintext is not allowed; at most 64 connections, 512 queues and 32
        // MiB of unconfirmed data; the greeting timeout; the idle timeout; the number of IDs kept to detect duplicates;
        // the longest retry delay; the disk space to keep free.
        DeviceReceiverSettings settings = new DeviceReceiverSettings(
                address,
                port,
                false,
                64,
                512,
                32 << 20,
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                1_000,
                Duration.ofMillis(200),
                0);
        LocalDevice local = new LocalDevice("edge-2", parseServices("microservices: {recorder: {}}"));
        try (TrustedSockets sockets = openSockets(home, "edge-2", "edge-1");
                DeviceReceiver receiver = new DeviceReceiver(
                        broker,
                        sockets,
                        settings,
                        home.resolve("Data"),
                        () -> Optional.of(local),
                        CLOCK,
                        new Transfers(),
                        () -> {})) {
            receiver.start();
            new CountDownLatch(1).await();
        }
    }

    /**
     * Runs both devices and the microservices of {@link DeviceKanban} in this process, on one virtual host, until
     * standard input ends.
     */
    static void runBoth(BrokerAddress broker, URI management, Path homesParent, int port) throws Exception {
        Path senderHome = homesParent.resolve("edge-1");
        Path receiverHome = homesParent.resolve("edge-2");
        // Create both keys now, or the two devices would race to create them.
        openSockets(senderHome, "edge-1", "edge-2").close();
        String services = """
                devices: {edge-2: {addr: 127.0.0.1}}
                microservices:
                  sensor: {startup: yes, always: yes, nextService: {default: [{name: recorder, device: edge-2}]}}
                  recorder: {startup: yes, always: yes}
                """;
        try (BenchmarkVirtualHost host = BenchmarkVirtualHost.create(management, broker, "two-devices", services)) {
            List<Thread> threads = List.of(
                    startThread(() -> runReceiver(host.broker(), receiverHome, "127.0.0.1", port)),
                    startThread(() -> runSender(host.broker(), senderHome, "127.0.0.1", port)),
                    startThread(() -> DeviceKanban.printArrivals(host.broker())));
            DeviceKanban.sendFiles(host.broker());
            for (Thread thread : threads) {
                thread.interrupt();
                thread.join();
            }
        }
    }

    private interface InterruptibleTask {
        void run() throws IOException, InterruptedException;
    }

    private static Thread startThread(InterruptibleTask task) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                task.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static ServicesFile parseServices(String yaml) {
        return ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    /** Declares the queues that either device needs. */
    static void declareQueues(ConnectionFactory factory) throws Exception {
        try (Connection connection = factory.newConnection();
                Channel channel = connection.createChannel()) {
            for (String queue : List.of(
                    RECORDER_QUEUE, Names.deviceQueue("edge-2"), Names.beforeQueue("recorder", 1), Names.LOG_STREAM)) {
                channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            }
            channel.exchangeDeclare(Names.beforeExchange("recorder"), "direct", true);
            channel.queueBind(Names.beforeQueue("recorder", 1), Names.beforeExchange("recorder"), Names.directKey(1));
        }
    }
}
