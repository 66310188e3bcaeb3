package io.aion.broker.rabbit;

import io.aion.broker.topology.Binding;
import io.aion.broker.topology.Exchange;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.QueueKind;
import io.aion.broker.topology.QueueLoad;
import io.aion.broker.topology.Topology;
import io.aion.messaging.message.ReadingBatch;
import io.aion.time.SteadyClock;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Reads the topology of a virtual host. It also tracks how long each queue has existed and been empty, which RabbitMQ
 * does not report.
 */
final class TopologyObserver {

    private final ManagementApi api;
    private final String encodedHost;
    private final SteadyClock clock;
    private final Set<String> exchangesWithArgumentBindings = new HashSet<>();
    private Map<String, QueueLoad> loads = Map.of();
    private Map<String, ObservedQueue> lastQueues = Map.of();
    private ObservedTopology lastObservation = new ObservedTopology(Map.of(), Map.of(), Set.of(), Map.of());

    TopologyObserver(ManagementApi api, String virtualHost, SteadyClock clock) {
        this.api = api;
        this.encodedHost = ManagementApi.encodeSegment(virtualHost);
        this.clock = clock;
    }

    ObservedTopology observe() throws IOException, InterruptedException {
        Set<Binding> bindings = readBindings();
        lastObservation = new ObservedTopology(readExchanges(), readQueues(bindings), bindings, readPolicies());
        return lastObservation;
    }

    /** Reads only the queues, and takes the rest from the last {@link #observe}. */
    ObservedTopology observeQueues() throws IOException, InterruptedException {
        ObservedTopology last = lastObservation;
        return new ObservedTopology(last.exchanges(), readQueues(last.bindings()), last.bindings(), last.policies());
    }

    /**
     * Returns whether an exchange has a binding with arguments. Only users create these, and {@link #observe} omits
     * them.
     */
    boolean hasBindingWithArguments(String exchange) {
        return exchangesWithArgumentBindings.contains(exchange);
    }

    /**
     * Returns the queues whose consumers can all unpack a {@link ReadingBatch}. A consumer announces that with its
     * consumer tag.
     */
    Set<String> batchCapableQueues() throws IOException, InterruptedException {
        Map<String, Boolean> canUnpackByQueue = new HashMap<>();
        for (JsonNode node : api.get("/consumers/" + encodedHost)) {
            canUnpackByQueue.merge(
                    text(node.path("queue"), "name"),
                    text(node, "consumer_tag").equals(ReadingBatch.CONSUMER_TAG),
                    Boolean::logicalAnd);
        }
        canUnpackByQueue.values().removeIf(canUnpack -> !canUnpack);
        return canUnpackByQueue.keySet();
    }

    /** Returns the load of each queue at the last {@link #observe} or {@link #observeQueues}. */
    Map<String, QueueLoad> loads() {
        return loads;
    }

    /**
     * Resets the tracked times after an outage. RabbitMQ may have been killed, so all queues count as newly declared.
     */
    void reset() {
        loads = Map.of();
        lastQueues = Map.of();
    }

    private Map<String, Exchange> readExchanges() throws IOException, InterruptedException {
        Map<String, Exchange> exchanges = new LinkedHashMap<>();
        for (JsonNode node : api.get("/exchanges/" + encodedHost
                + "?disable_stats=true&columns=name,type,durable,auto_delete,internal,arguments")) {
            String name = text(node, "name");
            if (name.isEmpty() || name.startsWith("amq.")) {
                continue;
            }
            JsonNode arguments = node.path("arguments");
            // AION declares only standard exchanges: durable, and with no other options than an alternate exchange. Any
            // other exchange gets a suffix on its type, so that it equals no desired exchange.
            boolean isStandard = flag(node, "durable")
                    && !flag(node, "auto_delete")
                    && !flag(node, "internal")
                    && arguments.size() == (arguments.has("alternate-exchange") ? 1 : 0);
            exchanges.put(
                    name,
                    new Exchange(
                            name,
                            text(node, "type") + (isStandard ? "" : " with other properties"),
                            text(arguments, "alternate-exchange")));
        }
        return exchanges;
    }

    private Map<String, ObservedQueue> readQueues(Set<Binding> bindings) throws IOException, InterruptedException {
        Map<String, ObservedQueue> queues = new LinkedHashMap<>();
        Set<String> boundQueues = Topology.boundQueues(bindings);
        Instant now = clock.now();
        Map<String, QueueLoad> newLoads = new HashMap<>();
        for (JsonNode node :
                api.get("/queues/" + encodedHost + "?columns=name,type,durable,auto_delete,exclusive,arguments,"
                        + "messages,consumers,message_bytes_ready,message_stats.ack")) {
            String name = text(node, "name");
            // -1 means that RabbitMQ has not counted the queue yet.
            long messages = node.path("messages").asLong(-1);
            Optional<ObservedQueue> last = Optional.ofNullable(lastQueues.get(name));
            Instant emptySince = last.flatMap(ObservedQueue::emptySince).orElse(now);
            Instant idleSince = last.flatMap(ObservedQueue::idleSince).orElse(now);
            QueueLoad load = new QueueLoad(
                    Math.max(0, messages),
                    node.path("message_bytes_ready").asLong(0),
                    node.path("consumers").asInt(0),
                    node.path("message_stats").path("ack").asLong(0),
                    now);
            newLoads.put(name, load.withStallFrom(loads.getOrDefault(name, QueueLoad.NONE)));
            ObservedQueue queue = new ObservedQueue(
                    new Queue(name, parseKind(node)),
                    messages,
                    load.consumers(),
                    Optional.of(emptySince).filter(_ -> messages == 0),
                    Optional.of(idleSince).filter(_ -> messages == 0 && !boundQueues.contains(name)),
                    last.map(ObservedQueue::firstSeenAt).orElse(now));
            queues.put(name, queue);
        }
        loads = newLoads;
        lastQueues = queues;
        return queues;
    }

    private static QueueKind parseKind(JsonNode node) {
        if (!flag(node, "durable") || flag(node, "auto_delete") || flag(node, "exclusive")) {
            return QueueKind.OTHER;
        }
        Map<String, Object> arguments = new HashMap<>();
        node.path("arguments")
                .properties()
                .forEach(entry -> arguments.put(
                        entry.getKey(),
                        entry.getValue().isBoolean() ? entry.getValue().asBoolean() : toValue(entry.getValue())));
        // A queue of the default type may have been declared without this argument.
        arguments.put("x-queue-type", text(node, "type"));
        return QueueKind.withArguments(arguments);
    }

    private Set<Binding> readBindings() throws IOException, InterruptedException {
        Set<Binding> bindings = new LinkedHashSet<>();
        exchangesWithArgumentBindings.clear();
        for (JsonNode node : api.get("/bindings/" + encodedHost)) {
            String source = text(node, "source");
            // Skip the bindings of the default exchange, and those with arguments, which only users create.
            if (!source.isEmpty() && node.path("arguments").isEmpty()) {
                bindings.add(new Binding(
                        source,
                        text(node, "destination"),
                        text(node, "destination_type").equals("queue"),
                        text(node, "routing_key")));
            } else {
                exchangesWithArgumentBindings.add(source);
            }
        }
        return bindings;
    }

    private Map<String, Policy> readPolicies() throws IOException, InterruptedException {
        Map<String, Policy> policies = new LinkedHashMap<>();
        for (JsonNode node : api.get("/policies/" + encodedHost)) {
            Policy policy = parsePolicy(node);
            policies.put(policy.name(), policy);
        }
        return policies;
    }

    /** Parses a policy from the management API. */
    static Policy parsePolicy(JsonNode node) {
        Map<String, Object> definition = new HashMap<>();
        node.path("definition")
                .properties()
                .forEach(entry -> definition.put(entry.getKey(), toValue(entry.getValue())));
        boolean isStandard = text(node, "apply-to").equals("queues")
                && node.path("priority").asInt(0) == Policy.priority(text(node, "name"));
        // If "apply-to" or the priority is not AION's, add a dummy key. The policy then differs from the desired one
        // and is written again.
        if (!isStandard) {
            definition.put("aion-differs", "apply-to or priority");
        }
        return new Policy(text(node, "name"), text(node, "pattern"), definition);
    }

    /** Converts an integer to a {@code Long}, a string to its text, and anything else to its JSON. */
    private static Object toValue(JsonNode value) {
        return value.isIntegralNumber()
                ? (Object) value.asLong()
                : value.isString() ? value.asString() : value.toString();
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private static boolean flag(JsonNode node, String field) {
        return node.path(field).asBoolean(false);
    }
}
