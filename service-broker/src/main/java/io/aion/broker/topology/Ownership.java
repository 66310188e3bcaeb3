package io.aion.broker.topology;

import io.aion.topology.Names;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which objects in the virtual host belong to AION, and parses their names. An exchange or queue belongs to
 * AION if both its name and its kind match one of AION's patterns. A binding belongs to AION if both its ends do. For
 * policies, see {@link #owns(Policy)}.
 *
 * <p>AION never changes or deletes foreign objects. It also keeps its own objects while they are bound to foreign ones.
 */
public final class Ownership {

    private static final String NAME_GROUP = "([^.]+)";
    private static final String NUMBER_GROUP = "\\.(\\d{3,9})";
    /**
     * Matches an instance's input queue ({@code before.camera.001}) or the bridge queue that forwards its output
     * ({@code to.camera.001}).
     */
    private static final Pattern INSTANCE_QUEUE =
            pattern(anyOf(Names.BEFORE_PREFIX, Names.TO_PREFIX) + NAME_GROUP + NUMBER_GROUP);
    /**
     * Matches a second queue. It stands in for an input queue while the input queue's type changes or its batches are
     * unpacked.
     */
    private static final Pattern SECOND_QUEUE = pattern(
            anyOf(Names.BEFORE_PREFIX) + NAME_GROUP + NUMBER_GROUP + anyOf(Names.SECOND_SUFFIX, Names.UNPACKED_SUFFIX));
    /** Matches a queue for an instance on another device. The groups are device, service and instance number. */
    private static final Pattern DEVICE_QUEUE = pattern(anyOf(Names.DEVICE_PREFIX) + NAME_GROUP + "\\." + NAME_GROUP
            + NUMBER_GROUP + "(?:" + Pattern.quote(Names.URGENT_SUFFIX) + ")?");

    /** Matches the queue for kanban that name their target device themselves. */
    private static final Pattern NAMED_DEVICE_QUEUE = pattern(anyOf(Names.DEVICE_PREFIX) + NAME_GROUP);
    /** Matches the queue that signals new kanban for a service that may have to start. */
    private static final Pattern HINT_QUEUE = pattern(anyOf(Names.ACTIVATE_PREFIX) + NAME_GROUP);

    /** Matches the topic exchanges through which a service's outputs are published and routed. */
    private static final Pattern TOPIC_EXCHANGE =
            pattern(anyOf(Names.AFTER_PREFIX, Names.ROUTE_PREFIX) + NAME_GROUP + "(\\.default)?");
    /** Matches the direct exchange for sending straight to a service. */
    private static final Pattern DIRECT_EXCHANGE = pattern(anyOf(Names.BEFORE_PREFIX) + NAME_GROUP);
    /** Matches a binding key whose second word is an instance number, such as {@code ok.2}. */
    private static final Pattern NUMBERED_KEY = pattern("[^.]+\\.(\\d{1,9})(?:\\..+)?");

    private Ownership() {}

    /** One instance of a service, which has its own queue and routes. */
    record InstanceRef(String service, int number) {}

    /** Returns whether the queue belongs to AION. */
    public static boolean owns(Queue queue) {
        String name = queue.name();
        return switch (queue.kind()) {
            case LOG -> name.equals(Names.LOG_STREAM);
            case HINT -> HINT_QUEUE.matcher(name).matches();
            case ORDERED, SHARED ->
                name.equals(Names.DEAD)
                        || name.equals(Names.UNROUTED)
                        || INSTANCE_QUEUE.matcher(name).matches()
                        || SECOND_QUEUE.matcher(name).matches()
                        || DEVICE_QUEUE.matcher(name).matches()
                        || isNamedDeviceQueue(name);
            case FAST_ORDERED, FAST_SHARED -> isInputQueue(name);
            case OTHER -> false;
        };
    }

    /** Returns whether the exchange belongs to AION. */
    public static boolean owns(Exchange exchange) {
        return switch (exchange.type()) {
            case Exchange.FANOUT ->
                exchange.name().equals(Names.DEAD)
                        || exchange.name().equals(Names.UNROUTED)
                        || RouteSwitch.EXCHANGES.contains(exchange);
            case Exchange.TOPIC ->
                exchange.equals(DirectExchanges.FILTER)
                        || publisherOf(exchange.name())
                                .filter(service -> List.of(
                                                Names.afterExchange(service),
                                                Names.routeExchange(service),
                                                Names.defaultRouteExchange(service))
                                        .contains(exchange.name()))
                                .isPresent();
            case Exchange.DIRECT -> DIRECT_EXCHANGE.matcher(exchange.name()).matches();
            default -> false;
        };
    }

    /**
     * Returns whether the policy belongs to AION's topology. The policies for queues that users name in a
     * microservice's {@code env} are managed separately.
     */
    public static boolean owns(Policy policy) {
        return policy.name().startsWith(Policy.PREFIX)
                && !policy.name().equals(Policy.NAMED)
                && !policy.name().startsWith(Policy.NAMED + ".");
    }

    /** Returns whether the queue name is reserved for AION in its own virtual host. */
    public static boolean isReserved(String queue) {
        return List.of(Names.LOG_STREAM, Names.DEAD, Names.UNROUTED, Names.HOLD_QUEUE)
                        .contains(queue)
                || List.of(INSTANCE_QUEUE, SECOND_QUEUE, DEVICE_QUEUE, NAMED_DEVICE_QUEUE, HINT_QUEUE).stream()
                        .anyMatch(pattern -> pattern.matcher(queue).matches());
    }

    /** Returns the instance to which an input queue, a second queue or a {@code to.} bridge belongs. */
    static Optional<InstanceRef> instanceRefOf(String queue) {
        Matcher secondQueueMatcher = SECOND_QUEUE.matcher(queue);
        Matcher matcher = secondQueueMatcher.matches() ? secondQueueMatcher : INSTANCE_QUEUE.matcher(queue);
        return matcher.matches()
                ? Optional.of(new InstanceRef(Names.unescape(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    /**
     * Returns whether this is the input queue or the second queue of an instance. The intake queue of a spill (a disk
     * buffer) counts too, because it is named like a second queue.
     */
    static boolean isInputQueue(String queue) {
        return queue.startsWith(Names.BEFORE_PREFIX) && instanceRefOf(queue).isPresent();
    }

    /**
     * Returns whether the queue is read by an instance, or by the service send-anything, which forwards to other
     * devices. Second queues and intake queues have no such reader.
     */
    public static boolean hasReader(String queue) {
        return Names.instanceOf(queue).number() > 0
                ? isInputQueue(queue)
                : (DEVICE_QUEUE.matcher(queue).matches() || isNamedDeviceQueue(queue)) && !Names.isDeviceIntake(queue);
    }

    /** Returns whether the queue holds kanban that name their target device themselves. */
    public static boolean isNamedDeviceQueue(String queue) {
        return NAMED_DEVICE_QUEUE.matcher(queue).matches();
    }

    /** Returns the service for which kanban wait in this queue, whether it runs on this device or another one. */
    public static Optional<String> serviceOf(String queue) {
        Matcher deviceMatcher = DEVICE_QUEUE.matcher(queue);
        return deviceMatcher.matches()
                ? Optional.of(Names.unescape(deviceMatcher.group(2)))
                : instanceRefOf(queue).filter(instance -> isInputQueue(queue)).map(InstanceRef::service);
    }

    /** Returns the instance number in a queue's name, or 0 if it has none. */
    public static int instanceNumberOf(String queue) {
        Matcher deviceMatcher = DEVICE_QUEUE.matcher(queue);
        return deviceMatcher.matches()
                ? Integer.parseInt(deviceMatcher.group(3))
                : instanceRefOf(queue).map(InstanceRef::number).orElse(0);
    }

    /**
     * Returns the path that an exchange belongs to. The bindings of a path change together. All exchanges through which
     * a service publishes form one path, and each direct exchange is a path of its own.
     */
    static String pathOf(String exchange) {
        return publisherOf(exchange).map(Names::afterExchange).orElse(exchange);
    }

    /** Returns the service that publishes through this exchange. */
    static Optional<String> publisherOf(String exchange) {
        Matcher matcher = TOPIC_EXCHANGE.matcher(exchange);
        return matcher.matches() ? Optional.of(Names.unescape(matcher.group(1))) : Optional.empty();
    }

    /** Returns the instance number in the second word of a binding key, or 0 if the key matches all instances. */
    static int instanceNumberInKey(String key) {
        Matcher matcher = NUMBERED_KEY.matcher(key);
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    /**
     * Narrows a wildcard binding key to one instance: for instance 2, {@code ok.*} becomes {@code ok.2}. Returns empty
     * if the key has no wildcard for the instance, or is the key of receipts and progress reports.
     */
    static Optional<String> narrowKey(String key, int instanceNumber) {
        if (key.equals("#")) {
            return Optional.of("*." + instanceNumber + ".#");
        }
        String[] words = key.split("\\.", 3);
        if (words.length < 2 || !words[1].equals("*") || key.equals(Names.NOTICES_BINDING_KEY)) {
            return Optional.empty();
        }
        words[1] = Integer.toString(instanceNumber);
        return Optional.of(String.join(".", words));
    }

    private static Pattern pattern(String expression) {
        return Pattern.compile(expression);
    }

    private static String anyOf(String... literals) {
        return "(?:" + Arrays.stream(literals).map(Pattern::quote).collect(Collectors.joining("|")) + ")";
    }
}
