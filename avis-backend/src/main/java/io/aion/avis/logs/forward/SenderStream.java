package io.aion.avis.logs.forward;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/**
 * The input stream of a log sender. Pauses briefly between messages, so that the thread reads several lines at once
 * instead of waking up for every line.
 */
final class SenderStream extends FilterInputStream {

    /** Users do not notice this delay. At 100 lines per second, five lines are read at once. */
    private static final long PAUSE_MILLIS = 50;

    private final LineFlusher flusher;
    private final boolean pauses;
    /** Whether a message has ended since the last read. */
    private boolean betweenMessages;
    /** Whether the last read consumed all available data. */
    private boolean drained;

    /** Flushes the lines that have been read. */
    interface LineFlusher {
        void run() throws IOException;
    }

    /**
     * Wraps a sender's stream.
     *
     * @param pauses whether to pause; must be false with TLS, where a short read does not mean that no data is waiting
     * @param flusher called between messages, before a read that may block
     */
    SenderStream(InputStream in, boolean pauses, LineFlusher flusher) {
        super(in);
        this.pauses = pauses;
        this.flusher = flusher;
    }

    void messageEnded() {
        betweenMessages = true;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (betweenMessages) {
            betweenMessages = false;
            flusher.run();
            if (pauses && drained) {
                pause();
            }
        }
        int read = super.read(bytes, from, length);
        drained = read < length;
        return read;
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
