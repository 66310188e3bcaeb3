package io.aion.status;

import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.aion.status.board.BoardState;
import io.aion.status.board.BoardState.Line;
import io.aion.status.board.BoardState.Totals;
import io.aion.status.watch.LiveBoard;
import io.aion.topology.Names.Instance;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Exposes the numbers of the board, which is the live status of all instances, as metrics. Each {@link Line} of the
 * board describes one instance. A <em>hop</em> is the time from sending a kanban until the next handler is called.
 */
final class BoardMeters implements MeterSource {

    private final LiveBoard board;
    private final MeterRegistry registry;
    private final BoundedMeters<Instance> instanceMeters;
    private volatile Map<Instance, Line> linesByInstance = Map.of();
    private volatile Totals totals;

    BoardMeters(LiveBoard board, MeterRegistry registry, int maxInstances) {
        this.board = board;
        this.registry = registry;
        this.totals = board.snapshot().totals();
        this.instanceMeters = new BoundedMeters<>(registry, "board", maxInstances, this::register);
        AionMeter.FINISHED.counter(registry, this, self -> self.totals.kanban());
        AionMeter.REPEATED.counter(registry, this, self -> self.totals.repeated());
        AionMeter.REORDERED.counter(registry, this, self -> self.totals.reordered());
        // Report NaN instead of a loss of 0 if a full queue may have dropped messages, because those can't be counted.
        AionMeter.LOST.gauge(
                registry, () -> totals.lost() == 0 && totals.lossUnknownSince() != null ? Double.NaN : totals.lost());
        AionMeter.DEAD.gauge(registry, () -> orNaN(totals.dead()));
        AionMeter.UNROUTED.gauge(registry, () -> orNaN(totals.unrouted()));
        AionMeter.HOP_OVERALL.gauge(registry, () -> toSeconds(totals.hopP50Ms()), "0.5");
        AionMeter.HOP_OVERALL.gauge(registry, () -> toSeconds(totals.hopP99Ms()), "0.99");
    }

    @Override
    public void refresh() {
        BoardState state = board.snapshot();
        totals = state.totals();
        linesByInstance = state.services().stream()
                .collect(Collectors.toUnmodifiableMap(
                        line -> new Instance(line.service(), line.number()), Function.identity()));
        instanceMeters.update(state.services().stream()
                .map(line -> new Instance(line.service(), line.number()))
                .toList());
    }

    private List<Meter> register(Instance instance) {
        String service = instance.service();
        String number = Integer.toString(instance.number());
        return List.of(
                AionMeter.IN.counter(registry, this, self -> self.valueOrZero(instance, Line::in), service, number),
                AionMeter.OUT.counter(registry, this, self -> self.valueOrZero(instance, Line::out), service, number),
                AionMeter.WAITING.gauge(
                        registry, () -> valueOrZero(instance, line -> orNaN(line.waiting())), service, number),
                AionMeter.AGE.gauge(
                        registry, () -> valueOrZero(instance, line -> orNaN(line.ageMs()) / 1_000), service, number),
                AionMeter.HOP.gauge(registry, () -> hopSeconds(instance, Line::hopP50Ms), service, number, "0.5"),
                AionMeter.HOP.gauge(registry, () -> hopSeconds(instance, Line::hopP99Ms), service, number, "0.99"));
    }

    private double hopSeconds(Instance instance, Function<Line, @Nullable Double> millis) {
        return valueOrZero(instance, line -> toSeconds(millis.apply(line)));
    }

    private double valueOrZero(Instance instance, ToDoubleFunction<Line> getter) {
        Line line = linesByInstance.get(instance);
        return line == null ? 0 : getter.applyAsDouble(line);
    }

    /** Maps an unknown value to NaN, because zero would look like a measurement. */
    private static double orNaN(@Nullable Long number) {
        return number == null ? Double.NaN : number;
    }

    private static double toSeconds(@Nullable Double millis) {
        return millis == null ? Double.NaN : millis / 1_000;
    }
}
