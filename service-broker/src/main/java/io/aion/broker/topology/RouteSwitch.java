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
 * @param wasUnbound whether the key had no binding before, so that its kanban went to the source's alternate exchange
 * @param becomesUnbound whether the key has no binding afterwards
 */
public record RouteSwitch(
        Exchange source,
        String key,
        List<Binding> additions,
        List<Binding> removals,
        boolean wasUnbound,
        boolean becomesUnbound) {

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

    private record RouteKey(String source, String key) {
        static RouteKey of(Binding binding) {
            return new RouteKey(binding.source(), binding.key());
        }
    }

    /** Returns the switches that the given binding changes require. */
    static List<RouteSwitch> of(
            Topology desired,
            ObservedTopology observed,
            List<Binding> additions,
            List<Binding> removals,
            List<Move> moves) {
        Map<RouteKey, List<Binding>> added = byRoute(additions);
        Map<RouteKey, List<Binding>> removed = byRoute(removals);
        Map<RouteKey, List<Binding>> existing = byRoute(observed.bindings());
        List<RouteSwitch> switches = new ArrayList<>();
        Stream.concat(additions.stream(), removals.stream())
                .map(RouteKey::of)
                .distinct()
                .forEach(route -> {
                    Exchange source = observed.exchanges().get(route.source());
                    // Switch only on a microservice's route exchange that already exists as desired. Its alternate
                    // exchange must exist too, because the switch may bind to it.
                    if (source != null
                            && source.name().startsWith(Names.ROUTE_PREFIX)
                            && source.equals(desired.exchanges().get(source.name()))
                            && observed.exchanges().containsKey(source.alternate())) {
                        List<Binding> keyAdditions = added.getOrDefault(route, List.of());
                        List<Binding> keyRemovals = removed.getOrDefault(route, List.of());
                        int existingCount =
                                existing.getOrDefault(route, List.of()).size();
                        switches.add(new RouteSwitch(
                                source,
                                route.key(),
                                keyAdditions,
                                keyRemovals,
                                existingCount == 0,
                                keyAdditions.isEmpty() && keyRemovals.size() == existingCount));
                    }
                });
        return switches.stream().filter(candidate -> candidate.isNeeded(moves)).toList();
    }

    /**
     * Returns the action that routes the given bindings of a queue through the gate. One {@link #CUT_OVER} then moves
     * them all to another queue, whereas switching key by key could reorder a sender's kanban. {@link #cleanUp} removes
     * the gate afterwards.
     */
    static TopologyAction prepare(List<Binding> bindings, String fromQueue, String toQueue) {
        List<TopologyAction> steps = new ArrayList<>();
        EXCHANGES.forEach(exchange -> steps.add(new TopologyAction.DeclareExchange(exchange)));
        Stream.of(Binding.queue(OLD, "", fromQueue), Binding.queue(NEW, "", toQueue), GATE_TO_OLD)
                .forEach(binding -> steps.add(new Bind(binding)));
        bindings.forEach(binding -> steps.add(new Bind(Binding.exchange(binding.source(), binding.key(), GATE))));
        bindings.forEach(binding -> steps.add(new Unbind(binding)));
        // The empty second phase adds a pause, in which kanban on the direct bindings finish routing.
        return new TopologyAction.Switch(List.of(steps, List.of()));
    }

    /** Returns the action that cleans up an unfinished switch. Its keys keep the targets that they have now. */
    static Optional<TopologyAction> cleanUp(ObservedTopology observed) {
        List<Exchange> leftovers = EXCHANGES.stream()
                .filter(exchange -> exchange.equals(observed.exchanges().get(exchange.name())))
                .toList();
        if (leftovers.isEmpty()) {
            return Optional.empty();
        }
        Set<Binding> existing = observed.bindings();
        List<Binding> innerBindings = existing.stream()
                .filter(binding -> Set.of(GATE, OLD, NEW).contains(binding.source()))
                .toList();
        String activeExchange = existing.contains(GATE_TO_OLD) ? OLD : NEW;
        // Replace each binding to the gate with direct bindings to the active exchange's targets.
        List<TopologyAction> rebindSteps = new ArrayList<>();
        existing.stream()
                .filter(binding -> !binding.toQueue() && binding.destination().equals(GATE))
                .forEach(gateBinding -> {
                    innerBindings.stream()
                            .filter(binding -> binding.source().equals(activeExchange))
                            .map(binding -> new Binding(
                                    gateBinding.source(), binding.destination(), binding.toQueue(), gateBinding.key()))
                            .filter(binding -> !existing.contains(binding))
                            .forEach(binding -> rebindSteps.add(new Bind(binding)));
                    rebindSteps.add(new Unbind(gateBinding));
                });
        return Optional.of(new TopologyAction.Switch(List.of(rebindSteps, removalSteps(innerBindings, leftovers))));
    }

    /**
     * Returns the three phases: route the key through the gate, cut over and bind the new targets directly, and remove
     * the gate.
     */
    TopologyAction action() {
        Binding gateBinding = Binding.exchange(source.name(), key, GATE);
        List<Binding> innerBindings = Stream.concat(
                        targetBindings(OLD, wasUnbound, removals), targetBindings(NEW, becomesUnbound, additions))
                .toList();

        List<TopologyAction> detour = new ArrayList<>();
        EXCHANGES.forEach(exchange -> detour.add(new TopologyAction.DeclareExchange(exchange)));
        innerBindings.forEach(binding -> detour.add(new Bind(binding)));
        detour.add(new Bind(GATE_TO_OLD));
        detour.add(new Bind(gateBinding));
        removals.forEach(binding -> detour.add(new Unbind(binding)));

        List<TopologyAction> cutOver = new ArrayList<>(List.of(CUT_OVER));
        additions.forEach(binding -> cutOver.add(new Bind(binding)));
        cutOver.add(new Unbind(gateBinding));
        return new TopologyAction.Switch(List.of(detour, cutOver, removalSteps(innerBindings, EXCHANGES)));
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
        if (wasUnbound || becomesUnbound) {
            return additions.size() + removals.size() > 1;
        }
        Set<String> addedTargets = destinations(additions);
        Set<String> removedTargets = destinations(removals);
        for (Move move : moves) {
            if (addedTargets.contains(move.to()) && removedTargets.remove(move.from())) {
                addedTargets.remove(move.to());
            }
        }
        return !addedTargets.isEmpty() && !removedTargets.isEmpty();
    }

    /**
     * Returns the bindings from the old or the new exchange to its targets. If the key has no targets on that side, the
     * exchange is bound to the source's alternate exchange instead.
     */
    private Stream<Binding> targetBindings(String exchange, boolean hasNoTargets, List<Binding> bindings) {
        return hasNoTargets
                ? Stream.of(Binding.exchange(exchange, "", source.alternate()))
                : bindings.stream().map(binding -> new Binding(exchange, binding.destination(), binding.toQueue(), ""));
    }

    private static List<TopologyAction> removalSteps(List<Binding> innerBindings, List<Exchange> exchanges) {
        return Stream.<TopologyAction>concat(
                        innerBindings.stream().map(Unbind::new),
                        exchanges.reversed().stream()
                                .map(exchange -> new TopologyAction.DeleteExchange(exchange.name())))
                .toList();
    }

    private static Set<String> destinations(List<Binding> bindings) {
        return bindings.stream()
                .map(Binding::destination)
                .filter(name -> !name.startsWith(Names.ACTIVATE_PREFIX))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Map<RouteKey, List<Binding>> byRoute(Collection<Binding> bindings) {
        return bindings.stream().collect(Collectors.groupingBy(RouteKey::of));
    }
}
