package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.kanbanpb.InitializeType;
import io.aion.status.window.DeliveryLimits;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the gRPC gateway's delivery window (64 unhandled kanban or 16 MB) for a microservice that is slow, sends no
 * answers ("silent"), or has stopped reading. Kanban (messages) are numbered, and {@code wires.put(service, from, to)}
 * queues the numbers {@code from} to {@code to - 1}. A client's {@code answer} marks its oldest kanban as handled, and
 * {@code gateway.silently} lists those that counted as handled without an answer.
 */
@OnRabbitMq
class WindowTest {

    private static final String YML = "microservices: {b: {always: yes}}";
    private static final String QUEUE = Names.beforeQueue("b", 1);
    private static final Duration SOON = Duration.ofSeconds(60);

    private final Wires wires = new Wires("b");
    private final Set<Integer> receivedNumbers = new HashSet<>();
    private Gateway gateway = new Gateway(wires, Gateway.RULES, YML);

    WindowTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        wires.close();
    }

    @Test
    void slowReceiverGetsNoMoreThanTheWindow() throws Exception {
        wires.put("b", 0, 300);
        try (Microservice slow = gateway.microservice("b").receive()) {
            await().atMost(SOON).until(() -> slow.received.size() == 64);
            slow.answer(0);
            await().atMost(SOON).until(() -> slow.received.size() == 65);
            await().during(Duration.ofMillis(300)).until(() -> slow.received.size() == 65);
        }
        // Only kanban 0 was answered, so the next receiver starts with 1.
        try (Microservice after = gateway.microservice("b").receive()) {
            assertThat(after.nextN()).isEqualTo(1);
        }
    }

    @Test
    void aSilentMicroserviceDoesNotStall() throws Exception {
        restart(limits(Duration.ofMillis(500), Duration.ofMinutes(5)));
        wires.put("b", 0, 500);
        try (Microservice silent = gateway.microservice("b").receive()) {
            await().atMost(SOON).until(() -> silent.received.size() == 500);
            assertThat(silent.received.stream().map(Microservice::n))
                    .containsExactlyElementsOf(IntStream.range(0, 500).boxed().toList());
            // Each kanban beyond the window makes the oldest one count as handled, so the last 64 remain.
            await().atMost(SOON).until(() -> gateway.silently.size() == 500 - 64);
        }
    }

    @Test
    void reconnectingSilentMicroserviceGetsNewKanbanPromptly() throws Exception {
        // A full window waits 2 s for an answer, and an unanswered kanban counts as handled after 30 s.
        restart(new DeliveryLimits(
                64, 16_000_000, Duration.ofSeconds(2), Duration.ofSeconds(30), 64, Duration.ofSeconds(10)));
        int sent = 0;
        for (int run = 0; run < 4; run++) {
            wires.put("b", sent, sent + 60);
            sent += 60;
            int last = sent - 1;
            try (Microservice silent = gateway.microservice("b").receive()) {
                await().atMost(SOON)
                        .until(() -> !silent.received.isEmpty() && Microservice.n(silent.received.getLast()) == last);
                assertThat(silent.received.stream().map(Microservice::n))
                        .isSorted()
                        .doesNotHaveDuplicates();
                receivedNumbers.addAll(
                        silent.received.stream().map(Microservice::n).toList());
            }
        }
        assertThat(receivedNumbers).as("none is lost").hasSize(sent);
    }

    @Test
    void onlyTheKanbanThatCrashesASilentMicroserviceIsDeadLettered() throws Exception {
        restart(limits(Duration.ofSeconds(2), Duration.ofSeconds(4)));
        wires.put("b", 0, 6);
        // The client disconnects whenever it receives kanban 3.
        while (wires.ready(Names.DEAD) == 0) {
            try (Microservice dying = gateway.microservice("b").receive()) {
                await().atMost(SOON)
                        .until(() -> wires.ready(Names.DEAD) > 0
                                || dying.received.stream().anyMatch(kanban -> Microservice.n(kanban) == 3));
            }
        }
        assertThat(wires.take(Names.DEAD).getFirst().kanban().metadata()).containsEntry("n", 3L);
        try (Microservice b = gateway.microservice("b").receive()) {
            await().atMost(SOON).until(() -> !b.received.isEmpty() && Microservice.n(b.received.getLast()) == 5);
        }
        assertThat(wires.ready(Names.DEAD)).isZero();
    }

    @Test
    void unansweredKanbanCountsAsHandledAfterTheTimeout() throws Exception {
        restart(limits(Duration.ofMillis(500), Duration.ofSeconds(2)));
        List<String> ids = wires.put("b", 0, 3);
        try (Microservice silent = gateway.microservice("b").receive()) {
            await().atMost(SOON).until(() -> gateway.silently.size() == 3);
            assertThat(gateway.silently).isEqualTo(ids);
        }
        await().atMost(SOON).until(() -> wires.ready(QUEUE) == 0);
    }

    @Test
    void settingTheClockBackDoesNotDelayDelivery() throws Exception {
        restart(limits(Duration.ofMillis(500), Duration.ofSeconds(2)));
        wires.put("b", 0, 100);
        try (Microservice silent = gateway.microservice("b").receive()) {
            silent.next();
            gateway.clock.set(Duration.ofHours(-1));
            await().atMost(SOON).until(() -> gateway.silently.size() == 100);
        }
    }

    @Test
    void receiverThatStopsReadingGetsOnlyWhatItsTransportBuffers() throws Exception {
        restart(limits(Duration.ZERO, Duration.ofSeconds(1)));
        String text = "x".repeat(200_000);
        for (int n = 0; n < 40; n++) {
            wires.put(
                    "b",
                    Kanban.of(Map.of("n", n, "text", text)),
                    Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "a", 1, 1));
        }
        int before;
        // This client reads one kanban, and then stays connected without reading.
        try (Microservice stuck = gateway.microservice("b").receive(InitializeType.START_SERVICE, 1)) {
            stuck.next();
            // Only kanban that the transport has sent can time out, and its buffers hold fewer than 30 of the 40.
            await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> gateway.silently.size() < 30);
            before = gateway.silently.size();
        }
        try (Microservice after = gateway.microservice("b").receive()) {
            assertThat(after.nextN())
                    .as("delivery resumes with the first kanban that did not count as handled")
                    .isBetween(before, gateway.silently.size());
        }
    }

    @Test
    void windowIsAlsoLimitedByBytes() throws Exception {
        // Five kanban of 3 MB fit into the window.
        String text = "x".repeat(3_000_000);
        for (int n = 0; n < 8; n++) {
            wires.put(
                    "b",
                    Kanban.of(Map.of("n", n, "text", text)),
                    Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "a", 1, 1));
        }
        try (Microservice slow = gateway.microservice("b").receive()) {
            await().atMost(SOON).until(() -> slow.received.size() == 5);
            await().during(Duration.ofMillis(300)).until(() -> slow.received.size() == 5);
            slow.answer(0);
            await().atMost(SOON).until(() -> slow.received.size() == 6);
        }
    }

    /**
     * Returns limits with these timeouts: how long a full window waits for an answer, and when an unanswered kanban
     * counts as handled.
     */
    private static DeliveryLimits limits(Duration outputTimeout, Duration handledAfter) {
        return new DeliveryLimits(64, 16_000_000, outputTimeout, handledAfter, 64, Duration.ofSeconds(10));
    }

    private void restart(DeliveryLimits newLimits) throws Exception {
        gateway.close();
        gateway = new Gateway(wires, newLimits, YML);
    }
}
