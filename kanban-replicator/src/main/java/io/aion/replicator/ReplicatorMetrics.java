package io.aion.replicator;

import io.aion.replicator.store.WriteCounts;
import io.aion.spring.AionMeter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.DoubleSupplier;

/** The metrics of the replicator. Only one thread updates them. */
public final class ReplicatorMetrics {

    private final Counter writtenKanban;
    private final Counter duplicateKanban;
    private final Counter unreadableKanban;
    private final Counter missedEntries;
    private final Counter retries;
    private final DistributionSummary batchSizes;
    private volatile DoubleSupplier lagSeconds = () -> 0;

    public ReplicatorMetrics(MeterRegistry registry) {
        writtenKanban = AionMeter.WRITTEN.counter(registry);
        duplicateKanban = AionMeter.KNOWN.counter(registry);
        unreadableKanban = AionMeter.BAD.counter(registry);
        missedEntries = AionMeter.MISSED.counter(registry);
        retries = AionMeter.ATTEMPTS.counter(registry);
        batchSizes = AionMeter.BATCH.summary(registry);
        AionMeter.BEHIND.gauge(registry, () -> lagSeconds.getAsDouble());
    }

    void recordBatch(int size, int unreadableCount) {
        batchSizes.record(size);
        unreadableKanban.increment(unreadableCount);
    }

    void recordFlush(WriteCounts counts) {
        writtenKanban.increment(counts.added());
        duplicateKanban.increment(counts.duplicates());
    }

    void setLagSource(DoubleSupplier source) {
        lagSeconds = source;
    }

    /** Records entries that RabbitMQ deleted from the stream before the replicator could read them. */
    void recordMissed(long entryCount) {
        missedEntries.increment(entryCount);
    }

    void recordRetry() {
        retries.increment();
    }

    /** Returns the number of kanban read from the stream, flushed or not. */
    public long readCount() {
        return (long) batchSizes.totalAmount();
    }
}
