package io.aion.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests two followers (readers of the message log) that share one consumer of a real RabbitMQ stream. After any
 * failure, each follower must get every entry once and in order, and both must return to the shared consumer.
 */
@OnRabbitMq
@Tag("more")
class SharedLogTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Clock CLOCK = Clock.systemUTC();
    /** Prefetches 64 messages, and hands over batches of up to 100 messages (kanban) or 1 MiB. */
    private static final LogReaderSettings SETTINGS =
            new LogReaderSettings(Names.LOG_STREAM, 64, SHORT, 100, 1 << 20, SHORT, SOON, PAUSE, PAUSE);

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final SharedLog shared = new SharedLog(new BrokerAddress(host.amqp()), CLOCK);
    private final CollectingHandler first = new CollectingHandler("first");
    private final CollectingHandler second = new CollectingHandler("second");
    private Connection connection;
    private Channel channel;
    private int published;

    @BeforeEach
    void catchUpFromDifferentPositions() throws Exception {
        connect();
        declareLog();
        publish(20, 1);
        shared.start();
        first.follower.start();
        publish(20, 1);
        second.follower.start();
        awaitSharing();
    }

    @AfterEach
    void close() throws Exception {
        first.follower.close();
        second.follower.close();
        shared.close();
        connection.close();
        host.close();
    }

    @Test
    void blockedFollowerDelaysNoOtherFollowerAndMissesNothing() throws Exception {
        int opened = second.opened;
        second.running.acquire();
        // Messages of 1 MiB, four more than a follower's backlog may hold.
        publish((int) (LogTail.MAX_BACKLOG_BYTES >> 20) + 4, 1 << 20);
        first.awaitAll();
        second.running.release();
        awaitSharing();
        assertThat(second.opened)
                .as("the blocked follower has opened its own consumer to catch up")
                .isGreaterThan(opened);
    }

    @Test
    void aFollowerThatFailsResumesAtItsPosition() throws Exception {
        int opened = first.opened;
        second.failing = true;
        publish(5, 1);
        first.awaitAll();
        soon().until(() -> second.follower.state() instanceof LogState.Waiting);
        second.failing = false;
        awaitSharing();
        assertThat(first.opened)
                .as("the healthy follower has not reopened the stream")
                .isEqualTo(opened);
    }

    @Test
    void failedFollowerResumesAndRejoinsWhenMessagesHoldManyKanban() throws Exception {
        publishBatch();
        second.awaitAll();
        second.failing = true;
        publishBatch();
        soon().until(() -> second.follower.state() instanceof LogState.Waiting);

        second.failing = false;

        awaitSharing(this::publishBatch);
    }

    @Test
    void entriesFromAnOutageAreNotSkipped() throws Exception {
        host.closeConnections();
        soon().ignoreExceptions().until(this::connect);
        publish(50, 1);
        awaitSharing();
    }

    /** Each follower keeps a connection beside the shared one, which other code uses to query queue depths. */
    @Test
    void aFollowerReopensItsOwnConnection() throws Exception {
        first.reader.connection().orElseThrow().abort();
        soon().until(() -> first.reader.connection().isPresent());
        awaitSharing();
    }

    @Test
    void followersDetectARecreatedStream() throws Exception {
        channel.queueDelete(Names.LOG_STREAM);
        soon().until(() -> first.follower.state() instanceof LogState.Waiting
                && second.follower.state() instanceof LogState.Waiting);
        declareLog();
        // The new stream is longer than the old one, so the followers find another entry at their position without
        // waiting.
        publish(2 * published, 1);
        awaitSharing();
        assertThat(List.of(first.recreated, second.recreated)).containsOnly(true);
    }

    @Test
    void followersContinueIndependentlyWhenTheSharedConsumerCloses() throws Exception {
        shared.close();
        publish(5, 1);
        first.awaitAll();
        second.awaitAll();
    }

    private void awaitSharing() {
        awaitSharing(() -> publish(1, 1));
    }

    /** Publishes until both followers get the same object, which proves that they share one consumer. */
    private void awaitSharing(Publishing more) {
        soon().until(() -> {
            more.publish();
            first.awaitAll();
            second.awaitAll();
            return first.entries.getLast() == second.entries.getLast();
        });
    }

    private static ConditionFactory soon() {
        return await().atMost(SOON).pollInterval(Duration.ofMillis(20));
    }

    private boolean connect() throws IOException {
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
        return true;
    }

    private void declareLog() throws IOException {
        channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
    }

    /** Publishes {@code count} messages of the given size, with consecutive IDs such as "k0". */
    private void publish(int count, int bytes) throws Exception {
        for (int i = 0; i < count; i++) {
            AMQP.BasicProperties named = new AMQP.BasicProperties.Builder()
                    .messageId("k" + published++)
                    .build();
            channel.basicPublish("", Names.LOG_STREAM, named, new byte[bytes]);
        }
        channel.waitForConfirmsOrDie(SOON.toMillis());
    }

    /** Publishes a batch with more kanban than a follower reads at a time. */
    private void publishBatch() throws Exception {
        List<LogBatch.KanbanCopy> copies = IntStream.range(0, SETTINGS.batchKanban() + 50)
                .mapToObj(_ -> new LogBatch.KanbanCopy(
                        "default.1", Trail.first("k" + published++, "a", 1, 1), new byte[] {'{', '}'}))
                .toList();
        channel.queueBind(Names.LOG_STREAM, "amq.fanout", "");
        channel.basicPublish(
                "amq.fanout",
                Names.batchKey(1),
                TrailHeaders.toProperties("a", 1, 1, LogBatch.CONTENT_TYPE),
                LogBatch.write(copies));
        channel.waitForConfirmsOrDie(SOON.toMillis());
    }

    private interface Publishing {
        void publish() throws Exception;
    }

    private final class CollectingHandler implements LogHandler {

        final LogReader reader;
        final LogFollower follower;
        final List<LogEntry> entries = new CopyOnWriteArrayList<>();
        /** A test takes the permit to block the handler. */
        final Semaphore running = new Semaphore(1);

        volatile boolean failing;
        volatile boolean recreated;
        /** How often the follower has opened the stream. */
        volatile int opened;

        CollectingHandler(String name) {
            reader = shared.createReader(name, SETTINGS);
            follower = new LogFollower(reader, this, CLOCK);
        }

        @Override
        public LogStart startPoint() {
            LogStart oldest = new LogStart.Oldest();
            return entries.isEmpty() ? oldest : new LogStart.After(LogPosition.of(entries.getLast()), oldest);
        }

        @Override
        public void onOpened(long missed) {
            opened++;
        }

        @Override
        public void onRecreated() {
            recreated = true;
        }

        @Override
        public void handle(List<LogEntry> batch) throws IOException {
            running.acquireUninterruptibly();
            running.release();
            if (failing) {
                throw new IOException("the store is away");
            }
            entries.addAll(batch);
        }

        /** Waits until every published message has arrived, and checks that each came once and in order. */
        void awaitAll() {
            soon().until(() -> entries.size() >= published);
            assertThat(entries.stream().map(LogEntry::id))
                    .isEqualTo(
                            IntStream.range(0, published).mapToObj(i -> "k" + i).toList());
        }
    }
}
