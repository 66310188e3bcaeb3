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
 * @param requiredFields maps each field's path to the path of a setting that uses it
 */
public record Placeholders(Map<String, String> requiredFields) {

    /**
     * Matches a placeholder for a required metadata field, such as <code>{machine.name}</code>. Does not match built-in
     * values, optional fields, secrets, GUIDs, JSON or SQL arrays.
     */
    private static final Pattern REQUIRED_PLACEHOLDER =
            Pattern.compile("(?U)(?<!\\$)\\{(?!\\p{XDigit}{8}-)([^\\W\\d][^{}\"\\n?,:]*)}");

    /**
     * Returns a connector's required fields. Returns no fields for a rule or a user's program. A user's copy of a
     * connector counts as a program, because its code may differ.
     */
    public static Placeholders of(Wiring wiring, String name) {
        Map<String, String> fields = new LinkedHashMap<>();
        wiring.file()
                .microservice(name)
                .filter(service -> service.builtInConnector().isPresent())
                .flatMap(Microservice::readyMade)
                .ifPresent(connector -> {
                    List<?> templatedSettings =
                            ReadyMadeCatalog.schema(connector.name()).get("withPlaceholders") instanceof List<?> list
                                    ? list
                                    : List.of();
                    connector.scalarValues().forEach((path, text) -> {
                        // The schema lists top-level settings, so compare the first segment of the path.
                        if (templatedSettings.contains(path.replaceFirst("\\..*", ""))) {
                            REQUIRED_PLACEHOLDER
                                    .matcher(text)
                                    .results()
                                    .forEach(match -> fields.putIfAbsent(match.group(1), path));
                        }
                    });
                });
        return new Placeholders(fields);
    }

    /** Returns the reason why the connector would reject the kanban, or empty if no field is missing. */
    public Optional<String> rejectionReason(Kanban kanban) {
        return requiredFields.entrySet().stream()
                .filter(field -> !hasField(kanban.metadata(), field.getKey()))
                .findFirst()
                .map(field -> "the metadata has no field '" + field.getKey() + "' (the setting '" + field.getValue()
                        + "' needs that field)");
    }

    /**
     * Returns whether the metadata has the path as a literal key, or as a nested value. A nested path can be written as
     * {@code rows.0.id} or {@code rows[0].id}.
     */
    private static boolean hasField(Map<String, ?> metadata, String path) {
        return metadata.containsKey(path)
                || hasNestedValue(metadata, path)
                || hasNestedValue(metadata, path.replaceAll("\\[(\\d+)]", ".$1"));
    }

    private static boolean hasNestedValue(Map<String, ?> metadata, String path) {
        Object value = metadata;
        for (String segment : path.split("\\.", -1)) {
            if (value instanceof Map<?, ?> map && map.containsKey(segment)) {
                value = map.get(segment);
            } else if (value instanceof List<?> list
                    && segment.matches("[0-9]{1,9}")
                    && Integer.parseInt(segment) < list.size()) {
                value = list.get(Integer.parseInt(segment));
            } else {
                return false;
            }
        }
        return true;
    }
}
