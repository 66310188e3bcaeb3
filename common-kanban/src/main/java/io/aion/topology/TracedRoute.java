package io.aion.topology;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The route of a traced message. A microservice with {@code traced: yes} sends messages to queues of its own choice,
 * and AION records these messages in its kanban log.
 *
 * <p>For that purpose, the microservice publishes to an intermediate queue, the <em>bridge</em>
 * {@code to.<service>.<NNN>.<target>}. RabbitMQ forwards the message to {@link #EXCHANGE}, with the bridge's name as
 * the routing key. The exchange delivers it to the target queue, and a copy to the log.
 *
 * <p>If the target is in another virtual host, the log copy first waits there in the queue {@link #logCopyQueue}. The service
 * broker relays it to AION's own virtual host, and appends the other virtual host's name to the copy's routing key.
 *
 * @param service the sending microservice
 * @param number the instance number, from 1
 * @param target the target queue, as services.yml names it
 * @param virtualHost the virtual host of that queue; empty for AION's own
 */
public record TracedRoute(String service, int number, String target, String virtualHost) {

    /** The topic exchange to which all bridges of a virtual host forward. */
    public static final String EXCHANGE = "traced";
    /** The binding key for all bridged messages, including copies from other virtual hosts. */
    public static final String ALL_BINDING_KEY = Names.TO_PREFIX + "#";
    /** The binding key for the messages from bridges in the same virtual host. */
    public static final String LOCAL_BINDING_KEY = Names.TO_PREFIX + "*.*.*";

    private static final String WORD_REGEX = "((?:[^.%]|%[0-9A-F]{2})+)";
    /**
     * Matches {@code to.<service>.<NNN>.<target>} with an optional {@code .<virtual host>}. The words are
     * percent-encoded.
     */
    private static final Pattern ROUTING_KEY_PATTERN = Pattern.compile(Pattern.quote(Names.TO_PREFIX) + WORD_REGEX
            + "\\.(\\d{3,9})\\." + WORD_REGEX + "(?:\\." + WORD_REGEX + ")?");

    /**
     * Returns the name of the queue in another virtual host that collects log copies. The name includes AION's own
     * virtual host, to which the copies are relayed.
     */
    public static String logCopyQueue(String ownVirtualHost) {
        return EXCHANGE + "." + Names.escape(ownVirtualHost);
    }

    /** Returns the name of the bridge queue, which is also its routing key. */
    public String bridgeQueue() {
        return Names.toQueue(service, number) + "." + Names.escape(target);
    }

    /** Returns the routing key of the log copy in AION's own virtual host. */
    public String logRoutingKey() {
        return virtualHost.isEmpty() ? bridgeQueue() : bridgeQueue() + "." + Names.escape(virtualHost);
    }

    /** Returns the binding key for a target queue, from any sender. */
    public static String bindingKeyFor(String target) {
        return Names.TO_PREFIX + "*.*." + Names.escape(target);
    }

    /** Parses a log message's routing key. Returns empty if the message did not pass through a bridge. */
    public static Optional<TracedRoute> parse(String exchange, String routingKey) {
        return exchange.equals(EXCHANGE) ? parse(routingKey) : Optional.empty();
    }

    /** Parses a routing key. Returns empty if it is not a bridge's key. */
    public static Optional<TracedRoute> parse(String routingKey) {
        Matcher matcher = ROUTING_KEY_PATTERN.matcher(routingKey);
        return matcher.matches()
                ? Optional.of(new TracedRoute(
                        Names.unescape(matcher.group(1)),
                        Integer.parseInt(matcher.group(2)),
                        Names.unescape(matcher.group(3)),
                        matcher.group(4) == null ? "" : Names.unescape(matcher.group(4))))
                : Optional.empty();
    }
}
