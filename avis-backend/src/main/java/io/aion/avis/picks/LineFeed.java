package io.aion.avis.picks;

import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers new log lines for the {@link Picker} without ever blocking the writer. At startup and after an overflow, the
 * picker reads the missed lines from the store instead.
 */
public final class LineFeed implements LineListener {

    /** The buffer size in bytes. It exceeds the log writer's buffer, so overflows are rare. */
    private static final int BUFFER_BYTES = 4 << 20;
    /** A batch of this size is delivered at once. A smaller one waits briefly, to avoid a wakeup per line. */
    private static final int BATCH_BYTES = 64 << 10;

    private static final long LINGER_MILLIS = 200;

    private List<StoredLine> buffer = new ArrayList<>();
    private int bufferedBytes;
    /** Initially true, because lines may have been stored while the picker was not running. */
    private boolean hasMissedLines = true;

    private boolean wakeRequested;

    @Override
    public synchronized void accept(List<StoredLine> lines) {
        if (hasMissedLines || lines.isEmpty()) {
            return;
        }
        boolean wasEmpty = buffer.isEmpty();
        for (StoredLine line : lines) {
            bufferedBytes += line.line().estimatedBytes();
        }
        if (bufferedBytes > BUFFER_BYTES) {
            clear();
            hasMissedLines = true;
        } else {
            buffer.addAll(lines);
        }
        if (wasEmpty || hasMissedLines || bufferedBytes >= BATCH_BYTES) {
            notifyAll();
        }
    }

    private void clear() {
        buffer = new ArrayList<>();
        bufferedBytes = 0;
    }

    /** Returns whether lines were missed and must be read from the store. */
    synchronized boolean hasMissedLines() {
        return hasMissedLines;
    }

    /** Discards the buffer, and marks lines as missed. */
    synchronized void markMissed() {
        clear();
        hasMissedLines = true;
        notifyAll();
    }

    /** Starts buffering lines again. */
    synchronized void resume() {
        clear();
        hasMissedLines = false;
    }

    /** Makes {@link #poll} return early. */
    synchronized void wake() {
        wakeRequested = true;
        notifyAll();
    }

    /** Returns the lines since the previous call, or an empty list if none arrives within {@code timeoutMillis}. */
    synchronized List<StoredLine> poll(long timeoutMillis) throws InterruptedException {
        awaitBytes(timeoutMillis, 1);
        if (!buffer.isEmpty()) {
            awaitBytes(LINGER_MILLIS, BATCH_BYTES);
        }
        wakeRequested = false;
        List<StoredLine> lines = buffer;
        clear();
        return lines;
    }

    private void awaitBytes(long timeoutMillis, int minBytes) throws InterruptedException {
        Monitors.await(
                this,
                Duration.ofMillis(timeoutMillis),
                () -> bufferedBytes >= minBytes || hasMissedLines || wakeRequested);
    }
}
