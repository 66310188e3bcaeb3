package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.aion.kanbanpb.InitializeType;
import io.aion.kanbanpb.StatusKanban;
import io.aion.topology.Names;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests how the gRPC gateway handles the terminate kanban, a message with which the original AION's clients announce
 * that they are stopping. Kanban (messages) are numbered: {@code wires.put(service, from, to)} queues the numbers
 * {@code from} to {@code to - 1}, and a client's {@code nextN()} returns the next number that it receives. The API has
 * no acknowledgements, so {@code answer(n)}, which sends an output, marks the oldest delivered kanban as handled.
 */
class TerminateKanbanTest extends TwoServices {

    TerminateKanbanTest() throws Exception {}

    @Test
    void goClientsTerminateKanbanEndsTheStreamAndRequeuesTheRest() throws Exception {
        wires.put("b", 0, 5);
        try (Microservice b = gateway.microservice("b").receive()) {
            for (int n = 0; n < 5; n++) {
                b.next();
            }
            b.answer(0);
            b.answer(terminate(Value.newBuilder().setStringValue("1").build()));
            assertThat(b.ended()).isTrue();
            assertThat(b.failure()).isNull();
        }
        try (Microservice next = gateway.microservice("b").receive()) {
            assertThat(next.nextN()).isEqualTo(1);
        }
    }

    @Test
    void pythonClientsTerminateKanbanWithoutAnAnswerSettlesTheFirstKanban() throws Exception {
        wires.put("b", 0, 2);
        try (Microservice b = gateway.microservice("b").receive(InitializeType.START_SERVICE, Integer.MAX_VALUE)) {
            b.next();
            b.next();
            b.answer(terminate(Value.newBuilder().setNumberValue(1).build()));
            assertThat(b.ended()).isTrue();
        }
        try (Microservice next = gateway.microservice("b").receive()) {
            assertThat(next.nextN()).isEqualTo(1);
        }
        assertThat(wires.take(Names.UNROUTED)).as("it goes to no next service").isEmpty();
    }

    @Test
    void pythonClientsFailureEndsTheStreamAndRedeliversUntilTheKanbanIsDeadLettered() throws Exception {
        wires.put("b", 0, 1);
        // The gateway allows five deliveries.
        for (int attempt = 1; attempt <= 5; attempt++) {
            try (Microservice b = gateway.microservice("b").receive()) {
                assertThat(b.nextN()).as("attempt " + attempt).isZero();
                b.answer(failed());
                assertThat(b.ended()).isTrue();
                assertThat(b.failure()).isNull();
            }
        }
        wires.put("b", 1, 2);
        try (Microservice next = gateway.microservice("b").receive()) {
            assertThat(next.nextN()).isEqualTo(1);
        }
        await().atMost(Duration.ofSeconds(30)).until(() -> wires.ready(Names.DEAD) == 1);
        assertThat(wires.take(Names.UNROUTED)).as("it goes to no next service").isEmpty();
    }

    @Test
    void failureOnTheStartKanbanEndsTheStream() throws Exception {
        try (Microservice b =
                gateway.microservice("b").receive(InitializeType.START_SERVICE_WITHOUT_KANBAN, Integer.MAX_VALUE)) {
            b.next();
            b.answer(failed());
            assertThat(b.ended()).isTrue();
            assertThat(b.failure()).isNull();
        }
    }

    /** Returns the kanban that the original AION's Python client sends when its handler has thrown. */
    private static StatusKanban failed() {
        return terminate(Value.newBuilder().setNumberValue(1).build()).toBuilder()
                .setConnectionKey("")
                .setProcessNumber(1)
                .build();
    }

    /**
     * Returns a terminate kanban. The Go client sends the instance number as a string, the Python client as a number.
     */
    private static StatusKanban terminate(Value number) {
        return StatusKanban.newBuilder()
                .setConnectionKey("service-broker")
                .setMetadata(Struct.newBuilder()
                        .putFields(
                                "type",
                                Value.newBuilder().setStringValue("terminate").build())
                        .putFields(
                                "name", Value.newBuilder().setStringValue("b").build())
                        .putFields("number", number))
                .build();
    }
}
