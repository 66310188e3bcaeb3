package io.aion.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Trail;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.TrailHeaders;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the parsing of RabbitMQ's address and of message headers. The headers carry a {@code Trail} (the ids, origin
 * and timing of a kanban, AION's message) and, for a dead letter, the failure.
 */
class AddressAndHeadersTest {

    @Test
    void anAddressNeverShowsItsPassword() {
        assertThat(new BrokerAddress("amqp://me:se:cr%40et@host:5672/v")).hasToString("amqp://me:***@host:5672/v");
        assertThat(new BrokerAddress("amqp://host")).hasToString("amqp://host");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BrokerAddress("me:secret@host"))
                .withMessageContaining("me:***@host");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BrokerAddress("http://me:secret@host/"))
                .withMessageContaining("must begin with amqp://")
                .withMessageNotContaining("secret");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BrokerAddress("amqp://me:secret@ho st/"))
                .withMessageNotContaining("secret")
                .withNoCause();
    }

    @Test
    void addressWithSeveralHostsIsRejected() {
        for (String list : new String[] {
            "amqp://me:secret@one:5672,two:5672/v", "amqp://me:secret@one/v,amqp://me:secret@two/v", "amqp://one,two"
        }) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new BrokerAddress(list))
                    .withMessageContaining("lists several hosts, but AION accepts only one")
                    .withMessageNotContaining("secret");
        }
        // Commas in the password or the virtual host are allowed.
        assertThat(new BrokerAddress("amqp://me:a,b@host/c,d").virtualHost()).isEqualTo("c,d");
    }

    @Test
    void anAddressThatTheClientLibraryRejectsDoesNotShowItsPassword() {
        for (String uri : new String[] {"amqp://me:secret:x@host/v", "amqp://me:secret@one/v|amqp://me:secret@two/v"}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new BrokerAddress(uri).factory())
                    .withMessageNotContaining("secret")
                    .withNoCause();
        }
    }

    @Test
    void anEmptyPathIsTheDefaultVirtualHost() {
        assertThat(new BrokerAddress("amqp://host/").factory().getVirtualHost()).isEqualTo("/");
        assertThat(new BrokerAddress("amqp://host").factory().getVirtualHost()).isEqualTo("/");
        assertThat(new BrokerAddress("amqp://host/a%2Fb").factory().getVirtualHost())
                .isEqualTo("a/b");
    }

    @Test
    void trailSurvivesARoundTripThroughMessageProperties() {
        // Id, flow, parents, service, instance number, the times sent, entered and left, and traceparent.
        Trail trail = new Trail("i", "f", List.of("a", "b"), "s", 3, 1, 2, 3, "00-a-b-01");
        AMQP.BasicProperties properties = TrailHeaders.toProperties(trail, "application/json");
        assertThat(TrailHeaders.read(properties, Clock.systemUTC())).isEqualTo(trail);
        assertThat(properties.getDeliveryMode()).isEqualTo(2); // persistent
        Trail first = Trail.first("i", "", 0, 9);
        assertThat(TrailHeaders.read(TrailHeaders.toProperties(first, "x/y"), Clock.systemUTC()))
                .isEqualTo(first);
    }

    /** Third-party senders can write any headers, and none may break a receiver. */
    @Test
    void malformedPropertiesCountAsAbsent() {
        Map<String, Object> malformed = new HashMap<>();
        malformed.put(TrailHeaders.SENT, "soon");
        malformed.put(TrailHeaders.INSTANCE_NUMBER, List.of(1));
        malformed.put(TrailHeaders.PARENT, "a,".repeat(40));
        malformed.put(TrailHeaders.ENTERED, null);
        malformed.put(TrailHeaders.LEFT, "12");
        // The message has none of the properties that carry its ids.
        Trail trail = TrailHeaders.read(null, "", null, malformed, Clock.systemUTC());
        // It gets a new id, and starts a flow (trace) of its own.
        assertThat(trail.id()).isNotEmpty().isEqualTo(trail.flow());
        assertThat(trail.sent()).isZero();
        assertThat(trail.number()).isZero();
        // A number written as text is accepted, and the list of 40 parents is truncated.
        assertThat(trail.left()).isEqualTo(12);
        assertThat(trail.parents()).hasSize(Trail.MAX_PARENTS);
        assertThat(TrailHeaders.read(null, null, null, Map.of(), Clock.systemUTC())
                        .id())
                .as("each message without an id gets a different one")
                .isNotEqualTo(trail.id());
    }

    @Test
    void deadLetterHeadersRecordTheFailureAndCanBeRemoved() {
        Instant at = Instant.parse("2026-01-02T03:04:05.678901Z");
        // Reason, queue, service, instance number and time.
        DeadHeaders.FailureInfo dead = new DeadHeaders.FailureInfo("because", "before.a.001", "a", 1, at);
        Map<String, Object> headers = DeadHeaders.addTo(Map.of("aion-sent", 5L), dead);
        assertThat(DeadHeaders.read(headers)).isEqualTo(dead);
        assertThat(DeadHeaders.removeFrom(headers)).isEqualTo(Map.of("aion-sent", 5L));
        // A long reason is truncated.
        assertThat(DeadHeaders.read(DeadHeaders.addTo(
                                null, new DeadHeaders.FailureInfo("x".repeat(100_000), "q", "", 0, at)))
                        .reason())
                .hasSizeLessThan(5_000);
        // Without AION's headers, RabbitMQ's own are read. A "to." queue forwards messages by letting them expire, so
        // an expiry there is not the failure.
        assertThat(DeadHeaders.read(Map.of(
                                "x-first-death-reason", "expired",
                                "x-first-death-queue", "to.a.001.q",
                                "x-death",
                                        List.of(
                                                Map.of("reason", "rejected", "queue", "q"),
                                                Map.of("reason", "expired"))))
                        .queue())
                .as("the queue that rejected the message, not the one that forwarded it")
                .isEqualTo("q");
        assertThat(DeadHeaders.read(Map.of("x-first-death-reason", "delivery_limit", "x-first-death-queue", "q")))
                .matches(d -> d.queue().equals("q") && d.reason().contains("delivery_limit"));
    }

    /** All headers must fit in one AMQP frame of 128 KiB. */
    @Test
    void largeHeadersAreDroppedToMakeRoomForTheReason() {
        DeadHeaders.FailureInfo dead = new DeadHeaders.FailureInfo("because", "before.a.001", "a", 1, Instant.EPOCH);
        Map<String, Object> headers = DeadHeaders.addTo(Map.of("mine", "stays", "large", "x".repeat(130_000)), dead);
        assertThat(headers).containsEntry("mine", "stays").doesNotContainKey("large");
        assertThat(DeadHeaders.read(headers).reason()).startsWith("because; its headers were too large");
    }
}
