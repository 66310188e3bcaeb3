package io.aion.services.check;

import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.ParsedItem;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Items;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@code services.yml} whose individual values have been parsed, as the input for each {@link ServicesCheck}. It also
 * finds the file positions for error messages. A path consists of keys and list indexes, as in {@code "ports", 0,
 * "name"}.
 *
 * @param file the model, with defaults in place of invalid values
 * @param root the same values with their positions
 */
public record ServicesDraft(ServicesFile file, Fields root) {

    /** Returns the position of the value at a path, or of its deepest existing ancestor. */
    FilePosition positionAt(Object... path) {
        return findPosition(false, path);
    }

    /** Returns the position of the last key of a path. */
    FilePosition keyPositionAt(Object... path) {
        return findPosition(true, path);
    }

    /** Returns the position of a value within a microservice. */
    FilePosition positionOf(Microservice service, Object... path) {
        return positionAt(servicePath(service, path));
    }

    /** Returns the position of a key within a microservice. */
    FilePosition keyPositionOf(Microservice service, Object... path) {
        return keyPositionAt(servicePath(service, path));
    }

    /** Returns the position of a value in the settings of a microservice's ready-made. */
    FilePosition positionOfSetting(Microservice service, List<String> path) {
        Stream<String> readyMade =
                Stream.of("readyMade", service.readyMade().orElseThrow().name());
        return positionOf(service, Stream.concat(readyMade, path.stream()).toArray());
    }

    /** Returns whether a key of a microservice is free of errors, so that checks may rely on its value. */
    boolean isValid(Microservice service, String key) {
        return fieldsOf(service)
                .map(fields -> !fields.invalidKeys().contains(key))
                .orElse(false);
    }

    /** Returns the names in a section such as {@code microservices}, including those of invalid entries. */
    Set<String> namesIn(String section) {
        Set<String> names = new LinkedHashSet<>();
        FieldValues.group(root, section).ifPresent(fields -> {
            names.addAll(fields.fields().keySet());
            names.addAll(fields.invalidKeys());
        });
        return names;
    }

    /** Returns whether a key of a microservice is present and could be parsed. */
    boolean hasKey(Microservice service, String key) {
        return fieldsOf(service).map(fields -> fields.fields().containsKey(key)).orElse(false);
    }

    /**
     * Returns the position of a key that has no value, such as {@code keep} in a microservice's group
     * {@code personalData}. Returns empty if the key is absent or has a value.
     */
    Optional<FilePosition> emptyKeyPosition(Microservice service, String group, String key) {
        return fieldsOf(service)
                .flatMap(fields -> FieldValues.group(fields, group))
                .map(fields -> fields.emptyKeys().get(key));
    }

    /** Returns the parsed keys of a microservice. */
    Optional<Fields> fieldsOf(Microservice service) {
        return FieldValues.group(root, "microservices")
                .flatMap(services -> FieldValues.group(services, service.name()));
    }

    private static Object[] servicePath(Microservice service, Object... path) {
        Object[] fullPath = new Object[path.length + 2];
        fullPath[0] = "microservices";
        fullPath[1] = service.name();
        System.arraycopy(path, 0, fullPath, 2, path.length);
        return fullPath;
    }

    private FilePosition findPosition(boolean pointsToKey, Object... path) {
        ParsedItem item = root;
        FilePosition position = root.position();
        for (Object step : path) {
            switch (item) {
                case Fields fields
                when fields.fields().get(step) instanceof Field field -> {
                    item = field.value();
                    position = pointsToKey ? field.keyPosition() : item.position();
                }
                case Items items
                when step instanceof Integer index && index < items.items().size() -> {
                    item = items.items().get(index);
                    position = item.position();
                }
                default -> {
                    return position;
                }
            }
        }
        return position;
    }
}
