package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.topology.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Plans the actions that bring RabbitMQ to the desired topology, in an order that loses no kanban. Missing objects are
 * added starting at the receiving end, and new queues are bound only after a delay. Obsolete bindings are then removed
 * starting at the sending end, and finally obsolete queues are deleted once they are empty.
 *
 * <p>The delay is needed because a crash of RabbitMQ can lose the messages of a queue that was just declared. Objects
 * that conflict with the desired ones are left alone, and are reported in the plan.
 */
public final class TopologyPlan {

    /** The time after which a queue must have a message count. RabbitMQ updates the counts every 5 s. */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(15);

    private final Topology desired;
    private final ObservedTopology observed;
    private final QueueMigration migration;
    private final DrainState drainState;
    private final NewQueues newQueues;
    private final List<TopologyAction> actions = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    /** The exchanges that exist with other properties and therefore must not be bound. */
    private final Set<String> conflictingExchanges = new HashSet<>();
    /** The queues that have one of AION's names but were not created by AION. */
    private final Set<String> foreignQueues = new HashSet<>();

    private TopologyPlan(Topology finalTopology, ObservedTopology observed, Instant now, PlanDelays delays) {
        this.migration = QueueMigration.of(finalTopology.withExistingBridges(observed), observed);
        this.desired = migration.topology();
        this.observed = observed;
        this.drainState = DrainState.of(desired, observed, now, delays.drainQuietPeriod(), migration.replacedQueues());
        this.newQueues = NewQueues.of(desired, observed, now, delays.newQueueDelay());
    }

    /** Returns the next plan. It has no actions if RabbitMQ is as desired or the next step is not due yet. */
    public static Plan plan(Topology desired, ObservedTopology observed, Instant now, PlanDelays delays) {
        TopologyPlan plan = new TopologyPlan(desired, observed, now, delays);
        plan.checkExchanges();
        plan.addPolicies();
        plan.addQueues();
        plan.checkLog(now);
        BindingPlan bindingPlan = plan.planBindings();
        plan.addRoutes(bindingPlan);
        plan.removeQueues();
        plan.removeExchanges();
        plan.removePolicies();
        // If a route switch is half done, the plan only cleans it up. Until then, the bindings do not show where kanban
        // go.
        return new Plan(
                RouteSwitch.cleanUp(observed).map(List::of).orElse(plan.actions),
                List.copyOf(plan.drainState.drainingQueues()),
                plan.problems,
                plan.newQueues.names(),
                bindingPlan.unroutedSenders(),
                plan.pendingChanges(),
                plan.newQueues.nextReadyAt());
    }

    private void checkExchanges() {
        for (Exchange exchange : desired.exchanges().values()) {
            Exchange existing = observed.exchanges().get(exchange.name());
            if (existing != null && !existing.equals(exchange)) {
                conflictingExchanges.add(exchange.name());
                problems.add("exchange " + exchange.name() + " exists as " + describe(existing) + " but should be "
                        + describe(exchange)
                        + "; nothing was changed. Delete it, or give AION a virtual host of its own");
            }
        }
    }

    /**
     * Adds the missing exchanges and the binding changes. A direct exchange is declared only together with its
     * bindings, because a client may send to it as soon as services.yml is applied, and waits while it is missing.
     */
    private void addRoutes(BindingPlan bindingPlan) {
        Map<String, Exchange> directExchanges = new HashMap<>();
        for (Exchange exchange : desired.exchanges().values()) {
            // A frozen exchange lies on a route that must not change yet.
            if (observed.exchanges().containsKey(exchange.name()) || bindingPlan.isFrozen(exchange.name())) {
                continue;
            }
            if (exchange.type().equals(Exchange.DIRECT) && bindingPlan.getsNewBinding(exchange.name())) {
                directExchanges.put(exchange.name(), exchange);
            } else {
                actions.add(new TopologyAction.DeclareExchange(exchange));
            }
        }
        // While 'unrouted' is unbound, RabbitMQ returns kanban anyway. This plan removes a leftover filter.
        boolean needsFilter = observed.bindings().contains(DirectExchanges.UNFILTERED)
                && isOwned(DirectExchanges.UNFILTERED)
                && !observed.exchanges().containsKey(DirectExchanges.FILTER.name());
        actions.addAll(DirectExchanges.declare(directExchanges, bindingPlan.actions(), needsFilter));
    }

    /** Adds the policies. They precede the queues, so that no queue ever exists without limits. */
    private void addPolicies() {
        for (Policy policy : desired.policies().values()) {
            if (!policy.equals(observed.policies().get(policy.name()))) {
                actions.add(new TopologyAction.PutPolicy(policy));
            }
        }
    }

    private void addQueues() {
        for (Queue queue : desired.queues().values()) {
            ObservedQueue existing = observed.queues().get(queue.name());
            if (existing == null) {
                actions.add(new TopologyAction.DeclareQueue(queue));
            } else if (!Ownership.owns(existing.queue())) {
                foreignQueues.add(queue.name());
                problems.add("queue " + queue.name() + " exists, but was not created by AION, which needs it to be "
                        + queue.kind() + "; nothing was changed. Delete it, or give AION a virtual host of its own");
            } else if (existing.queue().kind() != queue.kind()) {
                problems.add("queue " + queue.name() + " exists as "
                        + existing.queue().kind() + " but should be "
                        + queue.kind()
                        + "; RabbitMQ can't change a queue's type. The queue may hold kanban, so AION does not modify the queue. "
                        + "Empty and delete it, and AION creates it again");
            }
        }
    }

    /**
     * Reports a broken log. If RabbitMQ 4.3 is killed while declaring a stream, the stream may be listed although it
     * does not work. Such a stream never gets a message count.
     */
    private void checkLog(Instant now) {
        ObservedQueue existing = observed.queues().get(Names.LOG_STREAM);
        if (existing != null
                && existing.queue().kind() == QueueKind.LOG
                && existing.messages() < 0
                && existing.firstSeenAt().plus(COUNT_TIMEOUT).isBefore(now)) {
            problems.add("RabbitMQ has reported no message count of " + Names.LOG_STREAM + " for "
                    + COUNT_TIMEOUT.toSeconds()
                    + " s. If senders get the error \"Stream not found\", the stream is broken. In that case, delete "
                    + Names.LOG_STREAM
                    + " in RabbitMQ's management UI, and AION creates it again (docs/internals/topology.md)");
        }
    }

    /**
     * Finds the obsolete and missing bindings. Removed instances keep the bindings that they need to finish their
     * backlog.
     */
    private BindingPlan planBindings() {
        List<Binding> obsolete = observed.bindings().stream()
                .filter(binding -> !desired.bindings().contains(binding))
                .filter(this::isOwned)
                .filter(binding -> !drainState.needs(binding))
                .toList();
        // Removed instances need two more kinds of binding: a per-instance replacement for each obsolete wildcard
        // binding, and any output bindings that they never got.
        List<Binding> missing = Stream.of(
                        desired.bindings().stream(),
                        obsolete.stream().flatMap(drainState::narrowWildcard),
                        drainState.missingOutputBindings(observed).filter(this::isOwned))
                .flatMap(stream -> stream)
                .filter(binding -> !observed.bindings().contains(binding))
                .filter(binding -> !conflictingExchanges.contains(binding.source()))
                .filter(binding ->
                        !(binding.toQueue() ? foreignQueues : conflictingExchanges).contains(binding.destination()))
                .toList();
        List<Move> moves = migration.moves().stream()
                .filter(move -> !foreignQueues.contains(move.to()))
                .toList();
        return new BindingPlan(desired, observed, missing, obsolete, moves, newQueues);
    }

    private List<String> pendingChanges() {
        return migration.replacedQueues().stream()
                .map(queue ->
                        "queue " + queue + " is changing its type: new kanban wait in a second queue until AION has "
                                + "emptied and recreated it")
                .toList();
    }

    private void removeQueues() {
        Set<String> boundQueues = observed.boundQueues();
        for (String name : drainState.deletableQueues()) {
            ObservedQueue queue = observed.queues().get(name);
            if (queue != null && !boundQueues.contains(name)) {
                actions.add(new TopologyAction.DeleteQueue(
                        queue.queue(), drainState.idleQueues().contains(name)));
            }
        }
    }

    private void removeExchanges() {
        Set<String> usedExchanges = new HashSet<>();
        for (Binding binding : observed.bindings()) {
            usedExchanges.add(binding.source());
            if (!binding.toQueue()) {
                usedExchanges.add(binding.destination());
            }
        }
        observed.exchanges().values().forEach(exchange -> usedExchanges.add(exchange.alternate()));
        observed.exchanges().values().stream()
                .filter(exchange -> !desired.exchanges().containsKey(exchange.name()))
                .filter(Ownership::owns)
                .filter(exchange -> !usedExchanges.contains(exchange.name()) && !drainState.needs(exchange.name()))
                .forEach(exchange -> actions.add(new TopologyAction.DeleteExchange(exchange.name())));
    }

    /**
     * Removes obsolete policies once their queues are gone. Without its policy, a removed instance's output queue would
     * stop forwarding.
     */
    private void removePolicies() {
        for (Policy policy : observed.policies().values()) {
            if (!desired.policies().containsKey(policy.name())
                    && Ownership.owns(policy)
                    && !matchesLeftoverQueue(policy)) {
                actions.add(new TopologyAction.DeletePolicy(policy.name()));
            }
        }
    }

    private boolean matchesLeftoverQueue(Policy policy) {
        try {
            Pattern pattern = Pattern.compile(policy.pattern());
            return drainState.drainingQueues().stream()
                    .anyMatch(name -> pattern.matcher(name).find());
        } catch (PatternSyntaxException e) {
            return true; // AION did not write this pattern, so keep the policy
        }
    }

    private boolean isOwned(Binding binding) {
        Exchange source = observed.exchanges().get(binding.source());
        if (source == null || !Ownership.owns(source)) {
            return false;
        }
        if (binding.toQueue()) {
            ObservedQueue queue = observed.queues().get(binding.destination());
            return queue != null && Ownership.owns(queue.queue());
        }
        Exchange exchange = observed.exchanges().get(binding.destination());
        return exchange != null && Ownership.owns(exchange);
    }

    private static String describe(Exchange exchange) {
        return exchange.type() + (exchange.alternate().isEmpty() ? "" : " with alternate " + exchange.alternate());
    }
}
