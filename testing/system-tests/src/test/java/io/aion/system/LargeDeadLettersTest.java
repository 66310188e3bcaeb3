package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests that AION, with its usual heap of 96 MB, lists dead letters that would not fit into that heap if all were decoded. */
@OnRabbitMq
@Tag("more")
class LargeDeadLettersTest {

    private static final int COUNT = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void listsEveryDeadLetterOfALongList() throws Exception {
        // 80 kB as JSON, but about 2 MB as Java objects.
        Kanban kanban = Kanban.of(Map.of("parts", Collections.nCopies(10_000, Map.of("n", 1))));
        String flow = KanbanId.newFlowId(Clock.systemUTC());
        try (Device device = Device.onShared(folder)) {
            device.apply("microservices: {press: {always: yes}}\n");
            await().atMost(Progress.LIMIT)
                    .until(() -> device.get("/api/topology").path("inPlace").asBoolean());
            try (KanbanSender sender =
                    KanbanSender.open(new BrokerAddress(device.amqp()), SenderSettings.DEFAULT, Clock.systemUTC())) {
                for (int i = 0; i < COUNT; i++) {
                    // Only the first kanban belongs to another flow.
                    String id = KanbanId.newFlowId(Clock.systemUTC());
                    Trail trail = new Trail(id, i == 0 ? id : flow, List.of(), "press", 1, 0, 0, 0, "");
                    sender.send(PublishTarget.forDeadLetters("before.press.001"), kanban, trail)
                            .join();
                }
            }
            assertThat(device.get("/api/dead").values())
                    .hasSize(COUNT)
                    .allSatisfy(letter -> assertThat(
                                    letter.at("/kanban/metadata/parts").size())
                            .isEqualTo(10_000));
            assertThat(device.get("/api/dead?flow=" + flow).values()).hasSize(COUNT - 1);
        }
    }
}
