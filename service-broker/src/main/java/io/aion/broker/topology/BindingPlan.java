package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * In which order bindings change. Those of one way ({@link Ownership#wayOf}) change together or not at all: a way that
 * leads to a queue which is too new stays as it is, and one that leads to a queue whose earlier kanban wait elsewhere is
 * changed when these have been moved. A new sender gets its edges at once, and only its own exchange waits: so RabbitMQ
 * still knows them if the sender is removed during the move.
 */
final class BindingPlan {

    private final Topology desired;
    private final ObservedTopology observed;
    private final List<Binding> missing;
    private final List<Binding> superfluous;
    private final List<Move> moves;
    private final Set<String> held;
    private final Set<String> unopened;

    /**
     * A plan of these changes.
     *
     * @param missing what is to be bound
     * @param superfluous what is to be unbound
     * @param moves kanban that have to be moved; those to a queue that is missing or too new wait for it
     */
    BindingPlan(
            Topology desired,
            ObservedTopology observed,
            List<Binding> missing,
            List<Binding> superfluous,
            List<Move> moves,
            NewQueues newQueues) {
        this.desired = desired;
        this.observed = observed;
        this.missing = missing.stream()
                .sorted(Comparator.comparingInt(BindingPlan::outwards))
                .toList();
        this.superfluous = superfluous.stream()
                .sorted(Comparator.comparingInt(BindingPlan::outwards).reversed())
                .toList();
        this.unopened = missing.stream()
                .filter(binding -> isFromSender(binding) && !binding.toQueue())
                .map(Binding::source)
                .collect(Collectors.toUnmodifiableSet());
        Predicate<String> ready = queue -> observed.queues().containsKey(queue) && !newQueues.contains(queue);
        this.moves = moves.stream().filter(move -> ready.test(move.to())).toList();
        Set<String> notYet =
                moves.stream().map(Move::to).filter(ready.negate()).collect(Collectors.toCollection(HashSet::new));
        notYet.addAll(newQueues.names());
        this.held = missing.stream()
                .filter(binding -> binding.toQueue() && notYet.contains(binding.destination()))
                .map(BindingPlan::way)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether that exchange is on a way that stays as it is for now. */
    boolean holds(String exchange) {
        return held.contains(Ownership.wayOf(exchange));
    }

    /** Whether that exchange gets a new binding. */
    boolean binds(String exchange) {
        return missing.stream().anyMatch(binding -> binding.source().equals(exchange));
    }

    /** First what only changes bindings, all added before any is removed; then what is handed over. */
    List<TopologyAction> actions() {
        List<Move> due = moves.stream().filter(move -> !isLeftToRule(move)).toList();
        Set<String> targets = due.stream().map(Move::to).collect(Collectors.toUnmodifiableSet());
        Set<String> handedOver = coming().filter(
                        binding -> binding.toQueue() && targets.contains(binding.destination()))
                .map(BindingPlan::way)
                .filter(way -> !held.contains(way))
                .collect(Collectors.toUnmodifiableSet());
        List<TopologyAction> actions = new ArrayList<>(
                changes(one -> !held.contains(way(one)) && (isUnused(one) || !handedOver.contains(way(one)))));
        Set<Move> done = new HashSet<>();
        handedOver.stream().sorted().forEach(way -> {
            List<Move> its =
                    due.stream().filter(move -> leadsTo(way, move.to())).toList();
            done.addAll(its);
            actions.add(new TopologyAction.HandOver(its, changes(one -> way(one).equals(way) && !isUnused(one))));
        });
        due.stream()
                .filter(move -> !done.contains(move) && holdsKanban(move.from()))
                .forEach(move -> actions.add(new TopologyAction.HandOver(List.of(move), List.of())));
        return actions;
    }

    /** The bindings that carry no kanban yet: missing ones, and the edges of new senders. */
    private Stream<Binding> coming() {
        return Stream.concat(missing.stream(), observed.bindings().stream().filter(this::isUnused));
    }

    /** Whether it is an edge whose sender's {@code after} exchange is not yet bound to its routes. */
    private boolean isUnused(Binding binding) {
        return !isFromSender(binding) && unopened.contains(way(binding));
    }

    /** A rule is absent only while AION starts or stops. After a partial move, it would read the newer rest first. */
    private boolean isLeftToRule(Move move) {
        return move.leaveToReader() && desired.ruleQueues().contains(move.from());
    }

    private boolean holdsKanban(String queue) {
        ObservedQueue there = observed.queues().get(queue);
        return there != null && there.messages() != 0;
    }

    private boolean leadsTo(String way, String queue) {
        return coming().anyMatch(binding -> binding.toQueue()
                && binding.destination().equals(queue)
                && way(binding).equals(way));
    }

    private List<TopologyAction> changes(Predicate<Binding> which) {
        List<Binding> adds = missing.stream().filter(which).toList();
        List<Binding> removes = superfluous.stream().filter(which).toList();
        List<RouteSwitch> switches = RouteSwitch.of(desired, observed, adds, removes, moves);
        Set<Binding> switched = switches.stream()
                .flatMap(one -> Stream.concat(one.adds().stream(), one.removes().stream()))
                .collect(Collectors.toSet());
        // A key that gets an entry must not see the new 'default' first, and one that loses its entry must not see the
        // old one.
        List<TopologyAction> actions = new ArrayList<>();
        Predicate<RouteSwitch> first = one -> !isDefault(one.source().name()) && !one.closes();
        Predicate<RouteSwitch> last = one -> !isDefault(one.source().name()) && one.closes();
        switches.stream().filter(first).forEach(one -> actions.add(one.action()));
        adds.stream()
                .filter(one -> !switched.contains(one) && !isFromSender(one))
                .forEach(one -> actions.add(new TopologyAction.Bind(one)));
        switches.stream().filter(first.or(last).negate()).forEach(one -> actions.add(one.action()));
        adds.stream().filter(BindingPlan::isFromSender).forEach(one -> actions.add(new TopologyAction.Bind(one)));
        removes.stream()
                .filter(one -> !switched.contains(one))
                .forEach(one -> actions.add(new TopologyAction.Unbind(one)));
        switches.stream().filter(last).forEach(one -> actions.add(one.action()));
        return actions;
    }

    private static String way(Binding binding) {
        return Ownership.wayOf(binding.source());
    }

    /**
     * How far from the receiving end: adding goes outwards, removing inwards. A key's own entry comes before
     * {@code default}, else its kanban would take that for a moment; a service's own exchange after both; and its way
     * to the log last of all, because a kanban that reached the log alone would count as passed on.
     */
    private static int outwards(Binding binding) {
        if (isFromSender(binding)) {
            return binding.toQueue() ? 3 : 2;
        }
        return isDefault(binding.source()) ? 1 : 0;
    }

    private static boolean isFromSender(Binding binding) {
        return binding.source().startsWith(Names.AFTER_PREFIX);
    }

    private static boolean isDefault(String exchange) {
        return Ownership.publisherOf(exchange)
                .filter(service -> exchange.equals(Names.routeDefault(service)))
                .isPresent();
    }
}
