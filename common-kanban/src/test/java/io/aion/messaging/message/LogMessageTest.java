package io.aion.messaging.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogMessageTest {

    private static final String FLOW = "019b76da-a800-7000-8000-000000000000";

    @Test
    void theLastRowIsTheExampleOfTheProtocol() {
        LogMessage message = endingWith(copy("default.1", FLOW, Kanban.empty(), "b"));

        assertThat(HexFormat.of()
                        .formatHex((byte[]) message.properties().getHeaders().get("aion-summary")))
                .endsWith(
                        "e40c292c00000061 e70c2de500000062 0000019b76daa800 0000000000000003 0000000000000001 0000000000000002"
                                .replace(" ", ""));
        assertThat(LogBatch.read(message.properties(), message.body())).hasSize(32);
    }

    @Test
    void aBatchThatAionMustOpenHasNoSummary() {
        Kanban plain = Kanban.empty();
        assertThat(List.of(
                        copy("other.1", FLOW, plain, "b"),
                        copy("default.1", "order-7", plain, "b"),
                        copy("default.1", FLOW, plain),
                        copy("default.1", FLOW, plain, "p30"),
                        copy("default.1", FLOW, plain.withFiles("", List.of("a.jpg")), "b"),
                        copy("default.1", FLOW, plain.withFiles("/Data/a_1/today", List.of()), "b"),
                        copy("default.1", FLOW, Kanban.of(Map.of("aion-payloads", List.of())), "b")))
                .allSatisfy(
                        last -> assertThat(BatchSummary.read(endingWith(last).properties()))
                                .isEmpty());
    }

    private static LogMessage endingWith(LogBatch.Copy last) {
        List<LogBatch.Copy> copies = new ArrayList<>();
        for (int i = 0; i < 31; i++) {
            copies.add(copy("default.1", FLOW, Kanban.empty(), "p" + i));
        }
        copies.add(last);
        return LogMessage.batch(new Names.Instance("s", 1), copies, 9);
    }

    private static LogBatch.Copy copy(String key, String flow, Kanban kanban, String... parents) {
        return new LogBatch.Copy(
                key, new Trail("a", flow, List.of(parents), "s", 1, 3, 1, 2, ""), KanbanCodec.toJson(kanban));
    }
}
