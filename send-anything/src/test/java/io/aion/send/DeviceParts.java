package io.aion.send;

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
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Creates the parts of a test device: its senders, its receiver and its list of trusted devices. */
final class DeviceParts {

    /** The idle timeout of connections. It is short, because some tests wait for it to expire. */
    static final Duration SILENCE = Duration.ofSeconds(6);

    private static final Clock CLOCK = Clock.systemUTC();

    private static final String RECEIVING = """
            deviceName: edge-2
            microservices:
              sensor: {nextService: {alert: [{name: recorder}]}}
              recorder: {}
            """;

    private DeviceParts() {}

    /** Makes a device trust another one, and lets the other device send to all microservices. */
    static void trust(Path home, String name, Path other, String otherName) throws IOException {
        try (TrustedSockets sockets = sockets(home, name)) {
            String key = DeviceKey.loadOrCreate(other.resolve("devices")).encodedPublicKey();
            sockets.devices().trust(otherName, key, name, Set.of(Permits.ALL));
        }
    }

    static TrustedSockets sockets(Path home, String name) {
        Path folder = home.resolve("devices");
        return new TrustedSockets(
                folder, () -> name, !Files.exists(folder.resolve("trusted")), Duration.ofDays(30), CLOCK);
    }

    static DeviceSenders senders(String amqp, Path home, CacheSettings cache) {
        return senders(amqp, home, cache, new Transfers());
    }

    static DeviceSenders senders(String amqp, Path home, CacheSettings cache, Transfers transfers) {
        return senders("edge-1", amqp, home, cache, transfers);
    }

    static DeviceSenders senders(String name, String amqp, Path home, CacheSettings cache, Transfers transfers) {
        return new DeviceSenders(
                new BrokerAddress(amqp),
                sockets(home, name),
                new DeviceSenderSettings(false, 64, 4 << 20, Duration.ofSeconds(5), SILENCE, Duration.ofMillis(200)),
                home,
                cache,
                CLOCK,
                transfers,
                device -> () -> {});
    }

    static ServicesFile file(String yaml) {
        return ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    /** Starts the senders of edge-1, which run until they are closed. */
    static DeviceSenders sending(String amqp, Path home, int to) {
        DeviceSenders senders = senders(amqp, home, CacheSettings.NONE);
        follow(senders, to);
        return senders;
    }

    static void follow(DeviceSenders senders, int to) {
        follow(senders, "{addr: 127.0.0.1, aionPort: " + to + "}");
    }

    static void follow(DeviceSenders senders, String edge2) {
        senders.update(file("""
                        deviceName: edge-1
                        devices: {edge-2: %s}
                        microservices:
                          sensor:
                            nextService:
                              default: [{name: recorder, device: edge-2}]
                              alert: [{name: recorder, device: edge-2, priority: high}]
                              wrong: [{name: recoder, device: edge-2}]
                        """.formatted(edge2)), "edge-1");
    }

    static DeviceReceiver receive(String amqp, int port, String name, Path home, long keepFree) {
        DeviceReceiver receiver = receiver(amqp, port, new LocalDevice(name, file(RECEIVING)), home, keepFree);
        receiver.start();
        return receiver;
    }

    /** Creates a receiver that does not listen yet. */
    static DeviceReceiver receiver(String amqp, int port, LocalDevice here, Path home, long keepFree) {
        return new DeviceReceiver(
                new BrokerAddress(amqp),
                sockets(home, here.name()),
                new DeviceReceiverSettings(
                        "127.0.0.1",
                        port,
                        false,
                        8,
                        8,
                        32 << 20,
                        Duration.ofSeconds(3),
                        SILENCE,
                        1_000,
                        Duration.ofMillis(200),
                        keepFree),
                home.resolve("Data"),
                () -> Optional.of(here),
                CLOCK,
                new Transfers(),
                () -> {});
    }
}
