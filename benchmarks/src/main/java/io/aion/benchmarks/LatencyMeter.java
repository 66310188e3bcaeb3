package io.aion.benchmarks;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Measures the latency from sending a message until its handler is called, at a constant rate. */
final class LatencyMeter {

    private static final long MAX_LATENCY_NANOS = Duration.ofSeconds(60).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * A ring buffer of send times, indexed by the tag (serial number) that each message carries. Its length is a power
     * of two, so a bit mask wraps the index.
     */
    private final long[] sentAtNanos = new long[1 << 20];

    private final AtomicLong receivedCount = new AtomicLong();
    // The histograms keep three significant digits.
    private volatile Histogram histogram = new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
    private long lastTag;

    /** Starts receiving from the pair, which is a sender and a receiver connected through RabbitMQ. */
    void attach(ClientPair pair) throws Exception {
        pair.receive(receivedTag -> {
            histogram.recordValue(Math.min(
                    MAX_LATENCY_NANOS, System.nanoTime() - sentAtNanos[(int) receivedTag & (sentAtNanos.length - 1)]));
            this.receivedCount.incrementAndGet();
        });
    }

    /** Sends {@code count} messages at the rate {@code perSecond}, and returns their latencies. */
    Histogram measureRound(ClientPair pair, int count, int perSecond, int bytes) throws Exception {
        Histogram latencies = new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
        histogram = latencies;
        long receivedBefore = receivedCount.get();
        long intervalNanos = 1_000_000_000L / perSecond;
        long dueNanos = System.nanoTime();
        for (int i = 0; i < count; i++) {
            dueNanos += intervalNanos;
            while (System.nanoTime() < dueNanos) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            lastTag++;
            sentAtNanos[(int) lastTag & (sentAtNanos.length - 1)] = System.nanoTime();
            pair.send(lastTag, bytes);
        }
        BoundedWait.until(
                () -> receivedCount.get() - receivedBefore >= count, TIMEOUT, "all messages of the round are received");
        return latencies;
    }
}
