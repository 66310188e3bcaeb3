package io.aion.spring;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Registers and removes metrics for a changing set of items, such as instances. It limits the number of items, because
 * each costs memory here and in the monitoring system. Not thread-safe.
 *
 * @param <K> the key of an item
 */
public final class BoundedMeters<K> {

    private final MeterRegistry registry;
    private final int max;
    private final Function<K, List<Meter>> factory;
    private final Map<K, List<Meter>> meters = new HashMap<>();
    private volatile int hidden;

    /**
     * Creates an empty set.
     *
     * @param part this set's label in the gauge {@link AionMeter#HIDDEN}, which counts the items beyond the limit
     * @param max the maximum number of items with metrics
     * @param factory registers the metrics of one item
     */
    public BoundedMeters(MeterRegistry registry, String part, int max, Function<K, List<Meter>> factory) {
        this.registry = registry;
        this.max = max;
        this.factory = factory;
        AionMeter.HIDDEN.gauge(registry, () -> hidden, part);
    }

    /**
     * Updates the set of items. If there are too many, the items that already have metrics keep them, and the others
     * get metrics in the given order.
     */
    public void update(Collection<K> items) {
        Set<K> wanted = new HashSet<>(items);
        meters.entrySet().removeIf(entry -> {
            boolean gone = !wanted.contains(entry.getKey());
            if (gone) {
                entry.getValue().forEach(registry::remove);
            }
            return gone;
        });
        for (K item : items) {
            if (meters.size() < max && !meters.containsKey(item)) {
                meters.put(item, factory.apply(item));
            }
        }
        hidden = wanted.size() - meters.size();
    }
}
