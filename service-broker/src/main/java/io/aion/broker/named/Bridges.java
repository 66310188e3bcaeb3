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
 * @param names the new value of each environment variable whose queues are replaced by bridges
 * @param bridges the route of each bridge
 * @param untraced the outputs that can't be traced and are written directly, with the reason
 */
public record Bridges(
        Map<String, String> names, SortedMap<QueueId, TracedRoute> bridges, SortedMap<QueueId, String> untraced) {

    /** RabbitMQ's limit on the length of a queue name or routing key, in bytes. */
    static final int MAX_NAME_BYTES = 255;

    private static final Bridges NONE = new Bridges(Map.of(), new TreeMap<>(), new TreeMap<>());

    public Bridges {
        names = Map.copyOf(names);
        bridges = Collections.unmodifiableSortedMap(new TreeMap<>(bridges));
        untraced = Collections.unmodifiableSortedMap(new TreeMap<>(untraced));
    }

    /**
     * Returns the bridges of one instance.
     *
     * @param environment the instance's environment, with all references expanded
     */
    public static Bridges of(OwnRabbit own, Microservice service, int number, Map<String, String> environment) {
        Optional<NamedQueues> named =
                service.traced() ? NamedQueues.of(expandedEnv(service, environment)) : Optional.empty();
        Optional<String> host = named.flatMap(queues -> virtualHost(own, queues));
        if (named.isEmpty() || host.isEmpty()) {
            return NONE;
        }
        Map<String, String> names = new LinkedHashMap<>();
        SortedMap<QueueId, TracedRoute> bridges = new TreeMap<>();
        SortedMap<QueueId, String> untraced = new TreeMap<>();
        boolean isOwn = host.get().equals(own.virtualHost());
        // Registers the bridge for a target queue and returns its name. A target that gets no bridge keeps its name.
        UnaryOperator<String> bridged = target -> {
            // AION's reserved queues get no bridge. Messages to the queues 'to.*' are logged anyway, and the other
            // reserved queues allow no extra bindings.
            if (isOwn && Ownership.isReserved(target)) {
                return target;
            }
            TracedRoute traced = new TracedRoute(service.name(), number, target, isOwn ? "" : host.get());
            QueueId id = new QueueId(host.get(), traced.bridgeQueue());
            if (traced.logRoutingKey().getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
                untraced.put(
                        id,
                        "'traced' has no effect on '" + target
                                + "': with service, number and virtual host its name has " + "more than "
                                + MAX_NAME_BYTES
                                + " bytes; choose a shorter one");
                return target;
            }
            bridges.put(id, traced);
            return traced.bridgeQueue();
        };
        named.get().to().forEach((variable, targets) -> {
            List<String> replaced = targets.stream().map(bridged).toList();
            if (!replaced.equals(targets)) {
                names.put(variable, String.join(",", replaced));
            }
        });
        return new Bridges(names, bridges, untraced);
    }

    /** Returns the expanded values of the variables that services.yml defines in {@code env}. */
    static Map<String, String> expandedEnv(Microservice service, Map<String, String> environment) {
        Map<String, String> expanded = new LinkedHashMap<>();
        service.env().keySet().forEach(key -> expanded.put(key, environment.getOrDefault(key, "")));
        return expanded;
    }

    /** Returns the virtual host of the queues, or empty if their URL is invalid or refers to another RabbitMQ. */
    static Optional<String> virtualHost(OwnRabbit own, NamedQueues named) {
        return named.url().isEmpty()
                ? Optional.of(own.virtualHost())
                : NamedUrl.parse(named.url())
                        .filter(url -> own.matches(url.host()))
                        .map(NamedUrl::virtualHost);
    }
}
