package io.aion.send;

import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.MeterSource;
import io.aion.spring.PipelineTrouble;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Exports the ongoing health alerts (troubles) as metrics. Omits events such as a restart, because they are already
 * over.
 */
final class TroubleMeters implements MeterSource {

    private final Supplier<List<DeviceTrouble>> alertSupplier;
    private final Duration refreshInterval;
    private final BoundedMeters<List<String>> meters;
    private long refreshedAtNanos = System.nanoTime();
    private volatile double alertCount = Double.NaN;

    TroubleMeters(
            Supplier<List<DeviceTrouble>> alertSupplier,
            Duration refreshInterval,
            MeterRegistry registry,
            int maxMeters) {
        this.alertSupplier = alertSupplier;
        this.refreshInterval = refreshInterval;
        meters = new BoundedMeters<>(
                registry,
                "troubles",
                maxMeters,
                tags -> List.of(AionMeter.TROUBLE.gauge(registry, () -> 1, tags.toArray(String[]::new))));
        AionMeter.TROUBLES.gauge(registry, () -> alertCount);
    }

    @Override
    public void refresh() {
        if (System.nanoTime() - refreshedAtNanos < refreshInterval.toNanos()) {
            return;
        }
        refreshedAtNanos = System.nanoTime();
        List<List<String>> tagsOfAlerts = alertSupplier.get().stream()
                .filter(alert -> !alert.kind().isEvent())
                .map(TroubleMeters::gaugeTags)
                .distinct()
                .toList();
        meters.update(tagsOfAlerts);
        alertCount = tagsOfAlerts.size();
    }

    /**
     * Returns the tags of an alert's gauge. The alert code comes from {@link DeviceTrouble#identity}, which maps the
     * code {@code crashing} to {@code down}. A crash loop alternates between these two codes. Without the mapping, each
     * change would restart the timer of an alerting rule in the monitoring system.
     */
    private static List<String> gaugeTags(DeviceTrouble alert) {
        PipelineTrouble kind = PipelineTrouble.ofCode(alert.identity().getFirst());
        return List.of(kind.code(), kind.severity(), alert.subject(), alert.worker());
    }
}
