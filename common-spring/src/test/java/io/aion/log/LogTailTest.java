package io.aion.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rabbitmq.client.AMQP;
import io.aion.log.LogTail.TailListener;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the buffer that passes the newest entries of the message log from one shared consumer to several readers
 * (followers). A follower joins at the last offset that it has read, and gets a listener. A listener that falls too far
 * behind is detached, and then returns null.
 */
class LogTailTest {

    private static final Duration NONE = Duration.ZERO;
    /** Only the batch limits matter here: 3 entries, or 1 MiB. */
    private static final LogReaderSettings SETTINGS =
            new LogReaderSettings("log", 64, NONE, 3, 1 << 20, NONE, NONE, NONE, NONE);

    private final LogTail tail = new LogTail();

    @Test
    void listenerGetsTheEntriesAfterItsPositionInItsOwnBatchSize() throws Exception {
        append(0, 4, 1);
        TailListener listener = join(1);
        append(4, 6, 1);
        assertThat(nextOffsets(listener)).containsExactly(2L, 3L, 4L);
        assertThat(nextOffsets(listener)).containsExactly(5L);
        assertThat(nextOffsets(listener)).isEmpty();
    }

    @Test
    void onlyARecentEntryOfTheSameStreamCanBeJoined() {
        int end = LogTail.MAX_RECENT_ENTRIES + 1;
        append(0, end, 1);
        assertThat(tail.join(position(1), SETTINGS)).isNotNull();
        assertThat(tail.join(position(0), SETTINGS)).as("too old").isNull();
        assertThat(tail.join(position(end), SETTINGS)).as("not read yet").isNull();
        assertThat(tail.join(new LogPosition(1, "other"), SETTINGS))
                .as("another ID at this offset, as in a recreated stream")
                .isNull();
    }

    @Test
    void recentEntriesAreKeptOnlyAfterAnAttemptToJoin() throws Exception {
        long end = LogTail.MAX_BACKLOG_ENTRIES + 1;
        append(0, end, 1);
        // Nobody has tried to join for so long that only the newest entry is kept. This attempt ends that state.
        assertThat(tail.join(position(end - 2), SETTINGS)).isNull();

        append(end, end + 2, 1);

        assertThat(nextOffsets(join(end - 1))).containsExactly(end, end + 1);
    }

    @Test
    void aListenerWithTooManyEntriesIsDetached() throws Exception {
        append(0, 1, 1);
        TailListener slow = join(0);
        append(1, 1 + LogTail.MAX_BACKLOG_ENTRIES, 1);
        assertThat(nextOffsets(slow)).containsExactly(1L, 2L, 3L);
        // Three entries were taken, so four more exceed the limit by one.
        append(1 + LogTail.MAX_BACKLOG_ENTRIES, 5 + LogTail.MAX_BACKLOG_ENTRIES, 1);
        assertThat(slow.next(NONE)).isNull();
    }

    @Test
    void listenerWithTooManyBytesIsDetachedAndOthersContinue() throws Exception {
        append(0, 1, 1);
        TailListener slow = join(0);
        TailListener fast = join(0);
        // Each entry is a quarter of the limit, so the fifth exceeds it.
        for (long offset = 1; offset <= 5; offset++) {
            append(offset, offset + 1, (int) LogTail.MAX_BACKLOG_BYTES / 4);
            assertThat(nextOffsets(fast)).containsExactly(offset);
        }
        assertThat(slow.next(NONE)).isNull();
    }

    @Test
    void listenerCannotReadAcrossAnInterruption() {
        append(0, 2, 1);
        TailListener listener = join(0);
        tail.onFailure();
        append(7, 9, 1);
        assertThatExceptionOfType(LogUnavailableException.class).isThrownBy(() -> listener.next(NONE));
        assertThat(tail.join(position(1), SETTINGS)).isNull();
    }

    /** Appends the entries with offsets from {@code from} to {@code to} (exclusive), each with a body of this size. */
    private void append(long from, long to, int bytes) {
        byte[] body = new byte[bytes];
        tail.handle(LongStream.range(from, to)
                .mapToObj(offset -> new LogEntry(
                        offset,
                        1,
                        new AMQP.BasicProperties.Builder()
                                .messageId("k" + offset)
                                .build(),
                        "",
                        "",
                        body))
                .toList());
    }

    private TailListener join(long offset) {
        return requireNonNull(tail.join(position(offset), SETTINGS));
    }

    private static LogPosition position(long offset) {
        return new LogPosition(offset, "k" + offset);
    }

    /** Returns the offsets in the listener's next batch. */
    private static List<Long> nextOffsets(TailListener listener) throws Exception {
        return requireNonNull(listener.next(NONE)).stream()
                .map(LogEntry::offset)
                .toList();
    }
}
