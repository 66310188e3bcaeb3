package io.aion.log;

import io.aion.threads.Monitors;
import io.aion.threads.Threads;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;

/**
 * Creates the sockets for reading the kanban log from RabbitMQ. They delay each read, so that messages arrive in
 * batches. Waking two threads per message would cost more than processing it, and would compete with the delivery of
 * kanban to microservices. A caller that waits for a response from RabbitMQ calls {@link #disableDelay}.
 *
 * <p>The sockets also stop reading while too much data is unprocessed, because a prefetch of 256 large kanban would
 * exceed a service's heap.
 */
final class BatchingSocketFactory extends SocketFactory {

    /**
     * If fewer bytes than this are available after a delay, there is little traffic. A second delay follows,
     * {@link #LOW_TRAFFIC_DELAY_FACTOR} times as long.
     */
    private static final int LOW_TRAFFIC_BYTES = 8 << 10;

    private static final int LOW_TRAFFIC_DELAY_FACTOR = 4;

    /**
     * If this much was read since the last delay, the prefetch or the TCP window may have been full. The next delay is
     * then short, to let the reader catch up.
     */
    private static final int HIGH_TRAFFIC_BYTES = 24 << 10;

    private static final long SHORT_DELAY_NANOS = 5_000_000;

    /**
     * The number of unprocessed bytes above which reading stops. More may arrive with TLS, which does not use these
     * sockets, or after {@link #disableDelay}. {@link LogSubscription} spools the excess to a file.
     */
    static final long MAX_PENDING_BYTES = 1 << 20;

    private static final long BACKLOG_POLL_NANOS = 10_000_000;

    private final long delayNanos;
    /** The number of callers that have disabled the delay and not yet enabled it again. */
    private final AtomicInteger disableCount = new AtomicInteger();

    private final AtomicLong pendingBytes = new AtomicLong();

    /**
     * Creates a factory.
     *
     * @param readDelay the read delay, which is up to five times longer when there is little traffic
     */
    BatchingSocketFactory(Duration readDelay) {
        delayNanos = readDelay.toNanos();
    }

    /** Disables the delay until {@link #enableDelay}. */
    synchronized void disableDelay() {
        disableCount.incrementAndGet();
        notifyAll();
    }

    /** Ends the effect of one {@link #disableDelay}. */
    void enableDelay() {
        disableCount.decrementAndGet();
    }

    /** Adjusts the count of unprocessed bytes: positive on arrival, and negative after processing. */
    void addPendingBytes(long bytes) {
        pendingBytes.addAndGet(bytes);
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new BatchingInputStream(super.getInputStream());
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

    private synchronized void delay(long nanos) {
        Threads.runUntilInterrupted(() -> Monitors.await(this, Duration.ofNanos(nanos), () -> disableCount.get() != 0));
    }

    private final class BatchingInputStream extends FilterInputStream {

        private long bytesSinceDelay;

        BatchingInputStream(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (pendingBytes.get() > MAX_PENDING_BYTES
                    && disableCount.get() == 0
                    && !Thread.currentThread().isInterrupted()) {
                delay(BACKLOG_POLL_NANOS);
            }
            if (disableCount.get() == 0 && in.available() < length) {
                long nanos =
                        bytesSinceDelay < HIGH_TRAFFIC_BYTES ? delayNanos : Math.min(delayNanos, SHORT_DELAY_NANOS);
                bytesSinceDelay = 0;
                delay(nanos);
                if (in.available() < LOW_TRAFFIC_BYTES) {
                    delay(LOW_TRAFFIC_DELAY_FACTOR * nanos);
                }
            }
            int bytesRead = in.read(bytes, offset, length);
            bytesSinceDelay += bytesRead;
            return bytesRead;
        }
    }
}
