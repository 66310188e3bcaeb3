package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the changes of RabbitMQ bindings, so that new kanban do not overtake older ones.
 *
 * <p>A sending microservice publishes to its {@code after} exchange. That exchange is bound to the log and to the
 * sender's <em>routes</em>, which are further exchanges. An <em>edge</em> is a binding from a route to a receiver's
 * queue.
 *
 * <p>All exchanges of one sender form a <em>path</em> ({@link Ownership#pathOf}). The bindings of a path change
 * together or not at all. A path is <em>frozen</em> while one of its target queues is missing or {@linkplain NewQueues
 * too new} to receive kanban safely.
 *
 * <p>A <em>move</em> transfers all kanban from one queue to another, for example after a rename. A path to the move's
 * target queue is changed right after the move. The move and that change together are a <em>hand-over</em>.
 *
 * <p>A new sender gets its edges before the move, so that RabbitMQ has them even if the sender is removed during the
 * move. Only the bindings of its {@code after} exchange wait for the move.
 *
 * <p>A move into a slow receiver's queue may never end. The path then gets its new routes anyway, but they lead to the
 * move's source queue, so new kanban stay behind the backlog.
 */
final class BindingPlan {

    private final Topology desired;
    private final ObservedTopology observed;
    private final List<Binding> missing;
    private final List<Binding> obsolete;
    private final List<Move> moves;
    /** The target of each required move, by its source queue. */
    private final Map<String, String> moveTargetsBySource = new HashMap<>();

    private final Set<String> frozenPaths;
    /** The {@code after} exchanges that are not bound to their routes yet. */
    private final Set<String> newSenders;

    /**
     * Creates the plan.
     *
     * @param missing the bindings to add
     * @param obsolete the bindings to remove
     * @param moves the required moves; those to a missing or new queue are postponed
     */
    BindingPlan(
            Topology desired,
            ObservedTopology observed,
            List<Binding> missing,
            List<Binding> obsolete,
            List<Move> moves,
            NewQueues newQueues) {
        this.desired = desired;
        this.observed = observed;
        moves.forEach(move -> moveTargetsBySource.put(move.from(), move.to()));
        this.missing = missing.stream()
                .sorted(Comparator.comparingInt(BindingPlan::distanceFromReceiver))
                .toList();
        this.obsolete = obsolete.stream()
                .sorted(Comparator.comparingInt(BindingPlan::distanceFromReceiver)
                        .reversed())
                .toList();
        this.newSenders = missing.stream()
                .filter(binding -> isFromSender(binding) && !binding.toQueue())
                .map(Binding::source)
                .collect(Collectors.toUnmodifiableSet());
        Predicate<String> isReady = queue ->
                observed.queues().containsKey(queue) && !newQueues.names().contains(queue);
        this.moves = moves.stream().filter(move -> isReady.test(move.to())).toList();
        Set<String> unreadyQueues =
                moves.stream().map(Move::to).filter(isReady.negate()).collect(Collectors.toCollection(HashSet::new));
        unreadyQueues.addAll(newQueues.names());
        this.frozenPaths = missing.stream()
                .filter(binding -> binding.toQueue() && unreadyQueues.contains(binding.destination()))
                .map(BindingPlan::pathOf)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether the exchange is on a path that must not change yet. */
    boolean isFrozen(String exchange) {
        return frozenPaths.contains(Ownership.pathOf(exchange));
    }

    /** Returns whether the exchange gets a new binding. */
    boolean getsNewBinding(String exchange) {
        return missing.stream().anyMatch(binding -> binding.source().equals(exchange));
    }

    /**
     * Returns the microservices whose outputs do not yet reach exactly the desired receivers. A binding to the source
     * of a move is as good as one to its target, because the kanban follow. So no sender has to wait for a receiver
     * that is only renamed, or changes its type of queue. Hints do not count.
     */
    Set<String> unroutedSenders() {
        Set<Binding> present = observed.bindings().stream().map(this::afterMove).collect(Collectors.toSet());
        Stream<String> lackingBindings = Stream.concat(
                        missing.stream().filter(binding -> !present.contains(binding)),
                        obsolete.stream().filter(binding -> !desired.bindings().contains(afterMove(binding))))
                .filter(binding -> !binding.destination().startsWith(Names.ACTIVATE_PREFIX))
                .flatMap(binding -> Ownership.publisherOf(binding.source()).stream());
        // An instance needs its own queues too. A program that replaces a rule has all its bindings, but no bridge.
        Stream<String> lackingQueues = desired.queues().keySet().stream()
                .filter(queue -> !observed.queues().containsKey(queue))
                .flatMap(queue -> Ownership.instanceRefOf(queue).map(Ownership.InstanceRef::service).stream());
        return Stream.concat(lackingBindings, lackingQueues).collect(Collectors.toUnmodifiableSet());
    }

    private Binding afterMove(Binding binding) {
        return binding.toQueue() && moveTargetsBySource.get(binding.destination()) instanceof String target
                ? Binding.queue(binding.source(), binding.key(), target)
                : binding;
    }

    /**
     * Returns the actions: first the plain binding changes, with additions before removals, and then the hand-overs.
     */
    List<TopologyAction> actions() {
        List<Move> dueMoves = moves.stream().filter(move -> !isLeftToRule(move)).toList();
        Set<String> moveTargets = dueMoves.stream().map(Move::to).collect(Collectors.toUnmodifiableSet());
        // These paths will lead to the target of a move, so they must change right after that move.
        Set<String> handOverPaths = inactiveBindings()
                .filter(binding -> binding.toQueue() && moveTargets.contains(binding.destination()))
                .map(BindingPlan::pathOf)
                .filter(path -> !frozenPaths.contains(path))
                .collect(Collectors.toUnmodifiableSet());
        List<TopologyAction> actions = new ArrayList<>(bindingChanges(binding -> !frozenPaths.contains(pathOf(binding))
                && (isEdgeOfNewSender(binding) || !handOverPaths.contains(pathOf(binding)))));
        Set<Move> plannedMoves = new HashSet<>();
        handOverPaths.stream().sorted().forEach(path -> {
            List<Move> pathMoves =
                    dueMoves.stream().filter(move -> leadsTo(path, move.to())).toList();
            plannedMoves.addAll(pathMoves);
            actions.add(new TopologyAction.HandOver(
                    Ownership.publisherOf(path).orElse(""),
                    pathMoves,
                    bindingChanges(binding -> pathOf(binding).equals(path) && !isEdgeOfNewSender(binding)),
                    changesBehindBacklog(path, pathMoves)));
        });
        dueMoves.stream()
                .filter(move -> !plannedMoves.contains(move) && holdsKanban(move.from()))
                .forEach(move -> actions.add(new TopologyAction.HandOver("", List.of(move), List.of(), List.of())));
        return actions;
    }

    /** Returns the changes that give a path its desired routes, with the sources of the moves in place of their targets. */
    private List<TopologyAction> changesBehindBacklog(String path, List<Move> pathMoves) {
        Predicate<Binding> isOnPath = binding -> pathOf(binding).equals(path);
        List<Binding> awaited = inactiveBindings()
                .filter(isOnPath.and(binding -> !obsolete.contains(binding)))
                .toList();
        List<TopologyAction> actions = new ArrayList<>();
        List<Binding> additions = new ArrayList<>();
        List<Binding> removals = new ArrayList<>(obsolete);
        removals.removeIf(isOnPath.negate().or(this::isEdgeOfNewSender));
        for (Binding binding : awaited) {
            Binding interim = toSourceOfMove(binding, pathMoves);
            boolean staysBound = observed.bindings().contains(interim) && !obsolete.contains(interim);
            if (!isEdgeOfNewSender(binding)) {
                // An obsolete binding to a source already leads behind the backlog, so it stays.
                if (!removals.removeIf(old -> afterMove(old).equals(binding)) && !staysBound) {
                    additions.add(interim);
                }
            } else if (!interim.equals(binding)) {
                // The edge is bound by now, but carries no kanban yet.
                if (!staysBound) {
                    actions.add(new TopologyAction.Bind(interim));
                }
                actions.add(new TopologyAction.Unbind(binding));
            }
        }
        actions.addAll(bindingChanges(additions, removals));
        return actions;
    }

    /**
     * Redirects a binding from the target of a move to its source, preferably one that still gets kanban. A source that
     * is unbound and empty does not count, because the same plan may delete it.
     */
    private Binding toSourceOfMove(Binding binding, List<Move> pathMoves) {
        Set<String> boundQueues = observed.boundQueues();
        return pathMoves.stream()
                .filter(move -> binding.toQueue() && move.to().equals(binding.destination()))
                .map(Move::from)
                .filter(source -> boundQueues.contains(source) || holdsKanban(source))
                .max(Comparator.comparing(boundQueues::contains))
                .map(source -> Binding.queue(binding.source(), binding.key(), source))
                .orElse(binding);
    }

    /** Returns the bindings that carry no kanban yet, which are the missing ones and the edges of new senders. */
    private Stream<Binding> inactiveBindings() {
        return Stream.concat(missing.stream(), observed.bindings().stream().filter(this::isEdgeOfNewSender));
    }

    /**
     * Returns whether the binding is an edge of a new sender. Such an edge carries no kanban until the sender's
     * {@code after} exchange is bound to its routes.
     */
    private boolean isEdgeOfNewSender(Binding binding) {
        return !isFromSender(binding) && newSenders.contains(pathOf(binding));
    }

    /**
     * Returns whether to skip the move and let a rule empty the source queue. The move must allow that
     * ({@code leaveToReader}). A rule is a microservice that runs inside AION, so its queue lacks a consumer only while
     * AION starts or stops. A move in that short time could end half done, and the rule would then read newer kanban
     * before older ones.
     */
    private boolean isLeftToRule(Move move) {
        return move.leaveToReader() && desired.ruleQueues().contains(move.from());
    }

    /** Returns whether the queue may hold kanban. An unknown count (-1) counts as yes. */
    private boolean holdsKanban(String queue) {
        ObservedQueue actual = observed.queues().get(queue);
        return actual != null && actual.messages() != 0;
    }

    private boolean leadsTo(String path, String queue) {
        return inactiveBindings()
                .anyMatch(binding -> binding.toQueue()
                        && binding.destination().equals(queue)
                        && pathOf(binding).equals(path));
    }

    /**
     * Returns the actions for the missing and obsolete bindings that pass the filter. A {@link RouteSwitch} replaces
     * those that must change atomically.
     */
    private List<TopologyAction> bindingChanges(Predicate<Binding> filter) {
        return bindingChanges(
                missing.stream().filter(filter).toList(),
                obsolete.stream().filter(filter).toList());
    }

    private List<TopologyAction> bindingChanges(List<Binding> additions, List<Binding> removals) {
        List<RouteSwitch> switches = RouteSwitch.of(desired, observed, additions, removals, moves);
        Set<Binding> switchedBindings = switches.stream()
                .flatMap(
                        routeSwitch -> Stream.concat(routeSwitch.additions().stream(), routeSwitch.removals().stream()))
                .collect(Collectors.toSet());
        // A routing key without bindings of its own takes the 'default' route. Keys that will have bindings are
        // therefore switched before 'default' changes. Keys that lose their last binding are switched afterwards.
        List<TopologyAction> actions = new ArrayList<>();
        Predicate<RouteSwitch> runsFirst =
                routeSwitch -> !isDefaultRoute(routeSwitch.source().name()) && !routeSwitch.becomesUnbound();
        Predicate<RouteSwitch> runsLast =
                routeSwitch -> !isDefaultRoute(routeSwitch.source().name()) && routeSwitch.becomesUnbound();
        switches.stream().filter(runsFirst).forEach(routeSwitch -> actions.add(routeSwitch.action()));
        additions.stream()
                .filter(binding -> !switchedBindings.contains(binding) && !isFromSender(binding))
                .forEach(binding -> actions.add(new TopologyAction.Bind(binding)));
        switches.stream()
                .filter(runsFirst.or(runsLast).negate())
                .forEach(routeSwitch -> actions.add(routeSwitch.action()));
        additions.stream()
                .filter(BindingPlan::isFromSender)
                .forEach(binding -> actions.add(new TopologyAction.Bind(binding)));
        removals.stream()
                .filter(binding -> !switchedBindings.contains(binding))
                .forEach(binding -> actions.add(new TopologyAction.Unbind(binding)));
        switches.stream().filter(runsLast).forEach(routeSwitch -> actions.add(routeSwitch.action()));
        return actions;
    }

    private static String pathOf(Binding binding) {
        return Ownership.pathOf(binding.source());
    }

    /**
     * Returns the binding's distance from the receiving end. Bindings are added in this order, and removed in reverse:
     *
     * <ul>
     *   <li>0: an edge of a specific key. Without it, the key's kanban would briefly take the default route.
     *   <li>1: an edge of the {@code default} route.
     *   <li>2: the binding from the sender's exchange to its routes.
     *   <li>3: the binding from the sender's exchange to the log. A kanban that reached only the log would count as
     *     delivered.
     * </ul>
     */
    private static int distanceFromReceiver(Binding binding) {
        if (isFromSender(binding)) {
            return binding.toQueue() ? 3 : 2;
        }
        return isDefaultRoute(binding.source()) ? 1 : 0;
    }

    private static boolean isFromSender(Binding binding) {
        return binding.source().startsWith(Names.AFTER_PREFIX);
    }

    private static boolean isDefaultRoute(String exchange) {
        return Ownership.publisherOf(exchange)
                .filter(service -> exchange.equals(Names.defaultRouteExchange(service)))
                .isPresent();
    }
}
