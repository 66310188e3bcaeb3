package io.aion.broker.named;

import io.aion.broker.topology.Ownership;
import io.aion.services.Microservice;
import io.aion.services.NamedQueues;
import io.aion.topology.TracedRoute;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The bridge queues of an instance with {@code traced: yes}. In its environment, each output queue is replaced by a
 * bridge in the same virtual host, which forwards messages to that queue and to the kanban log.
 *
 * @param envOverrides the new value of each environment variable whose queues are replaced by bridges
 * @param routes the route of each bridge
 * @param untracedOutputs the outputs that can't be traced and are written directly, with the reason
 */
public record Bridges(
        Map<String, String> envOverrides,
        SortedMap<QueueId, TracedRoute> routes,
        SortedMap<QueueId, String> untracedOutputs) {

    /** RabbitMQ's limit on the length of a queue name or routing key, in bytes. */
    static final int MAX_NAME_BYTES = 255;

    private static final Bridges NONE = new Bridges(Map.of(), new TreeMap<>(), new TreeMap<>());

    public Bridges {
        envOverrides = Map.copyOf(envOverrides);
        routes = Collections.unmodifiableSortedMap(new TreeMap<>(routes));
        untracedOutputs = Collections.unmodifiableSortedMap(new TreeMap<>(untracedOutputs));
    }

    /**
     * Returns the bridges of one instance.
     *
     * @param environment the instance's environment, with all references expanded
     */
    public static Bridges of(
            OwnRabbit ownRabbit, Microservice service, int instanceNumber, Map<String, String> environment) {
        Optional<NamedQueues> namedQueues =
                service.traced() ? NamedQueues.of(expandedEnv(service, environment)) : Optional.empty();
        Optional<String> host = namedQueues.flatMap(queues -> virtualHost(ownRabbit, queues));
        if (namedQueues.isEmpty() || host.isEmpty()) {
            return NONE;
        }
        Map<String, String> envOverrides = new LinkedHashMap<>();
        SortedMap<QueueId, TracedRoute> routes = new TreeMap<>();
        SortedMap<QueueId, String> untracedOutputs = new TreeMap<>();
        boolean isOwnHost = host.get().equals(ownRabbit.virtualHost());
        // Registers the bridge for a target queue and returns its name. A target that gets no bridge keeps its name.
        UnaryOperator<String> toBridgeName = target -> {
            // AION's reserved queues get no bridge. Messages to the queues 'to.*' are logged anyway, and the other
            // reserved queues allow no extra bindings.
            if (isOwnHost && Ownership.isReserved(target)) {
                return target;
            }
            TracedRoute route = new TracedRoute(service.name(), instanceNumber, target, isOwnHost ? "" : host.get());
            QueueId id = new QueueId(host.get(), route.bridgeQueue());
            if (route.logRoutingKey().getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
                untracedOutputs.put(
                        id,
                        "'traced' has no effect on '" + target
                                + "': the queue name, microservice name, instance number and virtual host together exceed "
                                + MAX_NAME_BYTES + " bytes; choose a shorter queue name");
                return target;
            }
            routes.put(id, route);
            return route.bridgeQueue();
        };
        namedQueues.get().to().forEach((variable, targets) -> {
            List<String> bridgeNames = targets.stream().map(toBridgeName).toList();
            if (!bridgeNames.equals(targets)) {
                envOverrides.put(variable, String.join(",", bridgeNames));
            }
        });
        return new Bridges(envOverrides, routes, untracedOutputs);
    }

    /** Returns the expanded values of the variables that services.yml defines in {@code env}. */
    static Map<String, String> expandedEnv(Microservice service, Map<String, String> environment) {
        Map<String, String> expanded = new LinkedHashMap<>();
        service.env().keySet().forEach(key -> expanded.put(key, environment.getOrDefault(key, "")));
        return expanded;
    }

    /** Returns the virtual host of the queues, or empty if their URL is invalid or refers to another RabbitMQ. */
    static Optional<String> virtualHost(OwnRabbit ownRabbit, NamedQueues namedQueues) {
        return namedQueues.url().isEmpty()
                ? Optional.of(ownRabbit.virtualHost())
                : RabbitUrl.parse(namedQueues.url())
                        .filter(url -> ownRabbit.matchesHost(url.host()))
                        .map(RabbitUrl::virtualHost);
    }
}
