package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.handling.KanbanReceiver;
import io.aion.sweeper.waiting.PathHash;
import io.aion.topology.Names;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a dead-lettered message (kanban) keeps its files from deletion, also across a restart of the watch that
 * tracks them. The microservice "failing" rejects every kanban, and "slow" never consumes. In the base class,
 * {@code send(receiver, file)} sends a kanban that lists the file, and {@code why(file)} returns why the file is in
 * use, or "" if it is not.
 */
@Tag("more")
class ParkedKanbanTest extends WatchScene {

    @Test
    void kanbanInTheDeadLetterQueueKeepsItsFilesUntilItIsDropped() throws Exception {
        await("all earlier kanban are handled")
                .atMost(SOON)
                .until(() -> watch.note().isEmpty());
        Files.createDirectory(home.resolve("Data/camera_1/failing"));
        send("slow", "Data/camera_1/slow");
        send("failing", "Data/camera_1/failing");
        try (BrokerConnection receiving = BrokerConnection.open(address, "test");
                KanbanReceiver failing = receive(receiving, "failing")) {
            awaitWhy(
                    "Data/camera_1/failing",
                    "a kanban in the dead-letter queue may need the file (see 'aionctl dead')");
        }

        watch.close();
        watch = start(address);
        assertThat(why("Data/camera_1/failing"))
                .isEqualTo("a kanban in the dead-letter queue may need the file (see 'aionctl dead')");
        assertThat(why("Data/camera_1/slow")).isEqualTo("a kanban for slow-001 needs it");
        long dropped = CLOCK.millis();
        assertThat(channel.basicGet(Names.DEAD, true)).isNotNull();
        awaitWhy("Data/camera_1/failing", "");
        assertThat(why("Data/camera_1/slow")).isEqualTo("a kanban for slow-001 needs it");

        watch.close();
        watch = start(address);
        assertThat(watch.lastUse(PathHash.of("Data/camera_1/failing"))).isGreaterThanOrEqualTo(dropped);
        assertThat(watch.lastUse(PathHash.of("Data/camera_1/other"))).isLessThan(dropped);
    }
}
