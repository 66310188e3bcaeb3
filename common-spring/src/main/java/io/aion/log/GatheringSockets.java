package io.aion.log;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.SocketFactory;

/**
 * Sockets of those who read the log. They let messages gather before they are read: RabbitMQ writes each by itself, and
 * waking two threads for each costs more than what is done with it, at the very moment in which the kanban itself is on its
 * way. What nobody waits for may come a moment later; whoever waits for an answer is {@linkplain #hurry in a hurry}.
 *
 * <p>They also read no further while much of what has come is not taken yet: a prefetch counts kanban, and 256 of the largest are more than
 * the heap of a service.
 */
final class GatheringSockets extends SocketFactory {

    /** Below that, the pause was too short to gather anything: on a quiet device it then lasts five times as long. */
    private static final int FEW_BYTES = 8 << 10;

    private static final int LONGER = 4;

    /** So much may have filled the prefetch or TCP's window. With long pauses, the reader would then never catch up. */
    private static final int MANY_BYTES = 24 << 10;

    private static final long SHORT_PAUSE_NANOS = 5_000_000;

    /** Each follower may have so much, and a batch. With TLS or in a hurry more may come, which then waits in a file. */
    static final long MOST_WAITING_BYTES = 1 << 20;

    private static final long UNTIL_TAKEN_NANOS = 10_000_000;

    private final long pauseNanos;
    private final AtomicInteger hurried = new AtomicInteger();
    private final AtomicLong waiting = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hurry = lock.newCondition();

    /** @param pause how long messages gather, and up to five times as long while there are few */
    GatheringSockets(Duration pause) {
        pauseNanos = pause.toNanos();
    }

    /** From now until {@link #relax} everything is read at once. */
    void hurry() {
        lock.lock();
        try {
            hurried.incrementAndGet();
            hurry.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The answer has come. */
    void relax() {
        hurried.decrementAndGet();
    }

    /** So many bytes more have come and wait to be taken; less than 0 after they were. */
    void waiting(long bytes) {
        waiting.addAndGet(bytes);
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new Gathering(super.getInputStream());
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("RabbitMQ's client connects its sockets itself");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        return createSocket(host.getHostAddress(), port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort) {
        return createSocket(address, port);
    }

    private void gather(long nanos) {
        lock.lock();
        try {
            long left = nanos;
            while (left > 0 && hurried.get() == 0) {
                left = hurry.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private final class Gathering extends FilterInputStream {

        private long sincePause;

        Gathering(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (waiting.get() > MOST_WAITING_BYTES
                    && hurried.get() == 0
                    && !Thread.currentThread().isInterrupted()) {
                gather(UNTIL_TAKEN_NANOS);
            }
            if (hurried.get() == 0 && in.available() < length) {
                long pause = sincePause < MANY_BYTES ? pauseNanos : Math.min(pauseNanos, SHORT_PAUSE_NANOS);
                sincePause = 0;
                gather(pause);
                if (in.available() < FEW_BYTES) {
                    gather(LONGER * pause);
                }
            }
            int read = in.read(bytes, offset, length);
            sincePause += read;
            return read;
        }
    }
}
