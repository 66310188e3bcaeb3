package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.LogMessage;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.topology.Names;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WholeBatchTest {

    private static final Names.Instance SENDER = new Names.Instance("s", 1);
    private static final long NOW = Entries.START + 3_000_000;

    private final List<Trail> trails = LongStream.range(0, 50)
            .mapToObj(i -> Entries.trail(
                    "k" + i,
                    new UUID((Entries.START / 1_000 + i * 50) << 16 | 0x7000, i).toString(),
                    "s",
                    i * 50_000,
                    "p" + i))
            .toList();

    @Test
    void aSummaryGivesTheSameIndexAndKanbanAsTheTrails() {
        byte[] body = KanbanCodec.toJson(Kanban.empty());
        List<LogBatch.Copy> copies = trails.stream()
                .map(trail -> new LogBatch.Copy("default.1", trail, body))
                .toList();

        for (LogEntry message : List.of(
                entry(Names.batchKey(1), LogMessage.batch(SENDER, copies, NOW)),
                entry(Names.receiptKey(1), LogMessage.receipt(SENDER, trails, NOW)))) {
            LogEntry plain =
                    entry(message.routingKey(), new LogMessage(TrailHeaders.write("s", 1, NOW, ""), message.body()));
            WholeBatch bySummary = WholeBatch.of(message, NOW).orElseThrow();
            WholeBatch byTrails = WholeBatch.of(plain, NOW).orElseThrow();

            assertThat(message.summary()).isPresent();
            assertThat(bySummary)
                    .usingRecursiveComparison()
                    .ignoringFields("stored")
                    .isEqualTo(byTrails);
            assertThat(WholeBatch.open(bySummary.stored()))
                    .hasSize(50)
                    .usingRecursiveComparison()
                    .isEqualTo(WholeBatch.open(byTrails.stored()));
        }
    }

    private static LogEntry entry(String routingKey, LogMessage message) {
        return new LogEntry(0, 0, message.properties(), Names.after("s"), routingKey, message.body());
    }
}
