package io.aion.benchmarks;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the throughput from sender to handler, limited only by the number of messages in flight. */
final class ThroughputMeter {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final AtomicLong receivedCount = new AtomicLong();
    private long lastTag;

    void attach(ClientPair pair) throws Exception {
        pair.receive(ignored -> receivedCount.incrementAndGet());
    }

    /** Runs one round and returns the messages per second, timed until the last one is handled. */
    double measureRound(ClientPair pair, int count, int bytes) throws Exception {
        long receivedBefore = receivedCount.get();
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            pair.send(++lastTag, bytes);
        }
        pair.awaitConfirms();
        BoundedWait.until(
                () -> receivedCount.get() - receivedBefore >= count, TIMEOUT, "all " + count + " messages are handled");
        return count / ((System.nanoTime() - start) / 1e9);
    }
}
