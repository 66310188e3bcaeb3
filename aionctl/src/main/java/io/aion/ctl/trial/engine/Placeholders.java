package io.aion.ctl.trial.engine;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.kanban.Kanban;
import io.aion.services.Microservice;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The metadata fields that the placeholders in a built-in connector's settings require. A dry run uses them to predict
 * which kanban the connector would reject, without running it.
 *
 * @param fields maps each field's path to the path of a setting that uses it
 */
public record Placeholders(Map<String, String> fields) {

    /**
     * Matches a placeholder for a required metadata field, such as <code>{machine.name}</code>. Does not match built-in
     * values, optional fields, secrets, GUIDs, JSON or SQL arrays.
     */
    private static final Pattern REQUIRED =
            Pattern.compile("(?U)(?<!\\$)\\{(?!\\p{XDigit}{8}-)([^\\W\\d][^{}\"\\n?,:]*)}");

    /**
     * Returns a connector's required fields. Returns no fields for a rule or a user's program. A user's copy of a
     * connector counts as a program, because its code may differ.
     */
    public static Placeholders of(Wiring wiring, String name) {
        Map<String, String> fields = new LinkedHashMap<>();
        wiring.file()
                .microservice(name)
                .filter(service -> service.readyMadeProgram().isPresent())
                .flatMap(Microservice::readyMade)
                .ifPresent(connector -> {
                    List<?> templated =
                            ReadyMadeCatalog.schema(connector.name()).get("withPlaceholders") instanceof List<?> list
                                    ? list
                                    : List.of();
                    connector.values().forEach((path, text) -> {
                        // The schema lists top-level settings, so compare the first segment of the path.
                        if (templated.contains(path.replaceFirst("\\..*", ""))) {
                            REQUIRED.matcher(text).results().forEach(found -> fields.putIfAbsent(found.group(1), path));
                        }
                    });
                });
        return new Placeholders(fields);
    }

    /** Returns the reason why the connector would reject the kanban, or empty if no field is missing. */
    public Optional<String> rejectionReason(Kanban kanban) {
        return fields.entrySet().stream()
                .filter(field -> !has(kanban.metadata(), field.getKey()))
                .findFirst()
                .map(field -> "the metadata has no field '" + field.getKey() + "' (in '" + field.getValue() + "')");
    }

    /**
     * Returns whether the metadata has the path as a literal key, or as a nested value. A nested path can be written as
     * {@code rows.0.id} or {@code rows[0].id}.
     */
    private static boolean has(Map<String, ?> metadata, String path) {
        return metadata.containsKey(path)
                || leadsToValue(metadata, path)
                || leadsToValue(metadata, path.replaceAll("\\[(\\d+)]", ".$1"));
    }

    private static boolean leadsToValue(Map<String, ?> metadata, String path) {
        Object value = metadata;
        for (String step : path.split("\\.", -1)) {
            if (value instanceof Map<?, ?> map && map.containsKey(step)) {
                value = map.get(step);
            } else if (value instanceof List<?> list
                    && step.matches("[0-9]{1,9}")
                    && Integer.parseInt(step) < list.size()) {
                value = list.get(Integer.parseInt(step));
            } else {
                return false;
            }
        }
        return true;
    }
}
