package io.aion.spring;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Periodically refreshes every {@link MeterSource} on one virtual thread. */
final class MeterRefresher implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(MeterRefresher.class);

    private final List<MeterSource> sources;
    private final Duration interval;
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private volatile boolean running;

    MeterRefresher(List<MeterSource> sources, Duration interval) {
        this.sources = sources;
        this.interval = interval;
    }

    @Override
    public void start() {
        running = true;
        if (!sources.isEmpty()) {
            Thread.ofVirtual().name("meters").start(this::run);
        }
    }

    private void run() {
        try {
            do {
                sources.forEach(MeterRefresher::refresh);
            } while (!stopSignal.await(interval.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
        stopSignal.countDown();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
