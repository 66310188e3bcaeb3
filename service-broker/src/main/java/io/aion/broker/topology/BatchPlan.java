package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Bind;
import io.aion.broker.topology.TopologyAction.DeclareExchange;
import io.aion.broker.topology.TopologyAction.DeclareQueue;
import io.aion.broker.topology.TopologyAction.DeleteExchange;
import io.aion.broker.topology.TopologyAction.Switch;
import io.aion.broker.topology.TopologyAction.Unbind;
import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans shortcuts: routes on which a batch (many kanban with readings, packed into one message) reaches its queues and
 * the log.
 *
 * <pre>
 * the exchange for batches --gate--&gt; the sender's fanout --&gt; its receivers' queues, and the log
 * </pre>
 *
 * <p>Without the gate binding, RabbitMQ returns a batch, and the sender publishes its kanban singly. A shortcut exists
 * only while the sender's routes are as desired. It is removed before they change, so other plans can ignore shortcuts.
 *
 * <p>Each queue that may hold batches has a mark: an exchange without bindings, named after the queue. A user's program
 * can't read batches. Before it gets a marked queue, {@link QueueMigration} unpacks them by moving them to a second
 * queue and back.
 */
public final class BatchPlan {
    private static final String FANOUT_PREFIX = "aion.batch.";
    private static final String MARK_PREFIX = "aion.batched.";

    private final ServicesFile file;
    private final Topology desired;
    private final ObservedTopology observed;

    /** The bindings of each desired shortcut, without its gate, by the name of its fanout exchange. */
    private final Map<String, Set<Binding>> shortcuts = new HashMap<>();

    /**
     * Creates the plan.
     *
     * @param isUsable tests the name of a sender's exchange or of a receiver's queue; a sender gets a shortcut only if
     *     all its exchanges and queues pass
     */
    public BatchPlan(ServicesFile file, Topology desired, ObservedTopology observed, Predicate<String> isUsable) {
        this.file = file;
        this.desired = desired;
        this.observed = observed;
        for (Microservice sender : file.microservices().values()) {
            if (sender.sendsBatches() && hasStableRoutes(sender.name(), isUsable)) {
                for (int instanceNumber = 1; instanceNumber <= sender.scale(); instanceNumber++) {
                    addShortcut(sender.name(), instanceNumber, isUsable);
                }
            }
        }
    }

    /** Returns the queues that may hold batches. */
    public static Set<String> markedQueues(ObservedTopology observed) {
        return observed.exchanges().keySet().stream()
                .filter(name -> name.startsWith(MARK_PREFIX))
                .map(name -> name.substring(MARK_PREFIX.length()))
                .collect(Collectors.toSet());
    }

    /** Returns whether the queue is marked and its second queue exists, so that its batches are being unpacked. */
    static boolean isUnpacking(String queue, ObservedTopology observed) {
        return observed.exchanges().containsKey(MARK_PREFIX + queue)
                && observed.queues().containsKey(queue)
                && observed.queues().containsKey(queue + Names.UNPACKED_SUFFIX);
    }

    /**
     * Returns the actions that remove obsolete and incomplete shortcuts. The gate is removed first. Otherwise a batch
     * could reach some of its queues and miss the others.
     */
    public List<TopologyAction> planRemovals() {
        List<TopologyAction> actions = new ArrayList<>();
        for (String fanout : observed.exchanges().keySet()) {
            if (fanout.startsWith(FANOUT_PREFIX)) {
                Set<Binding> existing = bindingsFrom(List.of(fanout), observed.bindings());
                if (!existing.equals(shortcuts.get(fanout))
                        || !observed.bindings().contains(gate(fanout))) {
                    List<TopologyAction> unbinds =
                            existing.stream().<TopologyAction>map(Unbind::new).toList();
                    actions.add(new Switch(
                            List.of(List.of(new Unbind(gate(fanout))), unbinds, List.of(new DeleteExchange(fanout)))));
                }
            }
        }
        return actions;
    }

    /** Returns whether a desired shortcut is missing. */
    public boolean hasMissingShortcuts() {
        return !observed.exchanges().keySet().containsAll(shortcuts.keySet());
    }

    /**
     * Returns the next actions to add the missing shortcuts. A shortcut is added only after an earlier round has marked
     * all its queues.
     *
     * @param consumersCanUnpack tests whether the current consumers of a queue can unpack batches; during an upgrade,
     *     they may be older than this AION
     */
    public List<TopologyAction> planAdditions(Predicate<String> consumersCanUnpack) {
        List<TopologyAction> actions = new ArrayList<>();
        shortcuts.forEach((fanout, bindings) -> {
            Set<String> queues = new HashSet<>(Topology.boundQueues(bindings));
            queues.remove(Names.LOG_STREAM);
            if (!observed.exchanges().containsKey(fanout) && queues.stream().allMatch(consumersCanUnpack)) {
                queues.removeAll(markedQueues(observed));
                queues.forEach(queue -> actions.add(declare(MARK_PREFIX + queue, Exchange.FANOUT)));
                if (queues.isEmpty()) {
                    List<TopologyAction> binds =
                            bindings.stream().<TopologyAction>map(Bind::new).toList();
                    actions.add(new Switch(List.of(
                            List.of(declare(fanout, Exchange.FANOUT)), binds, List.of(new Bind(gate(fanout))))));
                }
            }
        });
        return actions;
    }

    /**
     * Returns the actions that declare the exchange for batches, start to unpack queues, and remove obsolete marks.
     *
     * @param countedBefore the time up to which RabbitMQ's message counts include all changes
     * @param lastRemovalAt when a shortcut was last removed
     */
    public List<TopologyAction> planMaintenance(Instant countedBefore, Instant lastRemovalAt) {
        List<TopologyAction> actions = new ArrayList<>();
        if (!observed.exchanges().containsKey(Names.BATCH_EXCHANGE)
                && file.microservices().values().stream().anyMatch(Microservice::sendsBatches)) {
            actions.add(declare(Names.BATCH_EXCHANGE, Exchange.DIRECT));
        }
        for (String name : markedQueues(observed)) {
            ObservedQueue queue = observed.queues().get(name);
            if (queue == null) {
                actions.add(new DeleteExchange(MARK_PREFIX + name));
            } else if (isUnpacking(name, observed)
                    || (desired.queues().containsKey(name) && !readerMatches(name, Microservice::acceptsBatches))) {
                // The queue may hold batches that its reader can't unpack. Remove the mark if the queue is empty and no
                // shortcut was removed since countedBefore. Otherwise, once the queue has no consumer, declare the
                // second queue, which starts the unpacking. A count of 0 is trusted only if the queue reports a
                // consumer or was already empty before countedBefore.
                boolean isEmpty = queue.emptySince()
                        .filter(since -> queue.consumers() > 0 || since.isBefore(countedBefore))
                        .isPresent();
                if (isEmpty && lastRemovalAt.isBefore(countedBefore)) {
                    actions.add(new DeleteExchange(MARK_PREFIX + name));
                } else if (queue.consumers() == 0 && !isUnpacking(name, observed)) {
                    actions.add(new DeclareQueue(new Queue(name + Names.UNPACKED_SUFFIX, QueueKind.SHARED)));
                }
            }
        }
        return actions;
    }

    /**
     * Returns whether the sender's bindings are exactly the desired ones, and no route change is holding kanban back.
     * The queue {@link Names#HOLD_QUEUE} indicates such a change: it is declared one round before any binding changes.
     */
    private boolean hasStableRoutes(String sender, Predicate<String> isUsable) {
        List<String> exchanges =
                List.of(Names.afterExchange(sender), Names.routeExchange(sender), Names.defaultRouteExchange(sender));
        return exchanges.stream().allMatch(isUsable)
                && !observed.queues().containsKey(Names.HOLD_QUEUE)
                && bindingsFrom(exchanges, observed.bindings()).equals(bindingsFrom(exchanges, desired.bindings()));
    }

    /** Adds the shortcut of one instance, but only if all its receivers are local and can take batches. */
    private void addShortcut(String sender, int instanceNumber, Predicate<String> isUsable) {
        String fanout = FANOUT_PREFIX + Names.afterKey(sender, instanceNumber);
        Set<Binding> bindings = new HashSet<>(Set.of(Binding.queue(fanout, "", Names.LOG_STREAM)));
        for (Destination target : InstanceRoutes.of(file).destinations(sender, Kanban.DEFAULT_KEY, instanceNumber)) {
            if (!target.isLocal() || !canTakeBatchesNow(target.queue()) || !isUsable.test(target.queue())) {
                return;
            }
            bindings.add(Binding.queue(fanout, "", target.queue()));
        }
        shortcuts.put(fanout, bindings);
    }

    /**
     * Returns whether the queue can take batches now. Its reader must accept batches. The reader must not use in-memory
     * queues, run several copies, or be started by kanban. The queue itself must be as desired, and have neither a
     * second queue nor a spill (a disk buffer).
     */
    private boolean canTakeBatchesNow(String queue) {
        return readerMatches(
                        queue,
                        reader -> reader.acceptsBatches()
                                && !reader.inMemory()
                                && !reader.multiple()
                                && !InstanceRoutes.isStartedByKanban(reader))
                && observed.queues().get(queue) instanceof ObservedQueue existing
                && existing.queue().equals(desired.queues().get(queue))
                && observed.queues().keySet().stream()
                        .noneMatch(other -> other.startsWith(queue + ".") || other.equals(Names.spillQueue(queue)));
    }

    private boolean readerMatches(String queue, Predicate<Microservice> condition) {
        return file.microservice(Names.instanceOf(queue).service())
                .filter(condition)
                .isPresent();
    }

    private static Set<Binding> bindingsFrom(List<String> exchanges, Set<Binding> bindings) {
        return bindings.stream()
                .filter(binding -> exchanges.contains(binding.source()))
                .collect(Collectors.toSet());
    }

    /** Returns the gate: the binding from the exchange for batches to the given fanout exchange. */
    private static Binding gate(String fanout) {
        return Binding.exchange(Names.BATCH_EXCHANGE, fanout.substring(FANOUT_PREFIX.length()), fanout);
    }

    private static TopologyAction declare(String exchange, String type) {
        return new DeclareExchange(new Exchange(exchange, type, ""));
    }
}
