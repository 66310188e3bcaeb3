package io.aion.services;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Tracks the former names of microservices across successive versions of services.yml. The key {@code renamedFrom}
 * alone is not enough, for two reasons. It covers only one rename. It also misses rollbacks: after {@code x} was
 * renamed to {@code y}, the restored file does not say that {@code y} becomes {@code x} again.
 *
 * @param latestNames the latest name for each former name, most recent rename first
 */
public record Renames(Map<String, String> latestNames) {

    static final Renames NONE = new Renames(Map.of());

    public Renames {
        latestNames = OrderedMaps.copy(latestNames);
    }

    /** Returns the renames that result when a file with these microservices is applied. */
    Renames afterApplying(Map<String, Microservice> services) {
        SequencedMap<String, String> names = new LinkedHashMap<>(latestNames);
        // Apply each explicit renamedFrom first. Then treat a former name that reappears as a rename back to it.
        services.values().forEach(service -> rename(names, service.renamedFrom(), service.name(), services.keySet()));
        services.keySet().stream()
                .filter(names::containsKey)
                .forEach(name -> rename(names, name, name, services.keySet()));
        names.keySet().removeAll(services.keySet());
        return new Renames(names);
    }

    /**
     * Records that {@code from} is now called {@code to}. If the latest name of {@code from} is no longer in the file,
     * that name and all its former names now map to {@code to}. An empty {@code from} is ignored.
     */
    private static void rename(SequencedMap<String, String> names, String from, String to, Set<String> namesInFile) {
        String latestName = names.getOrDefault(from, from);
        if (!from.isEmpty() && !namesInFile.contains(latestName)) {
            names.replaceAll((_, name) -> name.equals(latestName) ? to : name);
            names.putFirst(latestName, to);
        } else if (!from.isEmpty()) {
            names.put(from, to);
        }
    }
}
