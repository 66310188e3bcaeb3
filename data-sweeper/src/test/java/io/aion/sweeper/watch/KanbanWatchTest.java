package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.handling.KanbanReceiver;
import io.aion.spring.AionHome;
import io.aion.spring.Notices;
import io.aion.testing.FreePorts;
import io.aion.topology.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests on a real RabbitMQ how the watch decides that a queued message (kanban) still needs a file, so that the file is
 * not deleted. In the base class, {@code send(receiver, file)} sends a kanban that lists the file, and
 * {@code why(file)} returns why the file is in use, or "" if it is not. {@code uncertaintyReason} is empty once the
 * watch knows all queued kanban. Until it has caught up, its {@code note} says that AION "can't see" them.
 */
@Tag("more")
class KanbanWatchTest extends WatchScene {

    @Test
    void fileIsInUseUntilItsKanbanHasCertainlyLeftTheQueue() throws Exception {
        assertThat(watch.uncertaintyReason(0)).isNotEmpty();
        await().atMost(SOON)
                .until(() -> watch.uncertaintyReason(CLOCK.millis()).isEmpty()
                        && !watch.note().contains("can't see"));
        // Nobody consumes from "slow". "detector" logs what it has handled, while "silent" and "busy" only acknowledge.
        // This kanban reaches the log inside a batch.
        logInBatch("slow", "Data/camera_1/batched");
        send("slow", "Data/camera_1/slow");
        send("detector", "Data/camera_1/detector");
        send("silent", "Data/camera_1/silent");
        send("busy", "Data/camera_1/busy");
        awaitWhy("Data/camera_1/batched", "a kanban for slow-001 needs it");
        awaitWhy("Data/camera_1/slow", "a kanban for slow-001 needs it");
        awaitWhy("Data/camera_1/busy", "a kanban for busy-001 needs it");
        awaitWhy("Data/camera_1/silent", "a kanban for silent-001 needs it");
        awaitWhy("Data/camera_1/detector", "a kanban for detector-001 needs it");

        // The number is how many deliveries stay unacknowledged, so the queue of "busy" never becomes empty.
        handleSilently(Names.beforeQueue("silent", 1), 0);
        handleSilently(Names.beforeQueue("busy", 1), 5);
        others.scheduleWithFixedDelay(
                () -> {
                    try {
                        send("busy", "Data/camera_1/other");
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                0,
                100,
                TimeUnit.MILLISECONDS);
        try (BrokerConnection receiving = BrokerConnection.open(address, "test");
                KanbanReceiver detector = receive(receiving, "detector")) {
            awaitWhy("Data/camera_1/detector", "");
            awaitWhy("Data/camera_1/silent", "");
            awaitWhy("Data/camera_1/busy", "");
            assertThat(why("Data/camera_1/other")).isEqualTo("a kanban for busy-001 needs it");
        }
        // Progress in the other queues does not release the file of "slow".
        assertThat(why("Data/camera_1/slow")).isEqualTo("a kanban for slow-001 needs it");
    }

    /** AION's built-in microservices use an exclusive queue, and so do users' programs that wait for replies. */
    @Test
    void anExclusiveQueueKeepsAFileOnlyWhileItHoldsKanban() throws Exception {
        // services.yml does not name this sender, so its kanban may be in any queue.
        String exchange = Names.afterExchange("stranger");
        String exclusive = channel.queueDeclare().getQueue();
        channel.exchangeDeclare(exchange, "topic", true);
        channel.queueBind(Names.LOG_STREAM, exchange, "#");
        channel.queueBind(exclusive, exchange, "#");
        sendFrom("stranger", "default", "Data/camera_1/reply");
        await().during(Duration.ofSeconds(10))
                .atMost(SOON)
                .until(() -> !why("Data/camera_1/reply").isEmpty());

        channel.queuePurge(exclusive);
        awaitWhy("Data/camera_1/reply", "");
    }

    /** Plain RabbitMQ clients do not set a send time on a kanban. */
    @Test
    void watchCatchesUpWhileKanbanWithoutASendTimeArriveContinuously() {
        watch.close();
        byte[] body = new byte[10_000];
        others.scheduleAtFixedRate(
                () -> {
                    try {
                        channel.basicPublish("", Names.LOG_STREAM, null, body);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                0,
                20,
                TimeUnit.MILLISECONDS);
        watch = start(address);
        await().atMost(SOON).until(() -> !watch.note().contains("can't see"));
    }

    @Test
    void aCompleteIndexStaysValidWhileAionKeepsRabbitMqStopped() throws Exception {
        await().atMost(SOON).until(() -> watch.uncertaintyReason(CLOCK.millis()).isEmpty());
        Notices notices = new Notices(new AionHome(home));
        // This notice means that AION has stopped RabbitMQ on purpose, so no kanban can be sent.
        notices.write("blocked.RabbitMQ", "The disk is almost full.");
        // Without the stream, the watch loses its input, as if RabbitMQ had stopped.
        channel.queueDelete(Names.LOG_STREAM);

        await().during(Duration.ofSeconds(12))
                .atMost(Duration.ofSeconds(13))
                .until(() -> watch.uncertaintyReason(CLOCK.millis()).isEmpty());

        notices.remove("blocked.RabbitMQ");
        assertThat(watch.uncertaintyReason(CLOCK.millis())).isNotEmpty();
    }

    @Test
    void fileUseIsUncertainWhileRabbitMqIsUnreachable() {
        watch.close();
        // A deliberate stop of RabbitMQ does not validate an index that was never complete.
        new Notices(new AionHome(home)).write("blocked.RabbitMQ", "The disk is almost full.");
        watch = start(new BrokerAddress("amqp://guest:guest@127.0.0.1:" + FreePorts.next() + "/none"));
        await().atMost(SOON).until(() -> watch.note().contains("did not respond"));
        assertThat(watch.uncertaintyReason(CLOCK.millis()))
                .isEqualTo("AION can't currently determine which kanban are queued");
    }
}
