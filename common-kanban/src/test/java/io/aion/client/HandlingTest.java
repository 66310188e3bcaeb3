package io.aion.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.aion.cache.Payload;
import io.aion.cache.PayloadReference;
import io.aion.client.testing.Handling;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.messaging.GiveUp;
import io.aion.messaging.Handler;
import io.aion.messaging.Work;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code Handling}, with which users unit-test a handler without RabbitMQ.
 * {@code Handling.of(kanban).by(handler)} passes it one kanban (message). {@code work.finish} emits an output,
 * {@code givenUp} is the dead-letter reason, and a payload is a binary attachment.
 */
class HandlingTest {

    private static final Kanban INPUT = Kanban.of(Map.of("load", 0.93));

    @Test
    void aRecordIsSentAsAnObject() {
        record Order(UUID id, Instant at, DayOfWeek day, List<Integer> counts) {}
        Order order = new Order(new UUID(0, 1), Instant.EPOCH, DayOfWeek.MONDAY, List.of(1));
        Map<String, Object> sent = Map.of(
                "id", order.id().toString(), "at", "1970-01-01T00:00:00Z", "day", "MONDAY", "counts", List.of(1L));

        Handling handling = Handling.of(Kanban.from(order)).by(work -> {
            work.finish(work.kanban());
            work.finish(Kanban.of(Map.of("v", order)));
        });

        assertThat(handling.outputs())
                .extracting(output ->
                        KanbanCodec.fromJson(KanbanCodec.toJson(output)).metadata())
                .containsExactly(sent, Map.of("v", sent));
    }

    @Test
    void handlingReportsOutputsAndProgress() {
        // Instance 2 of 3. An output's process number is the number of its instance.
        Handling handling = Handling.of(INPUT).withInstance(2, 3).by(work -> {
            work.progress(0.5, "half");
            work.finish(work.kanban().withConnectionKey("alert"));
            work.finish(Kanban.empty());
        });
        assertThat(handling.handled()).isTrue();
        assertThat(handling.outputs()).extracting(Kanban::connectionKey).containsExactly("alert", "default");
        assertThat(handling.outputs()).extracting(Kanban::processNumber).containsExactly(2, 2);
        assertThat(handling.progress()).singleElement().matches(p -> p.done() == 0.5);
    }

    @Test
    void aFailureLeavesNoOutputs() {
        Handler handler = work -> {
            work.finish(work.kanban());
            if (work.attempt() < 3) {
                throw new IllegalStateException("not yet");
            }
        };
        Handling failed = Handling.of(INPUT).by(handler);
        assertThat(failed.handled()).isFalse();
        assertThat(failed.outputs()).isEmpty();
        assertThat(failed.failure()).hasMessage("not yet");
        assertThat(Handling.of(INPUT).withAttempt(3).by(handler).outputs()).hasSize(1);
    }

    @Test
    void handlingReportsWhyTheHandlerGaveUp() {
        Handling given = Handling.of(INPUT).by(_ -> {
            throw new GiveUp("no such machine");
        });
        assertThat(given.givenUp()).isEqualTo("no such machine");
        assertThat(given.handled()).isFalse();
    }

    @Test
    void handlingSuppliesPayloadsAndRecordsAttachedOnes() {
        byte[] photo = {1, 2, 3};
        Handling handling = Handling.of(INPUT).withPayload("photo", photo).by(work -> {
            // Four outputs: with a new payload, with the input's payload (in its metadata, then explicitly), and with
            // none.
            byte[] seen = work.payload("photo");
            work.finish(
                    Kanban.empty(),
                    Map.of("small", Payload.of(Arrays.copyOf(seen, 1)).forReaders(2)));
            work.finish(work.kanban());
            work.finish(Kanban.empty(), work.payloads());
            work.finish(Kanban.empty());
        });
        assertThat(handling.failure()).isNull();
        Payload given = handling.payloads().get(1).get("photo");
        assertThat(given).isInstanceOf(PayloadReference.class);
        assertThat(handling.payloads())
                .containsExactly(
                        Map.of("small", Payload.of(new byte[] {1}).forReaders(2)),
                        Map.of("photo", given),
                        Map.of("photo", given),
                        Map.of());
        assertThat(handling.outputs()).hasSize(4);
    }

    @Test
    void missingOrInvalidPayloadFailsAsOnADevice() {
        assertThat(Handling.of(INPUT).by(work -> work.payload("photo")).failure())
                .isInstanceOf(IllegalArgumentException.class);
        Kanban bad = Kanban.of(Map.of("aion-payloads", Map.of("photo", Map.of("in", "nowhere"))));
        assertThat(Handling.of(bad).by(work -> work.payload("photo")).givenUp())
                .contains("'photo' has a bad reference");
        // A valid reference, but no bytes were supplied for it.
        Kanban gone = Kanban.of(Map.of(
                "aion-payloads",
                Map.of(
                        "photo",
                        Map.of(
                                "in",
                                "cache",
                                "of",
                                "a_1",
                                "key",
                                KanbanId.newFlowId(Clock.systemUTC()),
                                "bytes",
                                3,
                                "readers",
                                1))));
        assertThat(Handling.of(gone).by(work -> work.payload("photo")).givenUp())
                .contains("'photo' is gone");
        // A payload's name must not contain a space.
        String refused = Handling.of(INPUT)
                .by(work -> work.finish(Kanban.empty(), Map.of("a b", Payload.of(new byte[1]))))
                .givenUp();
        assertThat(refused).contains("'a b'");
    }

    @Test
    void handlingRejectsTheOutputsThatADeviceWouldReject() {
        // The handler runs as instance 1, so its output can't have the number 2.
        assertThat(refusal(INPUT.withProcessNumber(2))).contains("processNumber 2");
        assertThat(refusal(INPUT.withConnectionKey("k".repeat(300)))).contains("255");
        assertThat(refusal(Kanban.of(Map.of("load", Double.NaN)))).contains("NaN");
        assertThat(refusal(Kanban.of(Map.of("text", "x".repeat(1 << 21))))).contains("longer than");
        assertThat(refusal(INPUT.withFiles("", List.of("x".repeat(5_000))))).contains("longer than");
    }

    private static String refusal(Kanban output) {
        return String.valueOf(Handling.of(INPUT).by(work -> work.finish(output)).givenUp());
    }

    @Test
    void anOutputAfterTheHandlerHasReturnedIsAnError() {
        List<Work> late = new ArrayList<>();
        Handling.of(Kanban.empty()).by(late::add);
        assertThatIllegalStateException()
                .isThrownBy(() -> late.getFirst().finish(Kanban.empty()))
                .withMessageContaining("was called after the handler had returned");
    }
}
