package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import io.aion.broker.named.DuplicateCounter;
import io.aion.broker.named.QueueId;
import io.aion.broker.rabbit.QueueRelay.OutgoingMessage;
import io.aion.kanban.KanbanId;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.RoutingHeaders;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.TracedRoute;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the copies of traced messages from one virtual host to entries of the kanban log, AION's message history.
 *
 * <p>A microservice with {@code traced: yes} publishes to bridges. A bridge is a queue that forwards each message to
 * its real queue. The bridge also sends a copy to the queue that {@link #source} returns.
 */
final class TracedCopyConverter implements QueueRelay.RelayRoute {

    private static final Logger log = LoggerFactory.getLogger(TracedCopyConverter.class);

    /** The number of message fingerprints to remember, which must cover one second of traffic. */
    private static final int MAX_FINGERPRINTS = 10_000;
    /** RabbitMQ's timestamps are in whole seconds, so a message younger than this gets the current time instead. */
    private static final Duration MAX_FRESH_AGE = Duration.ofSeconds(2);

    private final String sourceHost;
    private final String ownHost;
    private final Clock clock;
    private final DuplicateCounter duplicates = new DuplicateCounter(MAX_FINGERPRINTS);

    TracedCopyConverter(String sourceHost, String ownHost, Clock clock) {
        this.ownHost = ownHost;
        this.sourceHost = sourceHost;
        this.clock = clock;
    }

    @Override
    public QueueId source() {
        return new QueueId(sourceHost, TracedRoute.logCopyQueue(ownHost));
    }

    @Override
    public String targetHost() {
        return ownHost;
    }

    @Override
    public Optional<OutgoingMessage> convert(Delivery delivery) {
        String key = delivery.getEnvelope().getRoutingKey();
        // The key of a copy is its bridge's name, without a virtual host. The host is added below, for the log.
        Optional<TracedRoute> bridge =
                TracedRoute.parse(key).filter(route -> route.virtualHost().isEmpty());
        if (bridge.isEmpty()) {
            log.warn(
                    "{} accepts only the message copies that the option 'traced' makes, so AION dropped a message with the routing key '{}'",
                    source(),
                    key);
        }
        return bridge.map(route -> new TracedRoute(route.service(), route.number(), route.target(), sourceHost))
                .map(route -> toLogMessage(route, delivery.getProperties(), delivery.getBody()));
    }

    private OutgoingMessage toLogMessage(TracedRoute route, AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> originalHeaders = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        Instant forwardedAt = readForwardTime(originalHeaders).orElseGet(clock::instant);
        Map<String, Object> headers = new HashMap<>(originalHeaders);
        // Drop RabbitMQ's own headers.
        headers.keySet().removeIf(name -> name.startsWith("x-"));
        RoutingHeaders.removeFrom(headers);
        headers.put(TrailHeaders.INSTANCE_NUMBER, route.number());
        // Keep the send time only if this microservice has set it. A microservice that passes on the headers it
        // received also passes on an old time.
        if (!route.service().equals(properties.getAppId()) || !headers.containsKey(TrailHeaders.SENT)) {
            headers.put(TrailHeaders.SENT, Micros.of(sendTime(forwardedAt)));
        }
        String id = properties.getMessageId();
        return new OutgoingMessage(
                TracedRoute.EXCHANGE,
                route.logRoutingKey(),
                properties
                        .builder()
                        .appId(route.service())
                        .messageId(id == null || id.isEmpty() ? deriveId(route.bridgeQueue(), forwardedAt, body) : id)
                        .headers(headers)
                        // Drop the user ID and the expiration, on which RabbitMQ would act again. Delivery mode 2 is
                        // persistent.
                        .userId(null)
                        .expiration(null)
                        .deliveryMode(2)
                        .build(),
                body);
    }

    @Override
    public void onCommit() {
        duplicates.commit();
    }

    @Override
    public void onRollback() {
        duplicates.rollback();
    }

    private Instant sendTime(Instant forwardedAt) {
        Instant now = clock.instant();
        return forwardedAt.isBefore(now.minus(MAX_FRESH_AGE)) ? forwardedAt : now;
    }

    /** Derives an ID that stays the same on redelivery, but differs between identical messages of the same second. */
    private String deriveId(String bridgeName, Instant forwardedAt, byte[] body) {
        String fingerprint =
                sourceHost + "/" + bridgeName + "@" + forwardedAt.getEpochSecond() + "#" + Arrays.hashCode(body);
        return KanbanId.derive(fingerprint, TracedRoute.EXCHANGE, body.length, duplicates.nextOrdinal(fingerprint));
    }

    /** Returns when the bridge forwarded the message, from its {@code x-death} header. */
    private static Optional<Instant> readForwardTime(Map<String, Object> headers) {
        return headers.get("x-death") instanceof List<?> deaths
                        && !deaths.isEmpty()
                        && deaths.getFirst() instanceof Map<?, ?> death
                        && death.get("time") instanceof Date time
                ? Optional.of(time.toInstant())
                : Optional.empty();
    }
}
