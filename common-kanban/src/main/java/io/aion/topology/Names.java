package io.aion.topology;

import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the names of all exchanges, queues and routing keys. In user-defined names (service, device, connection key),
 * the characters {@code .}, {@code *}, {@code #} and {@code %} are percent-encoded.
 *
 * <p>A microservice publishes to its exchange {@code after.<service>}. From there, a kanban goes to the log, and
 * through the exchange {@code route.<service>} to each receiver's queue {@code before.<service>.<NNN>}. AION's service
 * broker declares these from services.yml.
 *
 * <p>A batch is one message with many kanban. A batch of machine readings goes to receivers through {@link #BATCH_EXCHANGE}. A
 * batch of log copies has the {@link #batchKey}, and goes only to the log.
 */
public final class Names {

    /** The stream that holds the kanban log: a copy of every kanban that a microservice has sent as an output. */
    public static final String LOG_STREAM = "kanban.log";
    /** The exchange and queue for kanban that match no entry of their sender's {@code nextService}. */
    public static final String UNROUTED = "unrouted";
    /** The dead-letter exchange and queue. */
    public static final String DEAD = "dead";

    /** The queue for other devices' notices about erased personal data. It is also the sender name in those notices. */
    public static final String ERASURES_QUEUE = "aion-erasures";

    public static final String AFTER_PREFIX = "after.";
    public static final String ROUTE_PREFIX = "route.";
    public static final String BEFORE_PREFIX = "before.";
    public static final String DEVICE_PREFIX = "device.";
    public static final String TO_PREFIX = "to.";
    public static final String ACTIVATE_PREFIX = "activate.";

    /** The prefix of the temporary exchanges that exist while a route changes. */
    public static final String SWITCH_PREFIX = "aion.switch.";

    /** The prefix of the exchange through which the service broker can divert a sender's kanban to {@link #HOLD_QUEUE}. */
    public static final String HOLD_PREFIX = "aion.hold.";

    /** The queue in which new kanban wait while a route between two microservices is being changed. */
    public static final String HOLD_QUEUE = BEFORE_PREFIX + "routes";

    /**
     * Marks the {@link #intakeQueue} of an outgoing queue for another device. The mark cannot occur in a name that
     * {@link #escape} has encoded.
     */
    private static final String INTAKE_MARK = "%next";

    private static final String DEFAULT_SUFFIX = ".default";
    /**
     * This prefix and the next two are followed by an instance number, which gives a routing key of three dot-separated
     * words. A kanban's routing key has two or four words, so the keys cannot collide.
     */
    private static final String RECEIPT_PREFIX = "kanban.receipt.";

    private static final String PROGRESS_PREFIX = "kanban.progress.";
    private static final String BATCH_PREFIX = "kanban.batch.";

    /** The binding key for receipts, progress reports and batches of log copies. */
    public static final String NOTICES_BINDING_KEY = "kanban.*.*";

    /** The suffix of a {@link #secondQueue}. */
    public static final String SECOND_SUFFIX = ".next";
    /** The suffix of the temporary queue into which a backlog of batches is unpacked as single kanban. */
    public static final String UNPACKED_SUFFIX = ".unpacked";

    /**
     * The direct exchange for batches of machine readings, with the key {@code <service>.<number>}. Its name starts
     * with {@code route.}, because microservices have permission to publish there. The {@code %%} prevents a collision
     * with an escaped service name.
     */
    public static final String BATCH_EXCHANGE = ROUTE_PREFIX + "%%batches";

    /** The prefix of a {@link #spillQueue}. */
    public static final String SPILL_PREFIX = "spill.";
    /** The suffix of a queue for high-priority kanban. */
    public static final String URGENT_SUFFIX = ".high";

    private Names() {}

    /** Returns the topic exchange to which a microservice publishes its outputs. */
    public static String afterExchange(String service) {
        return AFTER_PREFIX + escape(service);
    }

    /** Returns the topic exchange that routes by connection key and number. */
    public static String routeExchange(String service) {
        return ROUTE_PREFIX + escape(service);
    }

    /** Returns the topic exchange of the {@code default} entry, which applies if no other key matches. */
    public static String defaultRouteExchange(String service) {
        return ROUTE_PREFIX + escape(service) + DEFAULT_SUFFIX;
    }

    /** Returns the direct exchange for sending straight to a microservice, with {@link #directKey}. */
    public static String beforeExchange(String service) {
        return BEFORE_PREFIX + escape(service);
    }

    /** Returns the input queue of an instance. */
    public static String beforeQueue(String service, int instanceNumber) {
        return BEFORE_PREFIX + escape(service) + "." + padNumber(instanceNumber);
    }

    /**
     * Returns an instance's temporary queue, {@code before.<service>.<NNN>.next}. It collects new kanban while the
     * input queue is recreated with another type. The service broker then moves these kanban to the input queue, and
     * deletes the temporary queue.
     */
    public static String secondQueue(String service, int instanceNumber) {
        return beforeQueue(service, instanceNumber) + SECOND_SUFFIX;
    }

    /**
     * Returns a queue's spill: the queue that buffers its kanban on disk, compressed, while its consumer is stalled.
     */
    public static String spillQueue(String queue) {
        return SPILL_PREFIX + queue;
    }

    /** Returns the queue that a {@link #spillQueue} belongs to, or empty if the name is not a spill. */
    public static Optional<String> queueOfSpill(String spill) {
        return spill.startsWith(SPILL_PREFIX) ? Optional.of(spill.substring(SPILL_PREFIX.length())) : Optional.empty();
    }

    /**
     * Returns the queue that takes new kanban while the given queue has a {@link #spillQueue}:
     * {@code before.a.001.next} for {@code before.a.001}, and {@code device.d%next.a.001} for {@code device.d.a.001}.
     *
     * <p>These names make a downgrade safe. A release of AION that predates spills never reads an intake queue, so the
     * queue would fill up and block its senders. With these names, that release treats the intake queue as a
     * {@link #secondQueue} or as the queue of a removed device, and unbinds it.
     */
    public static String intakeQueue(String queue) {
        int deviceNameEnd = (queue + ".").indexOf('.', DEVICE_PREFIX.length());
        return queue.startsWith(DEVICE_PREFIX)
                ? queue.substring(0, deviceNameEnd) + INTAKE_MARK + queue.substring(deviceNameEnd)
                : queue + SECOND_SUFFIX;
    }

    /** Returns whether this is the {@link #intakeQueue} of a queue for another device. */
    public static boolean isDeviceIntake(String queue) {
        return queue.startsWith(DEVICE_PREFIX) && queue.contains(INTAKE_MARK);
    }

    /** Returns the outgoing queue for an instance on another device. */
    public static String deviceQueue(String device, String service, int instanceNumber) {
        return DEVICE_PREFIX + escape(device) + "." + escape(service) + "." + padNumber(instanceNumber);
    }

    /**
     * Returns the outgoing queue for a priority. Urgent kanban have their own queue, because RabbitMQ 3.10's quorum
     * queues lack priorities.
     */
    public static String deviceQueue(String device, String service, int instanceNumber, boolean urgent) {
        return deviceQueue(device, service, instanceNumber) + (urgent ? URGENT_SUFFIX : "");
    }

    /** Returns the outgoing queue for kanban that address a device with {@code nextDeviceName}. */
    public static String deviceQueue(String device) {
        return DEVICE_PREFIX + escape(device);
    }

    /** Returns the target device of an outgoing queue, or an empty string for any other queue. */
    public static String deviceOf(String queue) {
        return queue.startsWith(DEVICE_PREFIX)
                ? unescape(queue.substring(DEVICE_PREFIX.length()).split("\\.", 2)[0])
                : "";
    }

    /**
     * Returns the queue {@code to.<service>.<NNN>}. An instance that can publish only by queue name sends its outputs
     * there, and RabbitMQ forwards them to the exchange {@code after.<service>}.
     */
    public static String toQueue(String service, int instanceNumber) {
        return TO_PREFIX + escape(service) + "." + padNumber(instanceNumber);
    }

    /** Returns the one-message queue that tells the service broker to start a microservice on demand. */
    public static String activationQueue(String service) {
        return ACTIVATE_PREFIX + escape(service);
    }

    /** Returns the routing key of an output: {@code <connectionKey>.<number>}. */
    public static String afterKey(String connectionKey, int instanceNumber) {
        return escape(connectionKey) + "." + instanceNumber;
    }

    /**
     * Returns the routing key of an output for another device: {@code <connectionKey>.<number>.device.<device>}. Its
     * four words match no {@code nextService} binding.
     */
    public static String afterKey(String connectionKey, int instanceNumber, String device) {
        return afterKey(connectionKey, instanceNumber) + "." + deviceQueue(device);
    }

    /** Returns the binding key that matches every {@link #afterKey(String, int, String)} for a device. */
    public static String deviceBindingKey(String device) {
        return "*.*." + deviceQueue(device);
    }

    /**
     * Returns the routing key on {@link #afterExchange(String)} of a receipt, which reports kanban that were handled without
     * output. It is routed only to the log.
     */
    public static String receiptKey(int instanceNumber) {
        return RECEIPT_PREFIX + instanceNumber;
    }

    /** Returns the routing key of a progress report on {@link #afterExchange(String)}. It is routed only to the log. */
    public static String progressKey(int instanceNumber) {
        return PROGRESS_PREFIX + instanceNumber;
    }

    /** Returns the routing key of a batch of log copies on {@link #afterExchange(String)}. It is routed only to the log. */
    public static String batchKey(int instanceNumber) {
        return BATCH_PREFIX + instanceNumber;
    }

    /** Returns whether the routing key belongs to a batch of log copies. */
    public static boolean isBatchKey(String routingKey) {
        return routingKey.startsWith(BATCH_PREFIX);
    }

    /** Returns whether the routing key belongs to a progress report. */
    public static boolean isProgressKey(String routingKey) {
        return routingKey.startsWith(PROGRESS_PREFIX);
    }

    /** Returns whether the routing key belongs to a receipt. */
    public static boolean isReceiptKey(String routingKey) {
        return routingKey.startsWith(RECEIPT_PREFIX);
    }

    /** Returns an instance's routing key on {@link #beforeExchange(String)}. */
    public static String directKey(int instanceNumber) {
        return Integer.toString(instanceNumber);
    }

    /** Pads an instance number to at least three digits. */
    public static String padNumber(int instanceNumber) {
        // String.format is too slow, because log readers call this for each kanban.
        String digits = Integer.toString(instanceNumber);
        return digits.length() < 3 ? "0".repeat(3 - digits.length()) + digits : digits;
    }

    /** Returns an instance's name, {@code <service>-<NNN>}, as used for pods, hosts and log files. */
    public static String instanceName(String service, int instanceNumber) {
        return service + "-" + padNumber(instanceNumber);
    }

    /**
     * An instance of a microservice.
     *
     * @param service the microservice's name; empty if unknown
     * @param number the instance number, from 1; 0 if unknown
     */
    public record Instance(String service, int number) {
        // These methods are handwritten, because a record's generated ones are slow in a JVM that uses only the C1
        // compiler. AION's live status calls them a dozen times per kanban.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Instance that && number == that.number && service.equals(that.service);
        }

        @Override
        public int hashCode() {
            return 31 * service.hashCode() + number;
        }
    }

    /** Returns the instance that owns an input queue. For any other queue, the name is empty and the number is 0. */
    public static Instance instanceOf(String queue) {
        int dot = queue.lastIndexOf('.');
        if (!queue.startsWith(BEFORE_PREFIX) || dot <= BEFORE_PREFIX.length()) {
            return new Instance("", 0);
        }
        String digits = queue.substring(dot + 1);
        // At most nine digits always fit an int.
        boolean isNumeric = digits.length() <= 9 && digits.chars().allMatch(c -> c >= '0' && c <= '9');
        if (digits.isEmpty() || !isNumeric) {
            return new Instance("", 0);
        }
        return new Instance(unescape(queue.substring(BEFORE_PREFIX.length(), dot)), Integer.parseInt(digits));
    }

    /** Percent-encodes the characters that are special in routing keys. */
    public static String escape(String name) {
        return name.replace("%", "%25").replace(".", "%2E").replace("*", "%2A").replace("#", "%23");
    }

    /** Reverses {@link #escape}. Leaves an incomplete escape unchanged. */
    public static String unescape(String escaped) {
        int percent = escaped.indexOf('%');
        if (percent < 0) {
            return escaped;
        }
        StringBuilder out = new StringBuilder(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            char c = escaped.charAt(i);
            boolean isEscape = c == '%'
                    && i + 2 < escaped.length()
                    && HexFormat.isHexDigit(escaped.charAt(i + 1))
                    && HexFormat.isHexDigit(escaped.charAt(i + 2));
            if (isEscape) {
                out.append((char) Integer.parseInt(escaped, i + 1, i + 3, 16));
                i += 2;
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }
}
