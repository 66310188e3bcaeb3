package io.aion.broker.topology;

import io.aion.broker.topology.TopologyAction.Bind;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.broker.topology.TopologyAction.Unbind;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the targets of a routing key atomically. RabbitMQ changes one binding at a time, so a kanban could otherwise
 * reach both the old and the new targets, or neither. An exchange, however, switches to its alternate the moment it
 * loses its last binding. The key is therefore routed through three temporary exchanges, gate, old and new:
 *
 * <pre>
 * route --key--&gt; gate --&gt; old --&gt; the old targets
 *                  '--alternate--&gt; new --&gt; the new targets
 * </pre>
 *
 * <p>Unbinding old from the gate then switches all targets at once. The other steps have no visible effect, because
 * RabbitMQ enqueues a message only once, however many paths lead to a queue.
 *
 * @param opens whether the key had no binding before, so that its kanban went to the source's alternate exchange
 * @param closes whether the key has no binding afterwards
 */
public record RouteSwitch(
        Exchange source, String key, List<Binding> adds, List<Binding> removes, boolean opens, boolean closes) {

    private static final String GATE = Names.SWITCH_PREFIX + "gate";
    /** The exchange that leads to the old targets. Kanban pass through it until {@link #CUT_OVER}. */
    public static final String OLD = Names.SWITCH_PREFIX + "old";

    private static final String NEW = Names.SWITCH_PREFIX + "new";
    private static final Binding GATE_TO_OLD = Binding.exchange(GATE, "", OLD);

    /** The action that switches from the old targets to the new ones. */
    public static final TopologyAction CUT_OVER = new Unbind(GATE_TO_OLD);
    /** The exchanges of a switch, in declaration order. All switches share them, one at a time. */
    static final List<Exchange> EXCHANGES = List.of(
            new Exchange(NEW, Exchange.FANOUT, ""),
            new Exchange(OLD, Exchange.FANOUT, ""),
            new Exchange(GATE, Exchange.FANOUT, NEW));

    private record Route(String source, String key) {
        static Route of(Binding binding) {
            return new Route(binding.source(), binding.key());
        }
    }

    /** Returns the switches that the given binding changes require. */
    static List<RouteSwitch> of(
            Topology desired, ObservedTopology observed, List<Binding> adds, List<Binding> removes, List<Move> moves) {
        Map<Route, List<Binding>> added = byRoute(adds);
        Map<Route, List<Binding>> removed = byRoute(removes);
        Map<Route, List<Binding>> present = byRoute(observed.bindings());
        List<RouteSwitch> switches = new ArrayList<>();
        Stream.concat(adds.stream(), removes.stream()).map(Route::of).distinct().forEach(route -> {
            Exchange source = observed.exchanges().get(route.source());
            // Switch only on a microservice's route exchange that already exists as desired. Its alternate must exist
            // too, because the switch may bind to it.
            if (source != null
                    && source.name().startsWith(Names.ROUTE_PREFIX)
                    && source.equals(desired.exchanges().get(source.name()))
                    && observed.exchanges().containsKey(source.alternate())) {
                List<Binding> gained = added.getOrDefault(route, List.of());
                List<Binding> lost = removed.getOrDefault(route, List.of());
                int bound = present.getOrDefault(route, List.of()).size();
                switches.add(new RouteSwitch(
                        source, route.key(), gained, lost, bound == 0, gained.isEmpty() && lost.size() == bound));
            }
        });
        return switches.stream().filter(one -> one.isNeeded(moves)).toList();
    }

    /**
     * Returns the action that routes the given bindings of a queue through the gate. One {@link #CUT_OVER} then moves
     * them all to another queue, whereas switching key by key could reorder a sender's kanban. {@link #cleanUp} removes
     * the gate afterwards.
     */
    static TopologyAction prepare(List<Binding> bindings, String from, String to) {
        List<TopologyAction> steps = new ArrayList<>();
        EXCHANGES.forEach(one -> steps.add(new TopologyAction.DeclareExchange(one)));
        Stream.of(Binding.queue(OLD, "", from), Binding.queue(NEW, "", to), GATE_TO_OLD)
                .forEach(one -> steps.add(new Bind(one)));
        bindings.forEach(one -> steps.add(new Bind(Binding.exchange(one.source(), one.key(), GATE))));
        bindings.forEach(one -> steps.add(new Unbind(one)));
        // The empty second phase adds a pause, in which kanban on the direct bindings finish routing.
        return new TopologyAction.Switch(List.of(steps, List.of()));
    }

    /** Returns the action that cleans up an unfinished switch. Its keys keep the targets that they have now. */
    static Optional<TopologyAction> cleanUp(ObservedTopology observed) {
        List<Exchange> leftovers = EXCHANGES.stream()
                .filter(one -> one.equals(observed.exchanges().get(one.name())))
                .toList();
        if (leftovers.isEmpty()) {
            return Optional.empty();
        }
        Set<Binding> all = observed.bindings();
        List<Binding> inner = all.stream()
                .filter(one -> Set.of(GATE, OLD, NEW).contains(one.source()))
                .toList();
        String inEffect = all.contains(GATE_TO_OLD) ? OLD : NEW;
        // Replace each binding to the gate with direct bindings to the active exchange's targets.
        List<TopologyAction> direct = new ArrayList<>();
        all.stream()
                .filter(one -> !one.toQueue() && one.destination().equals(GATE))
                .forEach(entry -> {
                    inner.stream()
                            .filter(one -> one.source().equals(inEffect))
                            .map(one -> new Binding(entry.source(), one.destination(), one.toQueue(), entry.key()))
                            .filter(one -> !all.contains(one))
                            .forEach(one -> direct.add(new Bind(one)));
                    direct.add(new Unbind(entry));
                });
        return Optional.of(new TopologyAction.Switch(List.of(direct, removal(inner, leftovers))));
    }

    /**
     * Returns the three phases: route the key through the gate, cut over and bind the new targets directly, and remove
     * the gate.
     */
    TopologyAction action() {
        Binding entry = Binding.exchange(source.name(), key, GATE);
        List<Binding> inner = Stream.concat(targets(OLD, opens, removes), targets(NEW, closes, adds))
                .toList();

        List<TopologyAction> detour = new ArrayList<>();
        EXCHANGES.forEach(one -> detour.add(new TopologyAction.DeclareExchange(one)));
        inner.forEach(one -> detour.add(new Bind(one)));
        detour.add(new Bind(GATE_TO_OLD));
        detour.add(new Bind(entry));
        removes.forEach(one -> detour.add(new Unbind(one)));

        List<TopologyAction> cutOver = new ArrayList<>(List.of(CUT_OVER));
        adds.forEach(one -> cutOver.add(new Bind(one)));
        cutOver.add(new Unbind(entry));
        return new TopologyAction.Switch(List.of(detour, cutOver, removal(inner, EXCHANGES)));
    }

    /**
     * Returns whether a switch is needed, which is mainly when the key both gains and loses a target. Two kinds of
     * target do not count:
     *
     * <ul>
     *   <li>Activation queues, because their messages only start a receiver.
     *   <li>The source and target of a move. A kanban that reaches both ends up in the target twice with the same ID,
     *     so a switch would only slow the move.
     * </ul>
     */
    private boolean isNeeded(List<Move> moves) {
        // Adding a key's first binding, or removing its only one, is atomic already.
        if (opens || closes) {
            return adds.size() + removes.size() > 1;
        }
        Set<String> gained = destinations(adds);
        Set<String> lost = destinations(removes);
        for (Move move : moves) {
            if (gained.contains(move.to()) && lost.remove(move.from())) {
                gained.remove(move.to());
            }
        }
        return !gained.isEmpty() && !lost.isEmpty();
    }

    /**
     * Returns the bindings from the old or the new exchange to its targets. If the key has no targets on that side, the
     * exchange is bound to the source's alternate exchange instead.
     */
    private Stream<Binding> targets(String from, boolean alternate, List<Binding> bindings) {
        return alternate
                ? Stream.of(Binding.exchange(from, "", source.alternate()))
                : bindings.stream().map(one -> new Binding(from, one.destination(), one.toQueue(), ""));
    }

    private static List<TopologyAction> removal(List<Binding> inner, List<Exchange> exchanges) {
        return Stream.<TopologyAction>concat(
                        inner.stream().map(Unbind::new),
                        exchanges.reversed().stream().map(one -> new TopologyAction.DeleteExchange(one.name())))
                .toList();
    }

    private static Set<String> destinations(List<Binding> bindings) {
        return bindings.stream()
                .map(Binding::destination)
                .filter(name -> !name.startsWith(Names.ACTIVATE_PREFIX))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Map<Route, List<Binding>> byRoute(Collection<Binding> bindings) {
        return bindings.stream().collect(Collectors.groupingBy(Route::of));
    }
}
