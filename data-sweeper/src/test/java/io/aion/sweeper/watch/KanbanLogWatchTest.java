package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.log.LogEntry;
import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when the reader of the message (kanban) log considers itself caught up. Without send times, it can only tell
 * from empty polls, each of which calls {@code onIdle}.
 */
class KanbanLogWatchTest {

    private static final LogEntry UNDATED = new LogEntry(
            1, 1, new AMQP.BasicProperties(), "after.camera", "default.1", "{}".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path home;

    /** Plain RabbitMQ clients do not set a send time on a kanban. */
    @Test
    void watchCatchesUpWhileKanbanWithoutASendTimeArrive() {
        Clock clock = Clock.systemUTC();
        // The test passes the entries to the watch, which never connects.
        try (KanbanLogWatch watch = new KanbanLogWatch(
                LogReaderFactory.unshared(new BrokerAddress("amqp://guest:guest@127.0.0.1:1/none")),
                new QueuedKanbanState(WatchSettings.DEFAULT, clock),
                new DataPaths(home),
                clock)) {
            for (int i = 0; i < 20; i++) {
                watch.handle(List.of(UNDATED));
                watch.onIdle();
                watch.handle(List.of(UNDATED));
            }
            assertThat(watch.isCaughtUp()).as("much comes, with gaps").isFalse();
            for (int second = 0; second < 3; second++) {
                watch.handle(List.of(UNDATED));
                for (int poll = 0; poll < 4; poll++) {
                    watch.onIdle();
                }
            }
            assertThat(watch.isCaughtUp()).as("one comes each second").isTrue();
        }
    }
}
