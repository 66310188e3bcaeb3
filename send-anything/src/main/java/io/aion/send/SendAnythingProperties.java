package io.aion.send;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of send-anything, {@code aion.send-anything.*}.
 *
 * @param plainText whether kanban may go unencrypted to devices that have not joined this one, and come from them. Only for
 *     networks in which you trust every machine: whoever reaches the port can send kanban. Devices with the original AION
 *     need it only on other hosts
 * @param window most kanban of a queue that are sent and not answered. 64, as for a microservice: at a round trip of
 *     50 ms more than 1,000 kanban a second
 * @param windowBytes most bytes of kanban of a queue that are sent and not answered; a larger kanban goes alone.
 *     4 MB: 2 s of a line with 20 Mbit/s
 * @param connectWithin longest wait for a connection. 5 s: a round trip over satellite takes less than 1 s
 * @param silence how long a connection may be silent before it counts as lost. 30 s: each side gives a sign of
 *     life every 10 s, so two of them may be lost
 * @param longestPause longest pause between two attempts to connect or to listen. 5 s, as for RabbitMQ
 * @param fileEvery how often send-anything checks services.yml for a change. 1 s: it only reads the time of the last
 *     change
 * @param brokerUrl HTTP address of this device's service-broker. Masters and workers need it; empty for neither
 * @param apiUrl HTTP address at which all calls of this device are answered: that of avis-backend. A worker asks there for its
 *     health and for its master
 * @param proxy HTTP proxy through which this device joins others and reaches its master, such as {@code http://proxy.example:3128}
 * @param invitation for a disk image: the code of {@code aionctl device invite --devices}. A device without a master asks with it
 *     to become a worker
 * @param device the port for other devices
 * @param original the port for devices that run the original AION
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
    /** Of a connection: each side says three times within the silence that it is there. */
    private static final Duration SHORTEST_SILENCE = Duration.ofMillis(300);

    public SendAnythingProperties {
        if (window < 1 || window > MAX_WINDOW) {
            throw new IllegalArgumentException("aion.send-anything.window must be 1 to " + MAX_WINDOW + ", not "
                    + window + ": RabbitMQ hands no more to one receiver");
        }
        if (!brokerUrl.matches("|https?://[^\\s/]+/*")) {
            throw new IllegalArgumentException("aion.send-anything.broker-url must be like http://127.0.0.1:11080");
        }
        if (!apiUrl.matches("https?://[^\\s/]+/*")) {
            throw new IllegalArgumentException("aion.send-anything.api-url must be like http://127.0.0.1:11085");
        }
        positive("window-bytes", windowBytes.toBytes());
        positive("connect-within", connectWithin.toMillis());
        positive("longest-pause", longestPause.toMillis());
        positive("file-every", fileEvery.toMillis());
        if (silence.compareTo(SHORTEST_SILENCE) < 0) {
            throw new IllegalArgumentException("aion.send-anything.silence must be " + SHORTEST_SILENCE + " or more");
        }
    }

    /**
     * The port on which kanban of other devices come.
     *
     * @param address address of the port for other devices. Without one, all of this machine as soon as a device
     *     joins; with {@code aion.send-anything.plain-text} loopback, because then nobody is asked who they are
     * @param port port for other devices, which find it by {@code aionPort} in their services.yml; 0 chooses a
     *     free one
     * @param maxConnections most connections at once. 256: a sending device has one for kanban and up to two for
     *     files, and a master may have 100 workers
     * @param maxQueues most queues of all sending devices whose kanban are taken at the same time; each has a channel
     *     of its own on RabbitMQ, so that a full queue holds up only its own senders
     * @param buffer most bytes of kanban that RabbitMQ has not confirmed. 12 MB: three full windows. One device gets
     *     at most as much as is still free, so that a full queue does not hold up other devices
     * @param greetWithin how long a connection may take to say who it is. 10 s: a device sends that at once
     * @param remembered ids of kanban to remember for each queue, to recognise repeated ones. 1,000: fifteen windows
     * @param keepFree how much of the disk files of other devices leave free; they wait until there is more. 2 GB: RabbitMQ
     *     takes no kanban while less than 1 GB is free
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

        /** The largest kanban has to fit in. */
        private static final DataSize SMALLEST_BUFFER = DataSize.ofMegabytes(10);

        public Device {
            positive("device.max-connections", maxConnections);
            positive("device.max-queues", maxQueues);
            positive("device.greet-within", greetWithin.toMillis());
            positive("device.remembered", remembered);
            if (keepFree.isNegative()) {
                throw new IllegalArgumentException("aion.send-anything.device.keep-free must be 0 or more");
            }
            if (buffer.compareTo(SMALLEST_BUFFER) < 0) {
                throw new IllegalArgumentException("aion.send-anything.device.buffer must be 10MB or more, because the"
                        + " largest kanban has to fit in");
            }
        }
    }

    /**
     * The port on which kanban of devices with the original AION come.
     *
     * @param address address of the port for devices with the original AION. Loopback, because nobody is asked
     *     who they are; others need {@code aion.send-anything.plain-text}
     * @param port port for devices with the original AION. 11011, as theirs; 0 chooses a free one
     */
    public record Original(
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("11011") int port) {}

    /** Where the port for other devices is open. */
    String address() {
        return !device.address().isEmpty() ? device.address() : plainText ? "127.0.0.1" : "0.0.0.0";
    }

    private static void positive(String name, long value) {
        if (value <= 0 || value > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("aion.send-anything." + name + " must be more than 0, and at most "
                    + Integer.MAX_VALUE + " bytes or ms");
        }
    }
}
