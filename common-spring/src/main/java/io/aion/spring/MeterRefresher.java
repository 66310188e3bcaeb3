package io.aion.spring;

import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Periodically refreshes every {@link MeterSource} on one virtual thread. */
final class MeterRefresher implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(MeterRefresher.class);

    private final List<MeterSource> sources;
    private final Duration interval;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("meters"));
    private volatile boolean running;

    MeterRefresher(List<MeterSource> sources, Duration interval) {
        this.sources = sources;
        this.interval = interval;
    }

    @Override
    public void start() {
        running = true;
        if (!sources.isEmpty()) {
            scheduler.repeat(Duration.ZERO, interval, () -> sources.forEach(MeterRefresher::refresh));
        }
    }

    private static void refresh(MeterSource source) {
        try {
            source.refresh();
        } catch (RuntimeException e) {
            LOG.warn("could not refresh the metrics, so they keep their last values: {}", e, e);
        }
    }

    @Override
    public void stop() {
        running = false;
        scheduler.stopGracefully();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
