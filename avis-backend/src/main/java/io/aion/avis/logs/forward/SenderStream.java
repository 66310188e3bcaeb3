package io.aion.avis.logs.forward;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The input stream of a log sender. Pauses briefly between messages, so that the thread reads several lines at once
 * instead of waking up for every line.
 */
final class SenderStream extends FilterInputStream {

    /** Users do not notice this delay. At 100 lines per second, five lines are read at once. */
    private static final long PAUSE_MILLIS = 50;

    private final LineFlusher flusher;
    private final boolean shouldPause;
    /** Whether a message has ended since the last read. */
    private boolean isBetweenMessages;
    /** Whether the last read consumed all available data. */
    private boolean isDrained;

    /** Flushes the lines that have been read. */
    interface LineFlusher {
        void run() throws IOException;
    }

    /**
     * Wraps a sender's stream.
     *
     * @param shouldPause whether to pause. Must be false with TLS, where more data may be waiting even after a short
     *     read
     * @param flusher called between messages, before a read that may block
     */
    SenderStream(InputStream in, boolean shouldPause, LineFlusher flusher) {
        super(in);
        this.shouldPause = shouldPause;
        this.flusher = flusher;
    }

    void markEndOfMessage() {
        isBetweenMessages = true;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (isBetweenMessages) {
            isBetweenMessages = false;
            flusher.run();
            if (shouldPause && isDrained) {
                InterruptibleIo.await(() -> Thread.sleep(PAUSE_MILLIS));
            }
        }
        int count = super.read(bytes, offset, length);
        isDrained = count < length;
        return count;
    }
}
