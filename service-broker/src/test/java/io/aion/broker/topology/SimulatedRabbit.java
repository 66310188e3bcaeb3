package io.aion.broker.topology;

import io.aion.broker.topology.TopologyAction.Move;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A {@link World} whose queues hold distinguishable kanban. As in RabbitMQ, the reported counts are up to 5 s old,
 * declarations can be repeated, and only the deletion of a queue checks its real content.
 */
final class SimulatedRabbit extends World {

    /** A queue is half full with 12 kanban. */
    private static final long KANBAN_BYTES = Files.LIMITS.queueBytes() / 24 + 1;

    /** A kanban, or a batch of one kanban, with the exchange and the routing key that its sender used. */
    record Message(KanbanLedger.Sent kanban, boolean isBatch, String exchange, String key) {
        Message unpacked() {
            return new Message(kanban, false, exchange, key);
        }
    }

    /** The detours that the service broker has published last. */
    Map<String, String> detours = Map.of();
    /** The number of actions that have changed something. */
    int changeCount;
    /** Runs in the middle of each move. */
    Runnable duringMove = () -> {};

    private final Map<String, Deque<Message>> content = new LinkedHashMap<>();
    private final Map<String, Instant> createdAt = new HashMap<>();
    private final Map<String, Long> ackCounts = new HashMap<>();
    private final Map<String, Long> reportedAcks = new HashMap<>();
    private Map<String, QueueLoad> loads = Map.of();

    /** Creates a virtual host that has had this topology for an hour. */
    SimulatedRabbit(Topology topology) {
        exchanges.putAll(topology.exchanges());
        bindings.addAll(topology.bindings());
        policies.putAll(topology.policies());
        topology.queues().values().forEach(this::add);
        now = now.plusSeconds(3600);
        updateStatistics();
    }

    @Override
    void add(Queue queue) {
        queues.put(queue.name(), queue);
        messages.put(queue.name(), -1);
        content.put(queue.name(), new ArrayDeque<>());
        createdAt.put(queue.name(), now);
    }

    /** Returns the kanban in a queue, which is empty if the queue is missing. */
    Deque<Message> content(String queue) {
        return content.getOrDefault(queue, new ArrayDeque<>(0));
    }

    /** Removes and acknowledges the oldest kanban of a queue. */
    Message take(String queue) {
        ackCounts.merge(queue, 1L, Long::sum);
        return content(queue).remove();
    }

    /** Publishes to an exchange, and returns the queues that the message has reached. */
    Set<String> publish(String exchange, String key, Message message) {
        Set<String> reached = boundQueues(exchange, key);
        reached.forEach(queue -> enqueue(queue, message));
        return reached;
    }

    void enqueue(String name, Message message) {
        Queue queue = Objects.requireNonNull(queues.get(name), name);
        check(!name.equals(Names.UNROUTED), "unrouted: %s", message);
        check(
                !queue.kind().isQuorum() || !now.minusSeconds(1).isBefore(createdAt.get(name)),
                "a crash of RabbitMQ would lose a kanban, because %s is too new",
                name);
        check(
                name.equals(Names.LOG_STREAM) || Ownership.hasReader(name) || detours.containsKey(name),
                "the detour %s has not been published",
                name);
        if (!name.equals(Names.LOG_STREAM)) {
            content(name).add(message);
        }
    }

    void updateStatistics() {
        content.forEach((name, kanban) -> messages.put(name, kanban.size()));
        reportedAcks.putAll(ackCounts);
    }

    /** Forgets since when each queue has existed and been empty, as the service broker does in a crash or an outage. */
    void forgetObservations() {
        Stream.of(declared, emptySince, idleSince).forEach(Map::clear);
        loads = Map.of();
    }

    @Override
    ObservedTopology observe() {
        Map<String, QueueLoad> previous = loads;
        loads = new TreeMap<>();
        messages.forEach((name, reported) -> {
            declared.putIfAbsent(name, now);
            long count = Math.max(0, reported);
            QueueLoad load = new QueueLoad(
                    count,
                    count * KANBAN_BYTES,
                    consumers.getOrDefault(name, 0),
                    reportedAcks.getOrDefault(name, 0L),
                    now);
            loads.put(name, load.withStallFrom(previous.getOrDefault(name, QueueLoad.NONE)));
        });
        return super.observe();
    }

    /** Returns the loads at the last {@link #observe}. */
    Map<String, QueueLoad> loads() {
        return loads;
    }

    @Override
    boolean move(Move move) {
        if (consumers.getOrDefault(move.from(), 0) > 0 || !queues.containsKey(move.from())) {
            return move.leaveToReader() && queues.containsKey(move.from());
        }
        check(
                content(move.from()).isEmpty() || detours.containsKey(move.from()) || detours.containsKey(move.to()),
                "the detour of %s has not been published",
                move);
        changeCount += drain(move.from(), message -> enqueue(move.to(), message.unpacked())) > 0 ? 1 : 0;
        return true;
    }

    /** Copies each kanban of a queue before it acknowledges it, so a crash leaves a duplicate. Returns their number. */
    int drain(String queue, Consumer<Message> copy) {
        int count = content(queue).size();
        for (int i = 0; i < count; i++) {
            copy.accept(content(queue).element());
            if (i == count / 2) {
                duringMove.run();
            }
            take(queue);
        }
        return count;
    }

    @Override
    void apply(TopologyAction action, Topology desired) {
        switch (action) {
            case TopologyAction.DeclareExchange(Exchange exchange) -> exchanges.put(exchange.name(), exchange);
            case TopologyAction.DeclareQueue(Queue queue) -> {
                check(queues.getOrDefault(queue.name(), queue).equals(queue), "%s exists with another type", queue);
                if (!queues.containsKey(queue.name())) {
                    add(queue);
                }
            }
            case TopologyAction.Bind(Binding binding) -> {
                check(
                        exchanges.containsKey(binding.source())
                                && (binding.toQueue() ? queues : exchanges).containsKey(binding.destination()),
                        "an end of %s is missing",
                        binding);
                bindings.add(binding);
            }
            case TopologyAction.Unbind(Binding binding) -> bindings.remove(binding);
            case TopologyAction.DeleteExchange(String name) -> {
                check(bindings.stream().noneMatch(binding -> binding.source().equals(name)), "%s is in use", name);
                exchanges.remove(name);
                bindings.removeIf(
                        binding -> !binding.toQueue() && binding.destination().equals(name));
            }
            case TopologyAction.DeleteQueue(Queue queue, boolean evenIfRead) -> {
                String name = queue.name();
                if (!content(name).isEmpty() || (consumers.getOrDefault(name, 0) > 0 && !evenIfRead)) {
                    return;
                }
                Stream.of(queues, content, messages, consumers, declared, emptySince, idleSince)
                        .forEach(map -> map.remove(name));
                bindings.removeIf(
                        binding -> binding.toQueue() && binding.destination().equals(name));
            }
            case TopologyAction.PutPolicy _,
                    TopologyAction.DeletePolicy _,
                    TopologyAction.HandOver _,
                    TopologyAction.Switch _ -> super.apply(action, desired);
        }
        changeCount++;
    }

    /** Fails unless the condition holds. AssertJ would take most of a simulation's time. */
    static void check(boolean condition, String format, Object argument) {
        if (!condition) {
            throw new AssertionError(format.formatted(argument));
        }
    }
}
