package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.status.api.StaticErasureController;
import io.aion.status.cache.TestTemplates;
import io.aion.status.statics.StaticStore;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests the erasure of personal data from static kanban, which are messages retained under a topic in Redis. A request
 * selects either a person, by the value of a field, or a microservice, by the folder of the attached files. The
 * response has the number erased, any error, and the files to delete.
 */
@OnServers
class StaticErasureTest {

    @Test
    void erasureFindsAPersonInEveryTopicAndAMicroserviceByItsFiles() {
        Instant later = Instant.now().plusSeconds(60);
        StaticStore store = new StaticStore(
                TestTemplates.of(TestRedis.get().url()),
                UUID.randomUUID().toString(),
                new StaticStore.StorageLimits(3, 200, 100_000)); // topics, entries per topic, bytes
        StaticErasureController erasure = new StaticErasureController(store);
        // Every tenth entry is the person's, whose ID has special characters: 15 here, and one in topic "b".
        for (int i = 0; i < 150; i++) {
            store.add("a", Kanban.of(Map.of("person", i % 10 == 0 ? "$\"x\" *" : "other")));
        }
        store.add("b", Kanban.of(Map.of("person", "$\"x\" *")).withFiles("", List.of("Data/x.jpg")));
        store.add("b", Kanban.empty().withFiles("/aion/Data/camera_2", List.of("a.jpg")));
        Person person = Person.of("key", "$\"x\" *", List.of("person"));
        ErasureCriteria personCriteria = new ErasureCriteria(person, null, later, List.of(), false);
        assertThat(erasure.erase(personCriteria.asDryRun()))
                .isEqualTo(new ErasureResponse(16, "", List.of("Data/x.jpg")));
        assertThat(erasure.erase(personCriteria).gone()).isEqualTo(16);
        assertThat(erasure.erase(personCriteria).gone()).isZero();
        ServiceTimeRange span = new ServiceTimeRange("camera", Instant.EPOCH, later);
        assertThat(erasure.erase(new ErasureCriteria(null, span, later, List.of(), false)))
                .isEqualTo(new ErasureResponse(1, "", List.of("/aion/Data/camera_2/a.jpg")));
        assertThat(store.topics()).containsExactly("a");
        assertThat(store.read("a", StaticStore.START_ID, 1_000)).hasSize(135);
    }
}
