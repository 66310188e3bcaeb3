package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Move;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Models one virtual host. It executes the actions of a plan, and fails an assertion on any unsafe action. It routes
 * kanban as RabbitMQ does, including alternate exchanges.
 */
class World {

    private static final String NEXT = ".next";

    final Map<String, Exchange> exchanges = new LinkedHashMap<>();
    final Map<String, Queue> queues = new LinkedHashMap<>();
    final Map<String, Integer> messages = new LinkedHashMap<>();
    final Map<String, Integer> consumers = new LinkedHashMap<>();
    final Map<String, Instant> emptySince = new LinkedHashMap<>();
    final Map<String, Instant> idleSince = new LinkedHashMap<>();
    final Map<String, Instant> declared = new LinkedHashMap<>();
    final Set<Binding> bindings = new LinkedHashSet<>();
    final Map<String, Policy> policies = new LinkedHashMap<>();
    /** The queues that refuse the kanban of a move. */
    final Set<String> full = new HashSet<>();

    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    static World of(Topology topology) {
        World world = new World();
        world.exchanges.putAll(topology.exchanges());
        topology.queues().values().forEach(world::add);
        world.declared.replaceAll((name, at) -> at.minusSeconds(3600));
        world.bindings.addAll(topology.bindings());
        world.policies.putAll(topology.policies());
        return world;
    }

    void add(Queue queue) {
        queues.put(queue.name(), queue);
        messages.put(queue.name(), 0);
        consumers.put(queue.name(), 0);
        declared.put(queue.name(), now);
    }

    /** Simulates a kill of RabbitMQ. A quorum queue that is younger than a second comes back empty, as seen on 4.3. */
    void kill() {
        messages.replaceAll((name, count) -> declared.getOrDefault(name, now).isAfter(now.minusSeconds(1)) ? 0 : count);
    }

    /** Adds one kanban to every queue that the key reaches. */
    void publish(String exchange, String key) {
        reach(exchange, key).forEach(name -> messages.merge(name, 1, Integer::sum));
    }

    /** Executes a plan, and calls {@code after} after each action. */
    void carryOut(List<TopologyAction> actions, Topology desired, Consumer<TopologyAction> after) {
        for (TopologyAction action : actions) {
            if (action instanceof TopologyAction.HandOver(var _, List<Move> moves, var then, var meanwhile)) {
                boolean empty = true;
                boolean hasBacklog = false;
                for (Move move : moves) {
                    boolean isStuck = full.contains(move.to())
                            && consumers.getOrDefault(move.from(), 0) == 0
                            && messages.getOrDefault(move.from(), 0) > 0;
                    hasBacklog |= isStuck;
                    empty &= !isStuck && move(move);
                }
                after.accept(action);
                if (empty || hasBacklog) {
                    carryOut(empty ? then : meanwhile, desired, after);
                }
            } else if (action instanceof TopologyAction.Switch(List<List<TopologyAction>> phases)) {
                phases.forEach(steps -> carryOut(steps, desired, after));
            } else {
                apply(action, desired);
                after.accept(action);
            }
        }
    }

    /** Moves the kanban of a queue, and returns whether the move has ended. */
    boolean move(Move move) {
        assertThat(queues).containsKeys(move.from(), move.to());
        if (consumers.getOrDefault(move.from(), 0) > 0) {
            return move.leaveToReader();
        }
        int moved = messages.getOrDefault(move.from(), 0);
        messages.put(move.from(), 0);
        messages.merge(move.to(), moved, Integer::sum);
        return true;
    }

    /** Returns the current state, and records since when each queue has been empty, as the reconciler does. */
    ObservedTopology observe() {
        Map<String, ObservedQueue> seen = new LinkedHashMap<>();
        Set<String> bound = new HashSet<>();
        bindings.stream().filter(Binding::toQueue).map(Binding::destination).forEach(bound::add);
        queues.values().forEach(queue -> {
            int waiting = messages.getOrDefault(queue.name(), 0);
            if (waiting == 0) {
                emptySince.putIfAbsent(queue.name(), now);
            } else {
                emptySince.remove(queue.name());
            }
            if (waiting == 0 && !bound.contains(queue.name())) {
                idleSince.putIfAbsent(queue.name(), now);
            } else {
                idleSince.remove(queue.name());
            }
            seen.put(
                    queue.name(),
                    new ObservedQueue(
                            queue,
                            waiting,
                            consumers.getOrDefault(queue.name(), 0),
                            Optional.ofNullable(emptySince.get(queue.name())),
                            Optional.ofNullable(idleSince.get(queue.name())),
                            declared.getOrDefault(queue.name(), now)));
        });
        return new ObservedTopology(exchanges, seen, bindings, policies);
    }

    void apply(TopologyAction action, Topology desired) {
        switch (action) {
            case TopologyAction.DeclareExchange(Exchange exchange) ->
                assertThat(exchanges.put(exchange.name(), exchange))
                        .as("exchange declared again")
                        .isNull();
            case TopologyAction.DeclareQueue(Queue queue) -> {
                assertThat(queues).as("queue declared again").doesNotContainKey(queue.name());
                add(queue);
            }
            case TopologyAction.PutPolicy(Policy policy) -> {
                assertThat(policy.name()).startsWith(Policy.PREFIX);
                policies.put(policy.name(), policy);
            }
            case TopologyAction.DeletePolicy(String name) -> {
                assertThat(name).startsWith(Policy.PREFIX);
                Policy gone = policies.remove(name);
                assertThat(gone).isNotNull();
            }
            case TopologyAction.Bind(Binding binding) -> {
                assertThat(exchanges).containsKey(binding.source());
                if (binding.toQueue()) {
                    assertThat(queues).containsKey(binding.destination());
                } else {
                    assertThat(exchanges).containsKey(binding.destination());
                }
                assertOwned(binding);
                assertThat(bindings.add(binding)).as("bound again: %s", binding).isTrue();
            }
            case TopologyAction.Unbind(Binding binding) -> {
                assertOwned(binding);
                assertThat(bindings.remove(binding))
                        .as("not bound: %s", binding)
                        .isTrue();
            }
            case TopologyAction.DeleteQueue(Queue queue, boolean evenIfRead) -> deleteQueue(queue, evenIfRead, desired);
            case TopologyAction.HandOver _, TopologyAction.Switch _ ->
                throw new AssertionError("to be carried out: " + action);
            case TopologyAction.DeleteExchange(String name) -> {
                Exchange exchange = Objects.requireNonNull(exchanges.remove(name), name);
                assertThat(Ownership.owns(exchange)).as("owns " + name).isTrue();
                assertThat(desired.exchanges()).doesNotContainKey(name);
                assertThat(bindings).noneMatch(b -> b.source().equals(name));
                assertThat(bindings)
                        .noneMatch(b -> !b.toQueue() && b.destination().equals(name));
                assertThat(exchanges.values()).noneMatch(e -> e.alternate().equals(name));
            }
        }
    }

    private void deleteQueue(Queue queue, boolean evenIfRead, Topology desired) {
        String name = queue.name();
        assertThat(queues.remove(name)).isEqualTo(queue);
        assertThat(Ownership.owns(queue)).as("owns " + name).isTrue();
        Queue wanted = desired.queues().get(name);
        assertThat(wanted == null ? !evenIfRead : wanted.kind() != queue.kind())
                .as("%s is not wanted, or only as another type", name)
                .isTrue();
        assertThat(bindings).noneMatch(b -> b.toQueue() && b.destination().equals(name));
        if (queue.kind() != QueueKind.HINT) {
            assertThat(messages.get(name)).as("kanban in deleted " + name).isZero();
            assertThat(evenIfRead ? 0 : consumers.getOrDefault(name, 0))
                    .as("consumers of deleted " + name)
                    .isZero();
            boolean read = consumers.getOrDefault(name, 0) > 0;
            assertThat((read ? idleSince : emptySince).get(name))
                    .as("how long %s has been empty", name)
                    .isNotNull()
                    .isBeforeOrEqualTo(now.minusSeconds(10));
        }
        messages.remove(name);
        consumers.remove(name);
        emptySince.remove(name);
        idleSince.remove(name);
        declared.remove(name);
    }

    private void assertOwned(Binding binding) {
        Exchange source = Objects.requireNonNull(exchanges.get(binding.source()));
        assertThat(Ownership.owns(source)).as("owns source of " + binding).isTrue();
        if (binding.toQueue()) {
            Queue queue = Objects.requireNonNull(queues.get(binding.destination()));
            assertThat(Ownership.owns(queue)).as("owns end of " + binding).isTrue();
        }
    }

    /** Returns the queues that a kanban reaches. A second queue counts as the first one while that is being replaced. */
    Set<String> reach(String exchange, String key) {
        Set<String> reached = new HashSet<>();
        for (String queue : boundQueues(exchange, key)) {
            reached.add(queue.endsWith(NEXT) ? queue.substring(0, queue.length() - NEXT.length()) : queue);
        }
        return reached;
    }

    /** Returns the queues in which RabbitMQ puts a kanban. */
    Set<String> boundQueues(String exchange, String key) {
        Set<String> reached = new LinkedHashSet<>();
        route(exchange, key, reached, new HashSet<>());
        return reached;
    }

    private void route(String name, String key, Set<String> reached, Set<String> visited) {
        Exchange exchange = exchanges.get(name);
        if (exchange == null || !visited.add(name)) {
            return;
        }
        List<Binding> matching = new ArrayList<>();
        for (Binding binding : bindings) {
            if (binding.source().equals(name) && matches(exchange.type(), binding.key(), key)) {
                matching.add(binding);
            }
        }
        if (matching.isEmpty() && !exchange.alternate().isEmpty()) {
            route(exchange.alternate(), key, reached, visited);
        }
        for (Binding binding : matching) {
            if (binding.toQueue()) {
                reached.add(binding.destination());
            } else {
                route(binding.destination(), key, reached, visited);
            }
        }
    }

    private static boolean matches(String type, String pattern, String key) {
        return switch (type) {
            case Exchange.FANOUT -> true;
            case Exchange.TOPIC -> pattern.equals("#") || matchesTopic(pattern, key);
            default -> pattern.equals(key);
        };
    }

    /**
     * Matches a topic pattern: {@code *} is one word, and a final {@code #} is any number of words. It allocates no
     * strings, because it is the most frequently called method.
     */
    private static boolean matchesTopic(String pattern, String key) {
        int p = 0;
        int k = 0;
        while (true) {
            int pEnd = end(pattern, p);
            int kEnd = end(key, k);
            boolean star = pEnd == p + 1 && pattern.charAt(p) == '*';
            if (!star && !(pEnd - p == kEnd - k && pattern.regionMatches(p, key, k, kEnd - k))) {
                return false;
            }
            if (pattern.startsWith(".#", pEnd)) {
                return true;
            }
            if (pEnd == pattern.length() || kEnd == key.length()) {
                return pEnd == pattern.length() && kEnd == key.length();
            }
            p = pEnd + 1;
            k = kEnd + 1;
        }
    }

    private static int end(String matchesTopic, int from) {
        int point = matchesTopic.indexOf('.', from);
        return point < 0 ? matchesTopic.length() : point;
    }
}
