package io.aion.benchmarks;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Measures the latency from sending a message until its handler is called, at a constant rate. */
final class Hop {

    private static final long MAX_NANOS = Duration.ofSeconds(60).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * A ring buffer of send times, indexed by the tag (serial number) that each message carries. Its length is a power
     * of two, so a bit mask wraps the index.
     */
    private final long[] sentAt = new long[1 << 20];

    private final AtomicLong received = new AtomicLong();
    private volatile Histogram histogram = new ConcurrentHistogram(MAX_NANOS, 3);
    private long tag;

    /** Starts receiving from the pair, which is a sender and a receiver connected through RabbitMQ. */
    void attach(Pair pair) throws Exception {
        pair.receive(received -> {
            histogram.recordValue(
                    Math.min(MAX_NANOS, System.nanoTime() - sentAt[(int) received & (sentAt.length - 1)]));
            this.received.incrementAndGet();
        });
    }

    /** Sends {@code count} messages at the rate {@code perSecond}, and returns their latencies. */
    Histogram round(Pair pair, int count, int perSecond, int bytes) throws Exception {
        Histogram latencies = new ConcurrentHistogram(MAX_NANOS, 3);
        histogram = latencies;
        long before = received.get();
        long gap = 1_000_000_000L / perSecond;
        long due = System.nanoTime();
        for (int i = 0; i < count; i++) {
            due += gap;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            tag++;
            sentAt[(int) tag & (sentAt.length - 1)] = System.nanoTime();
            pair.send(tag, bytes);
        }
        BoundedWait.until(() -> received.get() - before >= count, TIMEOUT, "all messages of the round are received");
        return latencies;
    }
}
