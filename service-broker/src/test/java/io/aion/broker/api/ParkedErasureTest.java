package io.aion.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.dead.DeadLetterSettings;
import io.aion.broker.dead.DeadLetters;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a request to erase data also deletes the matching parked kanban (messages in the dead-letter queue).
 * ErasureCriteria takes a person, a microservice's time range, a cutoff time, kanban IDs and a dry-run flag. The
 * response has the number erased and the reason why some may be left.
 */
@OnRabbitMq
class ParkedErasureTest {

    private static final Instant LATER = Instant.ofEpochSecond(1_000);

    /** Dead-letters a kanban about this person, which {@code service} sent 5 s after the epoch. */
    private static void park(Channel channel, String id, String service, String person, String... parents)
            throws Exception {
        Trail trail = new Trail(id, id, List.of(parents), service, 1, 5_000_000, 0, 0, "");
        channel.basicPublish(
                "",
                Names.DEAD,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                KanbanCodec.toJson(Kanban.of(Map.of("person", person))));
    }

    @Test
    void erasureAlsoRemovesDeadLettersBeyondTheListLimit() throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel();
                DeadLetters letters = new DeadLetters(
                        new BrokerAddress(host.amqp()),
                        // Only 3 kanban can be listed at a time.
                        new DeadLetterSettings(
                                3,
                                1_000_000,
                                1_000_000,
                                Path.of(System.getProperty("java.io.tmpdir")),
                                Duration.ofSeconds(20)),
                        Set::of,
                        reason -> reason,
                        ServicesFile::empty,
                        Clock.systemUTC())) {
            channel.confirmSelect();
            for (String queue : List.of(Names.DEAD, Names.UNROUTED)) {
                channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            }
            for (int i = 0; i < 3; i++) {
                park(channel, "first" + i, "door", "other");
            }
            for (int i = 0; i < 5; i++) {
                park(channel, "p" + i, "door", "4711");
            }
            park(channel, "child", "door", "other", "k1");
            park(channel, "camera", "camera", "other");
            park(channel, "stays", "door", "other");
            channel.waitForConfirmsOrDie(20_000);
            ParkedErasureController erasure = new ParkedErasureController(letters);
            Person person = Person.of("key", "4711", List.of("person"));
            ErasureResponse gone = erasure.erase(new ErasureCriteria(person, null, LATER, List.of(), false));
            assertThat(gone).isEqualTo(new ErasureResponse(5, ""));
            // Erasing k1 also erases "child", which was derived from it.
            assertThat(erasure.erase(new ErasureCriteria(null, null, LATER, List.of("k1"), false)))
                    .isEqualTo(new ErasureResponse(1, ""));
            ServiceTimeRange span = new ServiceTimeRange("camera", Instant.EPOCH, LATER);
            assertThat(erasure.erase(new ErasureCriteria(null, span, LATER, List.of(), false)))
                    .isEqualTo(new ErasureResponse(1, ""));
            letters.dropAll(Names.DEAD, "door", 3);
            assertThat(letters.list(Names.DEAD))
                    .extracting(parked -> parked.trail().id())
                    .containsExactly("stays");
        }
    }
}
