package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Topology.Successor;
import io.aion.broker.topology.TopologyAction.DeclareQueue;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Plans how to divert the kanban of a stalled receiver to disk, so that their senders are not blocked:
 *
 * <pre>
 * senders --&gt; intake --&gt; service broker --&gt; the receiver's queue
 *                          '--&gt; packs --'
 * </pre>
 *
 * <p>Such a diversion is a spill. New kanban arrive in its intake queue, and the service broker stores them in a second
 * queue as packs (compressed batches). A spill exists as long as its queue of packs does. Each step is derived from the
 * observed state, so a spill resumes after a crash.
 */
public final class SpillPlan {
    /**
     * The maximum number of kanban per pack. Receivers remember far more IDs, so they deduplicate a pack that is sent
     * twice.
     */
    public static final int MAX_KANBAN_PER_PACK = 256;
    /**
     * The policy for the queues of packs. It raises the delivery limit, because by default RabbitMQ 4 drops a message
     * at its 21st delivery. It has no size limit, because the service broker enforces one.
     */
    private static final Policy POLICY = new Policy(
            Policy.PREFIX + "spill",
            "^" + Policy.escapeRegex(Names.SPILL_PREFIX),
            Map.of("delivery-limit", 1_000_000_000L));

    private final Topology desired;
    private final ObservedTopology observed;
    private final Instant createdBefore;
    private final List<Spill> spills;
    /** The intake queue of each diverted queue. */
    private final Map<String, String> intakeByQueue = new HashMap<>();

    /**
     * The spill of one queue.
     *
     * @param queue the queue for which the spill was started
     * @param target the queue that receives the spilled kanban; it differs from {@code queue} only if the service was
     *     renamed
     */
    public record Spill(String queue, String target) {
        /** Returns the queue that receives new kanban. */
        public String intakeQueue() {
            return Names.intakeQueue(queue);
        }

        /** Returns the queue that holds the older kanban in packs (compressed batches). */
        public String packQueue() {
            return Names.spillQueue(queue);
        }
    }

    /**
     * Creates the plan.
     *
     * @param createdBefore a queue created after this time is {@linkplain NewQueues too new} to receive kanban,
     *     because a crash of RabbitMQ could lose them
     */
    public SpillPlan(Topology desired, ObservedTopology observed, Instant createdBefore) {
        this.desired = desired;
        this.observed = observed;
        this.createdBefore = createdBefore;
        spills = observed.queues().keySet().stream()
                .flatMap(name -> Names.queueOfSpill(name).stream())
                .filter(Ownership::hasReader)
                .sorted()
                .map(queue -> new Spill(
                        queue,
                        QueueMigration.moveTarget(desired, new Queue(queue, QueueKind.SHARED))
                                .orElse(queue)))
                .toList();
        for (Spill spill : spills) {
            // Use the intake unless senders already publish directly to the target. Also use it for a receiver that was
            // added back to services.yml and has no bindings yet, because new kanban must not overtake its spill.
            boolean isPublishedDirectly = isBound(spill.target()) && !isDiverted(spill);
            if (!isPublishedDirectly
                    && exists(spill.intakeQueue())
                    && desired.queues().containsKey(spill.target())) {
                intakeByQueue.putIfAbsent(spill.target(), spill.intakeQueue());
            }
        }
    }

    /** Returns the existing spills. */
    public List<Spill> spills() {
        return spills;
    }

    /**
     * Returns the desired topology adjusted for the spills, so that {@link TopologyPlan} does not bypass them. A change
     * of a queue's type is postponed until its spill has ended.
     */
    public Topology adjustedTopology() {
        if (spills.isEmpty()) {
            return desired;
        }
        Map<String, Queue> queues = new LinkedHashMap<>(desired.queues());
        Map<String, Successor> successors = new HashMap<>(desired.successors());
        for (Spill spill : spills) {
            if (queues.containsKey(spill.target())) {
                for (String name : List.of(spill.target(), spill.intakeQueue())) {
                    if (observed.queues().get(name) instanceof ObservedQueue existing
                            && Ownership.owns(existing.queue())) {
                        queues.put(name, existing.queue());
                    }
                }
            }
            // Postpone a rename while the target is too new to receive kanban. TopologyPlan would not wait by itself,
            // because the spill leaves the target without bindings.
            String receiver = Names.instanceOf(spill.target()).service();
            successors.values().removeIf(next -> receiver.equals(next.service()) && !isOldEnough(spill.target()));
        }
        Set<Binding> bindings = new LinkedHashSet<>();
        for (Binding binding : desired.bindings()) {
            String intake = binding.toQueue() ? intakeByQueue.get(binding.destination()) : null;
            bindings.add(intake == null ? binding : Binding.queue(binding.source(), binding.key(), intake));
        }
        Map<String, Policy> policies = new LinkedHashMap<>(desired.policies());
        policies.put(POLICY.name(), POLICY);
        return new Topology(desired.exchanges(), queues, bindings, policies, successors, desired.ruleQueues());
    }

    /**
     * Returns the queue to which senders currently publish: the given queue's intake if it is diverted, or else the
     * queue itself.
     */
    public String entryQueue(String queue) {
        return intakeByQueue.getOrDefault(queue, queue);
    }

    /** Returns the actions that start a spill, or none if the queue already has one or is being changed. */
    public List<TopologyAction> planStart(String queue) {
        boolean isEligible = spills.stream().noneMatch(spill -> spill.target().equals(queue))
                && observed.queues().get(queue) instanceof ObservedQueue existing
                && existing.queue().equals(desired.queues().get(queue))
                && isBound(queue)
                && !exists(Names.intakeQueue(queue))
                && !awaitsMove(queue);
        return isEligible ? List.of(new DeclareQueue(new Queue(Names.spillQueue(queue), QueueKind.SHARED))) : List.of();
    }

    /**
     * Returns the actions that declare a spill's missing queues. This includes a removed receiver's queue, which
     * {@code aionctl drain} needs.
     */
    public List<TopologyAction> planMissingQueues(Spill spill) {
        List<TopologyAction> actions = new ArrayList<>();
        if (!exists(spill.intakeQueue())) {
            actions.add(new DeclareQueue(new Queue(spill.intakeQueue(), QueueKind.ORDERED)));
        }
        if (!exists(spill.target()) && !desired.queues().containsKey(spill.target())) {
            actions.add(new DeclareQueue(new Queue(spill.target(), QueueKind.SHARED)));
        }
        return actions;
    }

    /** Returns whether the queues of a spill may receive kanban. */
    public boolean isReady(Spill spill) {
        return isOldEnough(spill.packQueue())
                && isOldEnough(spill.intakeQueue())
                && observed.policies().containsKey(POLICY.name());
    }

    /**
     * Returns whether the spill may refill its target. After a rename, it must wait until the kanban of the former
     * queue have been moved there.
     */
    public boolean mayRefillTarget(Spill spill) {
        return isOldEnough(spill.target()) && !awaitsMove(spill.target());
    }

    /** Returns whether senders publish to the spill's intake queue. */
    public boolean isDiverted(Spill spill) {
        return isBound(spill.intakeQueue());
    }

    /** Returns the actions that switch all senders to the intake queue atomically. */
    public List<TopologyAction> planDiversion(Spill spill) {
        return isBound(spill.target())
                ? List.of(
                        RouteSwitch.prepare(ownedBindingsTo(spill.target()), spill.target(), spill.intakeQueue()),
                        RouteSwitch.CUT_OVER)
                : List.of();
    }

    /**
     * Returns the actions that prepare the direct route to the target, or none if the receiver was removed.
     * {@link RouteSwitch#CUT_OVER} then activates that route.
     */
    public List<TopologyAction> planDirectRoute(Spill spill) {
        return entryQueue(spill.target()).equals(spill.intakeQueue())
                ? List.of(
                        RouteSwitch.prepare(ownedBindingsTo(spill.intakeQueue()), spill.intakeQueue(), spill.target()))
                : List.of();
    }

    /**
     * Returns the actions that delete the spill's queues, or none unless the intake has been empty and unbound since
     * the given time. A queue is deleted only if it is empty and has no consumer.
     */
    public List<TopologyAction> planRemoval(Spill spill, Instant unusedSince) {
        return observed.queues().get(spill.intakeQueue()) instanceof ObservedQueue intake
                        && intake.idleSince()
                                .filter(since -> !since.isAfter(unusedSince))
                                .isPresent()
                ? List.of(
                        new TopologyAction.DeleteQueue(intake.queue(), false),
                        new TopologyAction.DeleteQueue(new Queue(spill.packQueue(), QueueKind.SHARED), false))
                : List.of();
    }

    /** Returns whether another queue's kanban must still be moved into this one, after a rename or a change of type. */
    private boolean awaitsMove(String queue) {
        return observed.queues().values().stream()
                .map(ObservedQueue::queue)
                .filter(other ->
                        spills.stream().noneMatch(spill -> spill.intakeQueue().equals(other.name())))
                .anyMatch(other -> QueueMigration.moveTarget(desired, other)
                        .filter(queue::equals)
                        .isPresent());
    }

    private boolean exists(String queue) {
        return observed.queues().containsKey(queue);
    }

    private boolean isOldEnough(String queue) {
        return observed.queues().get(queue) instanceof ObservedQueue existing
                && !existing.firstSeenAt().isAfter(createdBefore);
    }

    private boolean isBound(String queue) {
        return !ownedBindingsTo(queue).isEmpty();
    }

    private List<Binding> ownedBindingsTo(String queue) {
        return observed.bindings().stream()
                .filter(binding -> binding.toQueue() && binding.destination().equals(queue))
                .filter(binding ->
                        observed.exchanges().get(binding.source()) instanceof Exchange source && Ownership.owns(source))
                .toList();
    }
}
