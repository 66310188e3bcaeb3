package io.aion.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Some readers get a batch packed and others unpacked. All must agree on its position. */
class LogPositionTest {

    private static LogEntry batch(byte[] body) {
        var properties = TrailHeaders.toProperties("sensor", 1, 1, LogBatch.CONTENT_TYPE);
        return new LogEntry(7, 1, properties, Names.afterExchange("sensor"), Names.batchKey(1), body);
    }

    @Test
    void positionOfABatchIsThatOfItsLastKanban() {
        List<LogBatch.KanbanCopy> copies = new ArrayList<>();
        for (String body : List.of("{}", "", "{\"metadata\":{}}")) {
            String id = "k" + copies.size();
            copies.add(new LogBatch.KanbanCopy("default.1", Trail.first(id, "sensor", 1, 1), body.getBytes(UTF_8)));
            LogEntry message = batch(LogBatch.write(copies));

            assertThat(LogPosition.of(message)).isEqualTo(new LogPosition(7, id));
            assertThat(LogPosition.of(message.unpack().getLast())).isEqualTo(new LogPosition(7, id));
        }
    }

    @Test
    void malformedBatchHasThePositionOfTheWholeMessage() {
        for (String body : List.of("", "\n", "\n\n\n", "{\"key\":\"default.1\",\"id\":\"k\"}\n{}")) {
            LogEntry message = batch(body.getBytes(UTF_8));

            assertThat(LogPosition.of(message)).isEqualTo(new LogPosition(7, message.id()));
        }
    }
}
