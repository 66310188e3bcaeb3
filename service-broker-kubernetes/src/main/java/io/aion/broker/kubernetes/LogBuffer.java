package io.aion.broker.kubernetes;

import io.aion.broker.runtime.PartialLines;
import io.aion.threads.Monitors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Buffers the log stream of a pod until it is read. A write fails if the buffer stays full for the timeout. */
final class LogBuffer extends OutputStream {

    /** The number of unread bytes above which the writer blocks. */
    private static final int CAPACITY_BYTES = 256 * 1024;

    private final Duration timeout;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private boolean closed;
    /** The number of bytes that the previous call of {@link #takeAvailable} left in the buffer. */
    private int leftoverBytes;

    LogBuffer(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            Monitors.await(this, timeout, () -> pending.size() <= CAPACITY_BYTES || closed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (closed || pending.size() > CAPACITY_BYTES) {
            throw new IOException("the client has stopped reading the pod's log");
        }
        pending.write(bytes, offset, length);
    }

    /** Removes and returns all complete lines. A partial line stays in the buffer, even if it fills the buffer. */
    synchronized String takeLines() {
        byte[] buffered = pending.toByteArray();
        return take(buffered, lastLineEnd(buffered));
    }

    /**
     * Removes and returns all complete lines. If there are none, returns the partial line, provided that it fills the
     * buffer or has not grown since the last call.
     */
    synchronized String takeAvailable(List<String> secrets) {
        byte[] buffered = pending.toByteArray();
        int end = lastLineEnd(buffered);
        if (end == 0 && (buffered.length > CAPACITY_BYTES || buffered.length == leftoverBytes)) {
            // Avoid cutting through a secret, which could then not be masked, unless the full buffer leaves no other
            // choice.
            end = PartialLines.safeLength(buffered, buffered.length, secrets);
            end = end == 0 && buffered.length > CAPACITY_BYTES ? buffered.length : end;
        }
        leftoverBytes = buffered.length - end;
        return take(buffered, end);
    }

    synchronized boolean isEmpty() {
        return pending.size() == 0;
    }

    synchronized boolean hasNoCompleteLine() {
        return pending.toString(StandardCharsets.UTF_8).indexOf('\n') < 0;
    }

    /** Makes all current and future writes fail. */
    synchronized void rejectWrites() {
        closed = true;
        notifyAll();
    }

    private static int lastLineEnd(byte[] buffered) {
        int end = buffered.length;
        while (end > 0 && buffered[end - 1] != '\n') {
            end--;
        }
        return end;
    }

    private String take(byte[] buffered, int end) {
        pending.reset();
        pending.write(buffered, end, buffered.length - end);
        notifyAll();
        return new String(buffered, 0, end, StandardCharsets.UTF_8);
    }
}
