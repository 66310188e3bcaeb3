package io.aion.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests where a follower (a reader of the message log) starts on a real RabbitMQ stream, and how it resumes after
 * failures. Messages, called kanban, are numbered, and each range {@code from, to} excludes its end.
 */
@OnRabbitMq
class LogFollowerTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Clock CLOCK = Clock.systemUTC();
    private static final LogStart OLDEST = new LogStart.Oldest();
    private static final LogReaderSettings SETTINGS = settings(SOON);

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private Connection connection;
    private Channel channel;

    @BeforeEach
    void open() throws Exception {
        connect();
        declareLog();
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
        host.close();
    }

    @Test
    void startsAtTheOldestEntryTheNextEntryOrAGivenTime() throws Exception {
        publish(0, 5);
        Instant moment = CLOCK.instant().plusSeconds(2);
        // The margin of 2 s is needed because the start time has a precision of whole seconds.
        await().until(() -> CLOCK.instant().isAfter(moment));
        publish(5, 10);
        try (RecordingHandler all = follow(OLDEST);
                RecordingHandler since = follow(new LogStart.Since(moment));
                RecordingHandler now = follow(new LogStart.Now())) {
            all.awaitIds(0, 10);
            since.awaitIds(5, 10);
            await().atMost(SOON).until(() -> now.follower.state() instanceof LogState.Reading);
            publish(10, 12);
            all.awaitIds(0, 12);
            since.awaitIds(5, 12);
            now.awaitIds(10, 12);
        }
    }

    @Test
    void resumesAfterTheLastHandledEntryWhenTheConnectionIsLost() throws Exception {
        publish(0, 50);
        try (RecordingHandler handler = follow(OLDEST)) {
            handler.awaitIds(0, 50);
            host.closeConnections();
            await().atMost(SOON).ignoreExceptions().until(this::connect);
            publish(50, 100);
            handler.awaitIds(0, 100);
        }
    }

    @Test
    void redeliversEntriesThatTheHandlerFailedOn() throws Exception {
        publish(0, 3);
        try (RecordingHandler handler = follow(OLDEST)) {
            handler.awaitIds(0, 3);
            handler.fault = "the disk is full";
            publish(3, 4);
            await().atMost(SOON)
                    .until(() -> handler.follower.state() instanceof LogState.Waiting waiting
                            && waiting.reason().equals("the disk is full"));
            handler.fault = "";
            publish(4, 6);
            handler.awaitIds(0, 6);
            assertThat(handler.interruptions).isNotEmpty();
        }
    }

    @Test
    void resumesAfterTheHandlerRanOutOfMemory() throws Exception {
        try (RecordingHandler handler = follow(OLDEST)) {
            handler.fullHeap = true;
            publish(0, 3);
            handler.awaitIds(0, 3);
            assertThat(handler.interruptions).hasSize(1);
        }
    }

    /** The prefetch limit alone would allow 64 kanban of 1 MiB, which would not fit into the heap of a service. */
    @Test
    void pausesReadingWhileLargeKanbanArePending() throws Exception {
        int kanban = 60; // fewer than are fetched ahead, so only their size can stop the reader
        int size = 1 << 20;
        publish(0, kanban, new byte[size]);
        try (LogReader reader = new LogReader(new BrokerAddress(host.amqp()), "test", SETTINGS);
                LogSubscription subscription = reader.open(OLDEST)) {
            await().atMost(SOON).until(() -> subscription.pendingBytes() > BatchingSocketFactory.MAX_PENDING_BYTES);
            // The reader stays paused, and does not fetch the rest.
            await().during(Duration.ofSeconds(1))
                    .atMost(SOON)
                    .until(() -> subscription.pendingBytes() < (long) kanban * size);
            List<String> ids = new ArrayList<>();
            while (ids.size() < kanban) {
                subscription.next(SOON).forEach(entry -> ids.add(entry.id()));
            }
            assertThat(ids)
                    .isEqualTo(IntStream.range(0, kanban).mapToObj(i -> "k" + i).toList());
        }
    }

    @Test
    void recreatedStreamIsReadFromTheHandlersStartPoint() throws Exception {
        publish(0, 20);
        // The new stream is shorter, so only this timeout reveals that it was recreated.
        try (RecordingHandler handler = follow(OLDEST, settings(Duration.ofSeconds(2)))) {
            handler.awaitIds(0, 20);
            channel.queueDelete(Names.LOG_STREAM);
            await().atMost(SOON).until(() -> handler.follower.state() instanceof LogState.Waiting);
            assertThat(handler.recreated).isFalse();
            declareLog();
            publish(20, 23);
            handler.awaitIds(0, 23);
            assertThat(handler.recreated).isTrue();
            // The follower also reports that it has caught up.
            await().atMost(SOON).until(() -> handler.idle);
        }
    }

    /**
     * An entry without a message ID gets one that is derived from the entry. Stored positions contain it, so it must
     * never change.
     */
    @Test
    void derivedIdOfAnEntryHasAFixedValue() {
        LogEntry entry =
                new LogEntry(42, 1, new AMQP.BasicProperties(), "after.camera", "default.1", new byte[] {1, 2, 3});
        assertThat(entry.id()).isEqualTo("677bd7ad-f2fb-8691-851f-9efe5cd59d11");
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

    /** Publishes one message for each number in the range, with IDs such as "k0". */
    private void publish(int from, int to) throws Exception {
        publish(from, to, new byte[] {1});
    }

    private void publish(int from, int to, byte[] body) throws Exception {
        for (int i = from; i < to; i++) {
            AMQP.BasicProperties named =
                    new AMQP.BasicProperties.Builder().messageId("k" + i).build();
            channel.basicPublish("", Names.LOG_STREAM, named, body);
        }
        channel.waitForConfirmsOrDie(SOON.toMillis());
    }

    private static LogReaderSettings settings(Duration firstEntryTimeout) {
        // Stream, prefetch, read delay, entries and bytes per batch, linger, timeout, first and maximum backoff
        return new LogReaderSettings(
                Names.LOG_STREAM,
                64,
                Duration.ofMillis(5),
                100,
                1 << 20,
                Duration.ZERO,
                firstEntryTimeout,
                Duration.ofMillis(50),
                Duration.ofMillis(200));
    }

    private RecordingHandler follow(LogStart first) {
        return follow(first, SETTINGS);
    }

    private RecordingHandler follow(LogStart first, LogReaderSettings settings) {
        RecordingHandler handler =
                new RecordingHandler(first, new LogReader(new BrokerAddress(host.amqp()), "test", settings));
        handler.follower.start();
        return handler;
    }

    /** Records the entries and events that it receives. */
    private static final class RecordingHandler implements LogHandler, AutoCloseable {

        final LogFollower follower;
        final List<Instant> interruptions = new CopyOnWriteArrayList<>();
        volatile String fault = "";
        volatile boolean recreated;
        volatile boolean idle;
        volatile boolean fullHeap;
        private final LogStart first;
        private final List<String> ids = new CopyOnWriteArrayList<>();
        private @Nullable LogPosition last;

        RecordingHandler(LogStart first, LogReader reader) {
            this.first = first;
            follower = new LogFollower(reader, this, CLOCK);
        }

        @Override
        public LogStart startPoint() {
            return last == null ? first : new LogStart.After(last, first);
        }

        @Override
        public void handle(List<LogEntry> entries) throws IOException {
            if (fullHeap) {
                fullHeap = false;
                throw new OutOfMemoryError("as the test wants it");
            }
            if (!fault.isEmpty()) {
                throw new IOException(fault);
            }
            idle = false;
            entries.forEach(entry -> ids.add(entry.id()));
            last = LogPosition.of(entries.getLast());
        }

        @Override
        public void onRecreated() {
            recreated = true;
        }

        @Override
        public void onIdle() {
            idle = true;
        }

        @Override
        public void onFailure() {
            interruptions.add(CLOCK.instant());
        }

        /** Waits until exactly these ids have arrived, in order. */
        void awaitIds(int from, int to) {
            List<String> expected =
                    IntStream.range(from, to).mapToObj(i -> "k" + i).toList();
            await().atMost(SOON).untilAsserted(() -> assertThat(ids).isEqualTo(expected));
        }

        @Override
        public void close() {
            follower.close();
        }
    }
}
