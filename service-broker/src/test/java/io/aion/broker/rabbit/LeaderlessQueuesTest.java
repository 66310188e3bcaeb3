package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.Binding;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.QueueKind;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code LeaderlessQueues} detects quorum queues that RabbitMQ left half-created after an internal error.
 * Each queue is named after its situation, and only "half" is broken.
 */
class LeaderlessQueuesTest {

    @Test
    void onlyUnboundUncountedQueuesAfterAnInternalErrorCountAsBroken() {
        LeaderlessQueues queues = new LeaderlessQueues();
        List.of("half", "counted", "bound", "missing")
                .forEach(name -> queues.recordFailure(name, connectionClosedWith(AMQP.INTERNAL_ERROR)));
        queues.recordFailure("restarting", connectionClosedWith(AMQP.CONNECTION_FORCED));
        Map<String, ObservedQueue> existing = new HashMap<>();
        for (String name : List.of("half", "counted", "bound", "restarting", "new")) {
            existing.put(
                    name,
                    new ObservedQueue(
                            new Queue(name, QueueKind.ORDERED),
                            name.equals("counted") ? 0 : -1, // -1: RabbitMQ has not counted the messages
                            0,
                            Optional.empty(),
                            Optional.empty(),
                            Instant.EPOCH));
        }
        ObservedTopology observed =
                new ObservedTopology(Map.of(), existing, Set.of(new Binding("route.a", "bound", true, "#")), Map.of());

        assertThat(queues.findBroken(observed)).containsExactly("half");
        assertThat(queues.findBroken(new ObservedTopology(Map.of(), Map.of(), Set.of(), Map.of())))
                .isEmpty();
        // A queue that was seen to be gone is forgotten, so a new one with its name is not broken.
        assertThat(queues.findBroken(observed)).as("made anew").isEmpty();
    }

    private static Exception connectionClosedWith(int code) {
        return new IOException(new ShutdownSignalException(
                true, false, new AMQP.Connection.Close.Builder().replyCode(code).build(), "connection"));
    }
}
