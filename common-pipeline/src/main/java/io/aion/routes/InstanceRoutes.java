package io.aion.routes;

import io.aion.kanban.Kanban;
import io.aion.programs.ContentHash;
import io.aion.rules.SourceOutage;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Pattern;
import io.aion.services.ServicesFile;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.InstanceNumbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes where kanban go according to a services.yml. A service <em>finishes</em> a kanban by sending it as an
 * output, labelled with a connection key. The service's {@code nextService} has one entry per key, and each entry lists
 * the receivers.
 *
 * <p>The RabbitMQ topology, the live status and the gRPC gateway all use this class, so that they agree.
 */
public final class InstanceRoutes {

    private final ServicesFile file;

    private InstanceRoutes(ServicesFile file) {
        this.file = file;
    }

    /** Returns the routes of a valid file. */
    public static InstanceRoutes of(ServicesFile file) {
        return new InstanceRoutes(file);
    }

    /**
     * Returns the distinct destinations of a finished kanban, from the entry for its key or else from {@code default}.
     *
     * @param service the service that finished the kanban; an unknown service has no destinations
     * @param key its connection key; empty means {@code default}
     * @param instanceNumber the sending instance, from 1; an unknown instance has no destinations
     */
    public List<Destination> destinations(String service, String key, int instanceNumber) {
        Microservice source = file.microservices().get(service);
        if (source == null || instanceNumber < 1 || instanceNumber > source.scale()) {
            return List.of();
        }
        return List.copyOf(resolve(matchingEntry(source, key).orElse(List.of()), instanceNumber));
    }

    /**
     * Returns which of a sender's connection keys use in-memory queues. A key does if all its targets are on this
     * device and have {@code inMemory: yes}.
     */
    public InMemoryKeys inMemoryKeys(Microservice sender) {
        Map<String, Boolean> entries = new TreeMap<>(Map.of(Kanban.DEFAULT_KEY, false));
        sender.nextService().forEach((key, targets) -> entries.put(key, allInMemory(targets)));
        return sender.inMemory() || entries.containsValue(true) ? new InMemoryKeys(entries) : InMemoryKeys.NONE;
    }

    /**
     * Returns how many instances receive a kanban from the given instance, for each entry of {@code nextService},
     * sorted by key.
     */
    public Map<String, Integer> receiverCounts(Microservice sender, int instanceNumber) {
        Map<String, Integer> counts = new TreeMap<>();
        sender.nextService()
                .forEach((key, entry) ->
                        counts.put(key, resolve(entry, instanceNumber).size()));
        return counts;
    }

    private boolean allInMemory(List<Next> targets) {
        return !targets.isEmpty()
                && targets.stream().allMatch(next -> {
                    Microservice target = file.microservices().get(next.name());
                    boolean isLocal = next.device().isEmpty() || next.device().equals(file.deviceName());
                    return isLocal && target != null && target.inMemory() && target.hasQueue();
                });
    }

    /**
     * Returns the entry that applies to a key, or empty if there is neither an entry for it nor a {@code default}. Some
     * keys, such as an alarm's {@code seen}, never fall back to {@code default}. Without their own entry, they have no
     * targets. The record of an outage never has any.
     */
    private static Optional<List<Next>> matchingEntry(Microservice source, String key) {
        List<Next> exactEntry = source.nextService().get(key.isEmpty() ? Kanban.DEFAULT_KEY : key);
        if (exactEntry == null && (source.optInKeys().contains(key) || key.equals(SourceOutage.KEY))) {
            return Optional.of(List.of());
        }
        return Optional.ofNullable(exactEntry == null ? source.nextService().get(Kanban.DEFAULT_KEY) : exactEntry);
    }

    /** Returns the destinations of the entry for exactly this key, without falling back to {@code default}. */
    public List<Destination> destinationsOfEntry(Microservice source, String key, int instanceNumber) {
        return List.copyOf(resolve(source.nextService().getOrDefault(key, List.of()), instanceNumber));
    }

    /**
     * Returns whether a kanban with this key ends its flow at the service. That is so in three cases:
     *
     * <ul>
     *   <li>The service is unknown or has no next services.
     *   <li>The entry that applies to the key is an empty list.
     *   <li>The key is {@code default} and has no entry.
     * </ul>
     *
     * <p>Any other kanban without a route goes to the queue {@code unrouted}.
     */
    public boolean endsFlow(String service, String key) {
        Microservice source = file.microservices().get(service);
        if (source == null || source.nextService().isEmpty()) {
            return true;
        }
        return matchingEntry(source, key).map(List::isEmpty).orElse(key.isEmpty() || key.equals(Kanban.DEFAULT_KEY));
    }

    /** Returns the other devices in the file, which a kanban may address by name. */
    public Set<String> otherDevices() {
        Set<String> others = new LinkedHashSet<>(file.devices().keySet());
        others.remove(file.deviceName());
        return others;
    }

    /**
     * Returns a digest of where the service's outputs go. It is the same for two files if they differ only in what does
     * not concern these routes, such as the service's settings.
     */
    public String fingerprint(Microservice service) {
        String bridge = hasBridge(service) ? " bridge" : "";
        Set<String> routes = new TreeSet<>(Set.of(publishes(service) + " " + service.scale() + bridge));
        for (String key : service.nextService().keySet()) {
            routes.add(key + " " + new TreeSet<>(service.optInKeys()) + new TreeSet<>(otherDevices()));
            for (int number = 1; number <= service.scale(); number++) {
                for (Destination target : destinationsOfEntry(service, key, number)) {
                    routes.add(key + " " + number + " " + target.queue());
                }
            }
        }
        return ContentHash.of(String.join("\n", routes).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether the service publishes finished kanban, because it has an input queue or next services. */
    public static boolean publishes(Microservice service) {
        return service.hasQueue() || !service.nextService().isEmpty();
    }

    /** Returns whether the service gets the queues {@code to.<service>.<NNN>}. A rule has no program that uses one. */
    public static boolean hasBridge(Microservice service) {
        return publishes(service) && !service.isRule();
    }

    /** Returns whether any microservice on this device sends kanban to the service. */
    public boolean hasLocalSender(Microservice service) {
        return service.hasQueue()
                && edges().stream()
                        .anyMatch(
                                edge -> edge.device().isEmpty() && edge.target().equals(service.name()));
    }

    /** Returns whether the service is started on demand, when a kanban is waiting for it. */
    public static boolean isStartedByKanban(Microservice service) {
        return service.hasQueue() && !service.startup() && service.interval().isEmpty();
    }

    /**
     * Chooses one instance of each next service. Depending on the entry's pattern, that is either instance 1 or the
     * instance with the sender's number. A number above the receiver's scale wraps around. Skips local services without
     * a queue.
     */
    private Set<Destination> resolve(List<Next> entry, int instanceNumber) {
        Set<Destination> targets = new LinkedHashSet<>();
        for (Next next : entry) {
            boolean isLocal = next.device().isEmpty() || next.device().equals(file.deviceName());
            if (!isLocal) {
                // The scale on the other device is unknown here. That device maps the number on arrival.
                int targetNumber = next.pattern() == Pattern.FIRST ? 1 : instanceNumber;
                targets.add(new Destination(next.device(), next.name(), targetNumber, next.urgent()));
                continue;
            }
            Microservice target = file.microservices().get(next.name());
            if (target != null && target.hasQueue()) {
                int targetNumber = next.pattern() == Pattern.FIRST
                        ? 1
                        : InstanceNumbers.sameOrWrapped(instanceNumber, target.scale());
                targets.add(new Destination("", next.name(), targetNumber));
            }
        }
        return targets;
    }

    /** Returns the distinct edges of the pipeline. */
    public List<Edge> edges() {
        List<Edge> edges = new ArrayList<>();
        file.microservices()
                .values()
                .forEach(source -> source.nextService()
                        .forEach((key, targets) -> targets.forEach(
                                next -> edges.add(new Edge(source.name(), key, next.device(), next.name())))));
        return List.copyOf(edges.stream().distinct().toList());
    }

    /** An edge from a source and connection key to a target. The device is empty for a local target. */
    public record Edge(String source, String key, String device, String target) {}
}
