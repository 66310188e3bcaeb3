package io.aion.replicator;

import io.aion.replicator.store.WriteCounts;
import io.aion.spring.AionMeter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.DoubleSupplier;

/** The metrics of the replicator. Only one thread updates them. */
public final class ReplicatorProgress {

    private final Counter written;
    private final Counter repeated;
    private final Counter bad;
    private final Counter missed;
    private final Counter attempts;
    private final DistributionSummary batches;
    private volatile DoubleSupplier behindSeconds = () -> 0;

    public ReplicatorProgress(MeterRegistry registry) {
        written = AionMeter.WRITTEN.counter(registry);
        repeated = AionMeter.KNOWN.counter(registry);
        bad = AionMeter.BAD.counter(registry);
        missed = AionMeter.MISSED.counter(registry);
        attempts = AionMeter.ATTEMPTS.counter(registry);
        batches = AionMeter.BATCH.summary(registry);
        AionMeter.BEHIND.gauge(registry, () -> behindSeconds.getAsDouble());
    }

    void recordBatch(int size, int unreadable) {
        batches.record(size);
        bad.increment(unreadable);
    }

    void recordFlush(WriteCounts kanban) {
        written.increment(kanban.added());
        repeated.increment(kanban.known());
    }

    void setLagSource(DoubleSupplier seconds) {
        behindSeconds = seconds;
    }

    /** Records entries that RabbitMQ deleted from the stream before the replicator could read them. */
    void recordMissed(long entries) {
        missed.increment(entries);
    }

    void recordRetry() {
        attempts.increment();
    }

    /** Returns the number of kanban read from the stream, flushed or not. */
    public long read() {
        return (long) batches.totalAmount();
    }
}
