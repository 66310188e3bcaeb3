package io.aion.replicator;

import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.replicator.store.KanbanStore;
import io.aion.spring.AionMeter;
import io.aion.topology.Names;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;

/** A running replicator with its store and metrics. */
record Running(Replicator replicator, KanbanStore store, ReplicatorMetrics progress, MeterRegistry meters)
        implements AutoCloseable {

    static Running start(String broker, String storeUrl) {
        return start(broker, storeUrl, Duration.ofSeconds(60));
    }

    /**
     * Starts a replicator.
     *
     * @param firstAnswer how long it takes to notice a new stream that is shorter than the stored position
     */
    static Running start(String broker, String storeUrl, Duration firstAnswer) {
        LogReaderSettings settings = new LogReaderSettings(
                Names.LOG_STREAM,
                64,
                Duration.ofMillis(5),
                500,
                4 << 20,
                Duration.ofMillis(50),
                firstAnswer,
                Duration.ofMillis(50),
                Duration.ofMillis(500));
        KanbanStore store = Stores.open(storeUrl);
        MeterRegistry meters = new SimpleMeterRegistry();
        ReplicatorMetrics progress = new ReplicatorMetrics(meters);
        Replicator replicator = new Replicator(
                Names.LOG_STREAM,
                new LogReader(new BrokerAddress(broker), "replicator test", settings),
                store,
                progress,
                batch -> {},
                Clock.systemUTC());
        replicator.start();
        return new Running(replicator, store, progress, meters);
    }

    long count(AionMeter counter) {
        return (long) meters.get(counter.meterName()).counter().count();
    }

    @Override
    public void close() {
        replicator.close();
        store.close();
    }
}
