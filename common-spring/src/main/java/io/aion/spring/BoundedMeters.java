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
    private final int maxItems;
    private final Function<K, List<Meter>> factory;
    private final Map<K, List<Meter>> metersByItem = new HashMap<>();
    private volatile int hiddenCount;

    /**
     * Creates an empty set.
     *
     * @param label this set's label in the gauge {@link AionMeter#HIDDEN}, which counts the items beyond the limit
     * @param maxItems the maximum number of items with metrics
     * @param factory registers the metrics of one item
     */
    public BoundedMeters(MeterRegistry registry, String label, int maxItems, Function<K, List<Meter>> factory) {
        this.registry = registry;
        this.maxItems = maxItems;
        this.factory = factory;
        AionMeter.HIDDEN.gauge(registry, () -> hiddenCount, label);
    }

    /**
     * Updates the set of items. If there are too many, the items that already have metrics keep them, and the others
     * get metrics in the given order.
     */
    public void update(Collection<K> items) {
        Set<K> currentItems = new HashSet<>(items);
        metersByItem.entrySet().removeIf(entry -> {
            boolean isRemoved = !currentItems.contains(entry.getKey());
            if (isRemoved) {
                entry.getValue().forEach(registry::remove);
            }
            return isRemoved;
        });
        for (K item : items) {
            if (metersByItem.size() < maxItems && !metersByItem.containsKey(item)) {
                metersByItem.put(item, factory.apply(item));
            }
        }
        hiddenCount = currentItems.size() - metersByItem.size();
    }
}
