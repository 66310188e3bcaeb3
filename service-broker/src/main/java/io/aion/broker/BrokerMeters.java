package io.aion.broker;

import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.InstanceView;
import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.aion.topology.Names.Instance;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Publishes the states of instances and the duration of reconciliation as meters. */
final class BrokerMeters implements MeterSource {

    private static final List<String> STATES =
            List.of("running", "starting", "waiting", "stopped", "backing-off", "draining", "no-command", "failed");

    private final InstanceReconciler reconciler;
    private final MeterRegistry registry;
    private final BoundedMeters<Instance> instanceMeters;
    private volatile Map<Instance, InstanceSample> samples = Map.of();
    private volatile Map<String, Long> countByState = Map.of();

    BrokerMeters(TopologyReconciler topology, InstanceReconciler reconciler, MeterRegistry registry, int maxInstances) {
        this.reconciler = reconciler;
        this.registry = registry;
        this.instanceMeters = new BoundedMeters<>(registry, "broker", maxInstances, this::createMeters);
        STATES.forEach(state -> AionMeter.INSTANCES.gauge(registry, () -> countByState.getOrDefault(state, 0L), state));
        AionMeter.REACHABLE.gauge(registry, () -> topology.isReachable() ? 1 : 0);
        AionMeter.REFUSED.gauge(registry, () -> topology.status().refused().size());
        topology.setPassListener(AionMeter.RESYNC.timer(registry, "topology")::record);
        reconciler.setPassListener(AionMeter.RESYNC.timer(registry, "instances")::record);
    }

    @Override
    public void refresh() {
        List<InstanceView> views = reconciler.instances();
        countByState = views.stream().collect(Collectors.groupingBy(InstanceView::state, Collectors.counting()));
        // With `multiple: yes`, an instance runs as several copies. They share one time series.
        samples = views.stream()
                .collect(Collectors.toUnmodifiableMap(
                        BrokerMeters::instanceOf, InstanceSample::of, InstanceSample::merge));
        instanceMeters.update(
                views.stream().map(BrokerMeters::instanceOf).distinct().toList());
    }

    private List<Meter> createMeters(Instance instance) {
        String number = Integer.toString(instance.number());
        return List.of(
                AionMeter.RUNNING.gauge(
                        registry, () -> sampleOf(instance).running() ? 1 : 0, instance.service(), number),
                AionMeter.RESTARTS.counter(
                        registry, this, meters -> meters.sampleOf(instance).restarts(), instance.service(), number));
    }

    private InstanceSample sampleOf(Instance instance) {
        return samples.getOrDefault(instance, new InstanceSample(false, 0));
    }

    private static Instance instanceOf(InstanceView view) {
        return new Instance(view.name(), view.number());
    }

    private record InstanceSample(boolean running, int restarts) {
        static InstanceSample of(InstanceView view) {
            return new InstanceSample(view.up(), view.restarts());
        }

        InstanceSample merge(InstanceSample other) {
            return new InstanceSample(running || other.running, Math.max(restarts, other.restarts));
        }
    }
}
