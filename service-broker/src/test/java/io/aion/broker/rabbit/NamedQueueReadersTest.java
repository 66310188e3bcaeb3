package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.InstanceEnv;
import io.aion.broker.named.NamedQueueBudget;
import io.aion.broker.named.NamedQueueLoad;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.OwnRabbit;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.QueueSize;
import io.aion.services.ServicesFile;
import io.aion.spring.NamedQueueFile.QueueReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code NamedQueueReaders} decides which instances need a relay. AION delivers kanban (messages) to an
 * instance's kanban queue, such as {@code before.a.001}, and must relay them if the program reads only the queue that
 * its environment names, here "in". Each result lists instances 1 and 2 of the microservice "a".
 */
class NamedQueueReadersTest {

    private static final ServicesFile FILE = NamedHosts.file("microservices: {a: {scale: 2, env: {QUEUE_ORIGIN: in}}}");

    /** Only the first of the two instances runs. */
    private final NamedQueueReaders readers = new NamedQueueReaders(instance -> instance.number() == 1);

    @Test
    void relaysOnlyForTheInstanceOfASharedQueueThatRuns() {
        // The relay starts only after two consecutive polls have seen a consumer.
        poll(true);
        assertThat(poll(true)).map(readers::mayRelay).containsExactly(true, false);
    }

    @Test
    void forgetsAnEarlierProgramThatReadOnlyKanban() {
        assertThat(poll(false, "before.a.001")).map(QueueReader::readsKanban).containsExactly(true, false);
        assertThat(poll(true)).noneMatch(QueueReader::readsKanban);
    }

    @Test
    void remembersForAllInstancesThatTheProgramReadsBothQueues() {
        poll(true, "before.a.001");
        assertThat(poll(true)).map(QueueReader::readsKanban).containsExactly(true, true);
    }

    private List<QueueReader> poll(boolean namedQueueHasConsumer, String... consumedKanbanQueues) {
        var topology = NamedTopology.of(
                FILE, new OwnRabbit("localhost", "v", "u"), (service, _) -> new InstanceEnv.Resolved(service.env()));
        var loads = Map.of(
                new QueueId("v", "in"), new NamedQueueLoad(QueueSize.ZERO, Optional.empty(), namedQueueHasConsumer));
        return readers.update(
                FILE, topology, loads, Set.of(consumedKanbanQueues), new NamedQueueBudget(QueueSize.ZERO, 100, 10));
    }
}
