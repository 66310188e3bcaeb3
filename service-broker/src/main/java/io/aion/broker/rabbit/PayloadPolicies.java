package io.aion.broker.rabbit;

import io.aion.broker.runtime.Variables;
import io.aion.cache.Payload;
import io.aion.cache.PayloadPolicy;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the {@link PayloadPolicy} of each instance, which its client reads for every output with payloads. */
final class PayloadPolicies {

    private final Path home;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(PayloadPolicies.class, "payloads");

    PayloadPolicies(Path home) {
        this.home = home;
    }

    /**
     * Brings the files up to date. Call this before the routes change.
     *
     * @param isRouted whether RabbitMQ already has the routes of a microservice
     */
    void write(ServicesFile file, Predicate<Microservice> isRouted) {
        try {
            for (Microservice service : file.microservices().values()) {
                for (int number = 1; number <= service.scale(); number++) {
                    String instance = service.name() + "_" + number;
                    Map<String, Integer> stored =
                            PayloadPolicy.read(home, instance).entries();
                    Map<String, Integer> entries = entries(file, service, number);
                    if (!isRouted.test(service)) {
                        coverBothRoutes(entries, stored);
                    }
                    if (!entries.equals(stored)) {
                        new AtomicFile(home.resolve(PayloadPolicy.FOLDER).resolve(instance)).writeJson(entries);
                    }
                }
            }
            warnings.warn(List.of());
        } catch (IOException e) {
            warnings.warn(
                    List.of("could not tell the microservices how many receivers their payloads have, so a payload"
                            + " may be deleted too early. Check the disk space and the permissions: " + e));
        }
    }

    private static Map<String, Integer> entries(ServicesFile file, Microservice service, int number) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        // Without a default entry, a kanban with another key waits in the queue 'unrouted'.
        Map<String, Integer> entries =
                new TreeMap<>(Map.of("key:default", service.nextService().isEmpty() ? 0 : 1));
        routes.receiverCounts(service, number)
                .forEach((key, count) -> entries.put("key:" + key, Math.min(count, Payload.MAX_READERS)));
        routes.otherDevices().forEach(device -> entries.put("device:" + device, 1));
        // Erasure does not reach the cache, so personal data must expire.
        boolean expires = service.env().containsKey("AION_PAYLOAD_KEEP")
                || service.personalData().isPresent();
        entries.put("keep", expires ? 0 : Variables.defaultPayloadKeepSeconds(file, service));
        return entries;
    }

    /**
     * Gives every key the highest count of the old and the new routes, because a kanban may take either. A count that
     * is too high only leaves a payload to the data-sweeper.
     */
    private static void coverBothRoutes(Map<String, Integer> entries, Map<String, Integer> stored) {
        int highest = Stream.concat(entries.entrySet().stream(), stored.entrySet().stream())
                .filter(entry -> entry.getKey().startsWith("key:"))
                .map(Map.Entry::getValue)
                .reduce(1, Math::max);
        entries.replaceAll((name, value) -> name.startsWith("key:") ? highest : value);
    }
}
