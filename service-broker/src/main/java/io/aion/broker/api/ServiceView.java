package io.aion.broker.api;

import io.aion.broker.reconciler.InstanceView;
import io.aion.fleet.desired.PipelineEntry;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A microservice as the HTTP API shows it.
 *
 * @param name its name
 * @param instances its instances, including each running copy
 * @param nextService the names of the next services, by connection key (routing key). A service on another device is
 *     written as {@code name@device}
 * @param nextByQueue the output queues that its {@code env} names, each with the microservices that read the queue
 * @param removed whether it has been removed from services.yml
 * @param readyMade the built-in connector or rule that it configures; null for none
 */
public record ServiceView(
        String name,
        List<InstanceView> instances,
        Map<String, List<String>> nextService,
        Map<String, List<String>> nextByQueue,
        boolean removed,
        @Nullable String readyMade) {

    /** Returns the microservices in the order of services.yml, followed by removed ones that still have instances. */
    static List<ServiceView> of(
            ServicesFile file, Function<String, Map<String, List<String>>> nextByQueue, List<InstanceView> instances) {
        Map<String, List<InstanceView>> byName = new LinkedHashMap<>();
        file.microservices().keySet().forEach(name -> byName.put(name, new ArrayList<>()));
        instances.forEach(instance -> byName.computeIfAbsent(instance.name(), name -> new ArrayList<>())
                .add(instance));
        List<ServiceView> views = new ArrayList<>();
        byName.forEach((name, ownInstances) -> views.add(new ServiceView(
                name,
                List.copyOf(ownInstances),
                file.microservice(name).map(PipelineEntry::targetsOf).orElse(Map.of()),
                nextByQueue.apply(name),
                file.microservice(name).isEmpty(),
                file.microservice(name)
                        .flatMap(Microservice::readyMade)
                        .map(ReadyMade::name)
                        .orElse(null))));
        return views;
    }
}
