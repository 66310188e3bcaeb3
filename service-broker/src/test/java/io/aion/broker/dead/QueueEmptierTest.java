package io.aion.broker.dead;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import io.aion.broker.dead.QueueEmptier.EmptyingProgress;
import io.aion.broker.rabbit.Owners;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.topology.Files;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.log.PurgeNotice;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.ServicesFile;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code QueueEmptier} empties the input queues of a microservice, on a real RabbitMQ. It either drops the
 * kanban (messages) or sets them aside in the dead-letter queue. 100 kanban wait for instance 1 of "slow", and one for
 * instance 2.
 */
@OnRabbitMq
class QueueEmptierTest {

    private static final String FIRST_INSTANCE_QUEUE = "before.slow.001";
    private static final Clock CLOCK = Clock.systemUTC();

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final DeadLetters letters = new DeadLetters(
            new BrokerAddress(host.amqp()),
            new DeadLetterSettings(
                    200, 1_000_000, 1_000_000, Path.of(System.getProperty("java.io.tmpdir")), Duration.ofSeconds(20)),
            Set::of,
            reason -> reason,
            ServicesFile::empty,
            CLOCK);
    private TopologyReconciler reconciler;
    private Connection connection;
    private Channel channel;

    @TempDir
    private Path home;

    @BeforeEach
    void open() throws Exception {
        reconciler = Owners.open(host, home);
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
        reconciler.setDesired(Files.file(Files.startup("slow", 2, Map.of())));
        await().until(() -> reconciler.status().inPlace()
                && reconciler.queue("before.slow.002").isPresent());
        publish(1, IntStream.range(0, 100).mapToObj(i -> "k" + i).toList());
        publish(2, List.of("second"));
    }

    @AfterEach
    void close() {
        letters.close();
        reconciler.close();
        connection.abort();
        host.close();
    }

    @Test
    void setAsideIncludesPrefetchedKanbanButNotLaterOnes() throws Exception {
        Channel instance = connection.createChannel();
        List<String> prefetched = prefetchTenIds(instance);
        await().until(() -> prefetched.size() == 10);
        // The callback simulates the instance's restart, which requeues the 10 prefetched kanban.
        EmptyingProgress done = emptyQueues(true, service -> {
            try {
                publish(1, List.of("later"));
                instance.close();
            } catch (IOException | TimeoutException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(done).isEqualTo(new EmptyingProgress(false, 101, ""));
        List<ParkedKanban> dead = letters.list("dead");
        assertThat(dead)
                .extracting(ParkedKanban::id)
                .hasSize(101)
                .startsWith("k0", "k1")
                .endsWith("k99", "second");
        assertThat(dead.getFirst().reason()).isEqualTo("set aside by an operator");

        // A kanban that was set aside can be resent. It then follows "later", which stayed in the queue.
        assertThat(letters.resend("k0")).contains(FIRST_INSTANCE_QUEUE);
        List<String> next = prefetchTenIds(connection.createChannel());
        await().until(() -> next.equals(List.of("later", "k0")));
    }

    @Test
    void dropNeedsNoRestartWithoutAConsumerAndIsLogged() throws Exception {
        List<String> restarted = new CopyOnWriteArrayList<>();
        assertThat(emptyQueues(false, restarted::add)).isEqualTo(new EmptyingProgress(false, 101, ""));
        assertThat(restarted).isEmpty();
        assertThat(letters.list("dead")).isEmpty();
        publish(1, List.of("later"));
        List<String> next = prefetchTenIds(connection.createChannel());
        await().until(() -> next.equals(List.of("later")));
        List<Delivery> log = new CopyOnWriteArrayList<>();
        channel.basicQos(200);
        channel.basicConsume(
                Names.LOG_STREAM, false, Map.of("x-stream-offset", "first"), (tag, entry) -> log.add(entry), tag -> {});
        await().until(() -> log.size() == 103); // 101 drops, and a purge notice for each of the two queues
        Kanban first = KanbanCodec.fromJson(log.getFirst().getBody());
        assertThat(ManualAction.read(first.connectionKey(), first.metadata()))
                .isEqualTo(new ManualAction(ManualAction.DROPPED, new Names.Instance("slow", 1)));
        Delivery last = log.getLast();
        LogEntry notice =
                new LogEntry(0, 0, last.getProperties(), "", last.getEnvelope().getRoutingKey(), last.getBody());
        assertThat(PurgeNotice.read(notice)).contains("slow");
    }

    @Test
    void reportsAConsumerThatStaysAfterTheRestart() throws Exception {
        List<String> prefetched = prefetchTenIds(connection.createChannel());
        await().until(() -> prefetched.size() == 10);
        EmptyingProgress done = emptyQueues(false, service -> {});
        // Only the queue of instance 2 was emptied.
        assertThat(done.count()).isEqualTo(1);
        assertThat(done.trouble()).contains("a consumer that AION did not start is reading " + FIRST_INSTANCE_QUEUE);
    }

    /** Returns the final progress: whether it still runs, the number of kanban removed, and any error. */
    private EmptyingProgress emptyQueues(boolean setAside, QueueEmptier.Restarter restart) {
        QueueEmptier emptier = new QueueEmptier(reconciler, reconciler.mover(), restart, CLOCK);
        assertThat(emptier.start("slow", setAside)).isTrue();
        return await().until(() -> emptier.progress("slow").orElseThrow(), state -> !state.running());
    }

    /** Collects the ids of the first ten kanban of instance 1, without acknowledging them. */
    private static List<String> prefetchTenIds(Channel reader) throws IOException {
        List<String> ids = new CopyOnWriteArrayList<>();
        reader.basicQos(10);
        reader.basicConsume(
                FIRST_INSTANCE_QUEUE,
                false,
                (tag, kanban) -> ids.add(kanban.getProperties().getMessageId()),
                tag -> {});
        return ids;
    }

    private void publish(int number, List<String> ids) throws IOException, InterruptedException, TimeoutException {
        for (String id : ids) {
            Trail trail = Trail.first(id, "camera", 1, Micros.now(CLOCK));
            channel.basicPublish(
                    "before.slow",
                    "" + number,
                    TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                    new byte[] {'{', '}'});
        }
        channel.waitForConfirmsOrDie(60_000);
    }
}
