package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Ownership.InstanceRef;
import io.aion.broker.topology.Topology.Successor;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.topology.InstanceNumbers;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans the moves of kanban for renamed services and for queues whose type changes. The next step is derived from the
 * observed state, so a change resumes after a crash.
 *
 * <p>RabbitMQ can't change a queue's type. A temporary <em>second queue</em> therefore collects the kanban while the
 * original queue is emptied and recreated. The kanban are then moved back.
 *
 * <p>A second queue is also used to unpack batches, which are messages that contain several kanban. A user's program
 * can't read batches, so its queue's content is first moved to the second queue and back. Moving a batch unpacks it.
 *
 * @param topology the interim topology, with a second queue in place of each replaced queue
 * @param replacedQueues the queues that have the wrong type or must be unpacked, which are deleted once empty
 * @param moves the moves of kanban out of replaced, renamed and leftover second queues
 */
record QueueMigration(Topology topology, Set<String> replacedQueues, List<Move> moves) {

    static QueueMigration of(Topology desired, ObservedTopology observed) {
        Map<String, String> secondQueues = new LinkedHashMap<>();
        for (Queue queue : desired.queues().values()) {
            if (BatchPlan.isUnpacking(queue.name(), observed)) {
                secondQueues.put(queue.name(), queue.name() + Names.UNPACKED_SUFFIX);
            } else if (needsTypeChange(queue, observed.queues().get(queue.name()))) {
                InstanceRef instance = Ownership.instanceRefOf(queue.name()).orElseThrow();
                secondQueues.put(queue.name(), Names.secondQueue(instance.service(), instance.number()));
            }
        }
        List<Move> moves = new ArrayList<>();
        // For a replaced queue, leaveToReader is true: its consumer may finish the kanban there. For renamed and
        // leftover queues, leaveToReader is false, so their moves wait until the source has no consumer.
        secondQueues.forEach((from, to) -> moves.add(new Move(from, to, true)));
        for (ObservedQueue queue : observed.queues().values()) {
            moveTarget(desired, queue.queue())
                    .map(to -> secondQueues.getOrDefault(to, to))
                    .filter(to -> !to.equals(queue.queue().name()))
                    .ifPresent(to -> moves.add(new Move(queue.queue().name(), to, false)));
        }
        return new QueueMigration(
                secondQueues.isEmpty() ? desired : withSecondQueues(desired, secondQueues, observed),
                secondQueues.keySet(),
                List.copyOf(moves));
    }

    /** Returns whether the existing queue is AION's and has the wrong kind. */
    private static boolean needsTypeChange(Queue desired, @Nullable ObservedQueue existing) {
        return existing != null
                && existing.queue().kind() != desired.kind()
                && Ownership.isInputQueue(desired.name())
                && Ownership.owns(existing.queue());
    }

    /**
     * Returns the queue into which the kanban of a leftover second queue, or of a renamed service's queue, must be
     * moved. Returns empty for any other queue.
     */
    static Optional<String> moveTarget(Topology desired, Queue existing) {
        if (!Ownership.isInputQueue(existing.name())
                || !Ownership.owns(existing)
                || desired.queues().containsKey(existing.name())) {
            return Optional.empty();
        }
        return Ownership.instanceRefOf(existing.name()).flatMap(instance -> {
            Successor successor = desired.successors().get(instance.service());
            String target = successor == null
                    ? Names.beforeQueue(instance.service(), instance.number())
                    : Names.beforeQueue(
                            successor.service(), InstanceNumbers.sameOrWrapped(instance.number(), successor.scale()));
            return Optional.of(target).filter(desired.queues()::containsKey);
        });
    }

    private static Topology withSecondQueues(
            Topology desired, Map<String, String> secondQueues, ObservedTopology observed) {
        Map<String, Queue> queues = new LinkedHashMap<>();
        desired.queues().forEach((name, queue) -> {
            String substitute = secondQueues.getOrDefault(name, name);
            // A second queue has no consumer, so one left by an earlier change can be reused regardless of its kind.
            ObservedQueue leftover =
                    secondQueues.containsKey(name) ? observed.queues().get(substitute) : null;
            queues.put(
                    substitute,
                    leftover != null && Ownership.owns(leftover.queue())
                            ? leftover.queue()
                            : new Queue(substitute, queue.kind()));
        });
        Set<Binding> bindings = new LinkedHashSet<>();
        for (Binding binding : desired.bindings()) {
            String substitute = binding.toQueue()
                    ? secondQueues.getOrDefault(binding.destination(), binding.destination())
                    : binding.destination();
            bindings.add(new Binding(binding.source(), substitute, binding.toQueue(), binding.key()));
        }
        Map<String, Policy> policies = new LinkedHashMap<>(desired.policies());
        if (secondQueues.values().stream().anyMatch(name -> name.endsWith(Names.UNPACKED_SUFFIX))) {
            policies.put(Policy.UNPACKED, Policies.UNPACKED_QUEUES_POLICY);
        }
        return new Topology(
                desired.exchanges(), queues, bindings, policies, desired.successors(), desired.ruleQueues());
    }
}
