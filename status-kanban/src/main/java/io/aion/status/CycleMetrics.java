package io.aion.status;

import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.aion.status.cycle.CycleState;
import io.aion.status.cycle.DelayCause;
import io.aion.status.watch.LiveBoard;
import io.aion.topology.Names.Instance;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Exposes as metrics how often each instance meets its {@code cycle}. A cycle is the period within which the instance
 * must send or handle a kanban.
 */
final class CycleMetrics implements MeterSource {

    private final LiveBoard board;
    private final MeterRegistry registry;
    private final BoundedMeters<Instance> instanceMeters;
    private volatile Map<Instance, CycleState> states = Map.of();

    CycleMetrics(LiveBoard board, MeterRegistry registry, int maxInstances) {
        this.board = board;
        this.registry = registry;
        this.instanceMeters = new BoundedMeters<>(registry, "cycles", maxInstances, this::register);
    }

    @Override
    public void refresh() {
        states = board.cycles().stream()
                .collect(Collectors.toMap(state -> new Instance(state.service(), state.number()), state -> state));
        instanceMeters.update(states.keySet());
    }

    private List<Meter> register(Instance instance) {
        String service = instance.service();
        String number = Integer.toString(instance.number());
        // The goal is a percentage with up to three decimals, and is reported as a fraction: 99.9 becomes 0.999.
        // Rounding it first avoids floating-point noise.
        List<Meter> meters = new ArrayList<>(List.of(
                AionMeter.CYCLE_ON_TIME.gauge(
                        registry, () -> valueOrNaN(instance, CycleMetrics::onTimeFraction), service, number),
                AionMeter.CYCLE_GOAL.gauge(
                        registry,
                        () -> valueOrNaN(instance, state -> Math.round(state.goal() * 1_000) / 100_000.0),
                        service,
                        number),
                AionMeter.CYCLE_LONGEST.gauge(
                        registry, () -> valueOrNaN(instance, CycleMetrics::longestDelaySeconds), service, number)));
        for (DelayCause cause : DelayCause.values()) {
            meters.add(AionMeter.CYCLE_LATE.gauge(
                    registry,
                    () -> valueOrNaN(instance, state -> state.lateCount(cause)),
                    service,
                    number,
                    cause.apiName()));
        }
        return meters;
    }

    private double valueOrNaN(Instance instance, ToDoubleFunction<CycleState> getter) {
        CycleState state = states.get(instance);
        return state == null ? Double.NaN : getter.applyAsDouble(state);
    }

    private static double onTimeFraction(CycleState state) {
        return state.cycles() == 0 ? Double.NaN : (double) (state.cycles() - state.late()) / state.cycles();
    }

    private static double longestDelaySeconds(CycleState state) {
        return state.delays() == null ? Double.NaN : state.delays().longestMs() / 1_000;
    }
}
