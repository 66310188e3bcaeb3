package io.aion.fleet.desired;

import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.ServicesFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A microservice and its outgoing routes (edges).
 *
 * @param name the microservice's name
 * @param nextService the target names by connection key; {@code name@device} for a target on another device
 */
public record PipelineEntry(String name, Map<String, List<String>> nextService) {

    /** Returns the entries of a file, in file order. */
    static List<PipelineEntry> of(ServicesFile file) {
        return file.microservices().values().stream()
                .map(service -> new PipelineEntry(service.name(), targetsOf(service)))
                .toList();
    }

    /** Returns a microservice's targets in the format of {@link #nextService}. */
    public static Map<String, List<String>> targetsOf(Microservice service) {
        Map<String, List<String>> targetsByKey = new LinkedHashMap<>();
        service.nextService()
                .forEach((key, targets) -> targetsByKey.put(
                        key, targets.stream().map(PipelineEntry::targetName).toList()));
        return targetsByKey;
    }

    private static String targetName(Next next) {
        return next.device().isEmpty() ? next.name() : next.name() + "@" + next.device();
    }
}
