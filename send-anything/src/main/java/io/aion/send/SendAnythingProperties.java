package io.aion.send;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of send-anything, the service that exchanges kanban (messages) and files with other devices:
 * {@code aion.send-anything.*}.
 *
 * @param plainText whether to exchange unencrypted kanban with devices that have not joined this one. Use it only if
 *     you trust every machine on the network: anyone who reaches the port can send kanban. The original AION can
 *     connect from this host without this setting
 * @param window maximum number of kanban per queue that are sent but not yet acknowledged. The default allows more than
 *     1,000 kanban a second at a round trip of 50 ms
 * @param windowBytes maximum total size of the unacknowledged kanban per queue; a larger kanban is sent alone. The
 *     default of 4 MB takes about 2 s on a 20 Mbit/s link
 * @param connectWithin connection timeout. The default of 5 s suffices even over satellite, where a round trip takes
 *     less than 1 s
 * @param silence idle timeout, after which a silent connection counts as lost. Each side sends three heartbeats within
 *     this time
 * @param longestPause maximum backoff between two attempts to connect or to listen
 * @param fileEvery how often send-anything checks services.yml for a change. A check is cheap, because it only reads
 *     the modification time
 * @param brokerUrl HTTP address of this device's service-broker. Masters and workers need it; otherwise it may be empty
 * @param apiUrl HTTP address of this device's complete API, which avis-backend serves. A worker uses it for its health
 *     checks and for calls from its master
 * @param proxy HTTP proxy through which this device joins other devices and reaches its master, such as
 *     {@code http://proxy.example:3128}
 * @param invitation the invitation code from {@code aionctl device invite --devices}, meant for a disk image that many
 *     devices share. A device without a master uses the code to request admission as a worker
 * @param device the port for other devices
 * @param original the port for devices that run the original AION (aion-core)
 */
@ConfigurationProperties("aion.send-anything")
public record SendAnythingProperties(
        @DefaultValue("false") boolean plainText,
        @DefaultValue("64") int window,
        @DefaultValue("4MB") DataSize windowBytes,
        @DefaultValue("5s") Duration connectWithin,
        @DefaultValue("30s") Duration silence,
        @DefaultValue("5s") Duration longestPause,
        @DefaultValue("1s") Duration fileEvery,
        @DefaultValue("http://127.0.0.1:11080") String brokerUrl,
        @DefaultValue("http://127.0.0.1:11085") String apiUrl,
        @DefaultValue("") String proxy,
        @DefaultValue("") String invitation,
        @DefaultValue Device device,
        @DefaultValue Original original) {

    private static final int MAX_WINDOW = 2_000;
    /** The lowest allowed value of {@code silence}, the idle timeout of a connection. */
    private static final Duration MIN_SILENCE = Duration.ofMillis(300);

    public SendAnythingProperties {
        Assert.isTrue(
                window >= 1 && window <= MAX_WINDOW,
                "aion.send-anything.window must be 1 to " + MAX_WINDOW + ", not " + window
                        + ": RabbitMQ limits the number of unacknowledged messages per consumer");
        Assert.isTrue(
                brokerUrl.matches("|https?://[^\\s/]+/*"),
                "aion.send-anything.broker-url must be like http://127.0.0.1:11080");
        Assert.isTrue(
                apiUrl.matches("https?://[^\\s/]+/*"),
                "aion.send-anything.api-url must be like http://127.0.0.1:11085");
        requirePositive("window-bytes", windowBytes.toBytes());
        requirePositive("connect-within", connectWithin.toMillis());
        requirePositive("longest-pause", longestPause.toMillis());
        requirePositive("file-every", fileEvery.toMillis());
        Assert.isTrue(
                silence.compareTo(MIN_SILENCE) >= 0, "aion.send-anything.silence must be " + MIN_SILENCE + " or more");
    }

    /**
     * The port that receives kanban from other devices.
     *
     * @param address address to listen on for other devices. The default is all interfaces, and the port opens once a
     *     device is invited or has joined. With {@code aion.send-anything.plain-text} the default is loopback, because
     *     senders are not authenticated
     * @param port port for other devices, which they set as {@code aionPort} in their services.yml; 0 chooses a free
     *     port
     * @param maxConnections maximum number of connections. A sending device uses one for kanban and up to two for
     *     files. The default is meant for a master with 100 workers
     * @param maxQueues maximum number of remote queues from which this device receives at once. Each gets its own
     *     RabbitMQ channel, so that a full queue blocks only its own senders
     * @param buffer maximum total size of the received kanban that RabbitMQ has not confirmed. The default is three
     *     times a sender's {@code window-bytes}. To leave room for others, one device normally takes at most half of
     *     the available space
     * @param greetWithin handshake timeout, within which a new connection must identify itself
     * @param remembered number of recent kanban IDs that are kept per queue to detect duplicates. The default is about
     *     fifteen times a sender's {@code window}
     * @param keepFree disk space that incoming files must leave free; otherwise they wait. The default is 2 GB, because
     *     RabbitMQ accepts no kanban while less than 1 GB is free
     */
    public record Device(
            @DefaultValue("") String address,
            @DefaultValue("11012") int port,
            @DefaultValue("256") int maxConnections,
            @DefaultValue("512") int maxQueues,
            @DefaultValue("12MB") DataSize buffer,
            @DefaultValue("10s") Duration greetWithin,
            @DefaultValue("1000") int remembered,
            @DefaultValue("2GB") DataSize keepFree) {

        /** The buffer must hold the largest kanban. */
        private static final DataSize MIN_BUFFER = DataSize.ofMegabytes(10);

        public Device {
            requirePositive("device.max-connections", maxConnections);
            requirePositive("device.max-queues", maxQueues);
            requirePositive("device.greet-within", greetWithin.toMillis());
            requirePositive("device.remembered", remembered);
            Assert.isTrue(!keepFree.isNegative(), "aion.send-anything.device.keep-free must be 0 or more");
            Assert.isTrue(
                    buffer.compareTo(MIN_BUFFER) >= 0,
                    "aion.send-anything.device.buffer must be 10MB or more, because the"
                            + " largest kanban must fit in the buffer");
        }
    }

    /**
     * The port that receives kanban from devices with the original AION.
     *
     * @param address address to listen on for devices with the original AION. The default is loopback, because senders
     *     are not authenticated. Other addresses need {@code aion.send-anything.plain-text}
     * @param port port for devices that run the original AION, which also uses 11011; 0 chooses a free port
     */
    public record Original(
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("11011") int port) {}

    /**
     * Returns the listen address of the port for other devices. If none is configured, it is loopback when plain text
     * is allowed, and otherwise all interfaces.
     */
    String listenAddress() {
        return !device.address().isEmpty() ? device.address() : plainText ? "127.0.0.1" : "0.0.0.0";
    }

    private static void requirePositive(String name, long value) {
        Assert.isTrue(
                value > 0 && value <= Integer.MAX_VALUE,
                "aion.send-anything." + name + " must be more than 0, and at most " + Integer.MAX_VALUE
                        + " (sizes are counted in bytes, durations in ms)");
    }
}
