package io.aion.fleet.desired;

import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.ServicesFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A microservice in the pipeline of a file.
 *
 * @param name its name
 * @param nextService connection key to the names of the next ones; {@code name@device} where it is on another device
 */
public record PipelineEntry(String name, Map<String, List<String>> nextService) {

    /** All of a file, in its order. */
    static List<PipelineEntry> of(ServicesFile file) {
        return file.microservices().values().stream()
                .map(service -> new PipelineEntry(service.name(), next(service)))
                .toList();
    }

    /** Connection key to the names of the next ones, as in {@link #nextService}. */
    public static Map<String, List<String>> next(Microservice service) {
        Map<String, List<String>> next = new LinkedHashMap<>();
        service.nextService()
                .forEach((key, entry) ->
                        next.put(key, entry.stream().map(PipelineEntry::place).toList()));
        return next;
    }

    private static String place(Next next) {
        return next.device().isEmpty() ? next.name() : next.name() + "@" + next.device();
    }
}
