package io.aion.services.check;

import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.shape.Item;
import io.aion.services.shape.Item.Field;
import io.aion.services.shape.Item.Fields;
import io.aion.services.shape.Item.Items;
import io.aion.services.shape.Values;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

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
    FilePosition at(Object... path) {
        return find(false, path);
    }

    /** Returns the position of the last key of a path. */
    FilePosition keyAt(Object... path) {
        return find(true, path);
    }

    /** Returns the position of a value within a microservice. */
    FilePosition of(Microservice service, Object... path) {
        return at(servicePath(service, path));
    }

    /** Returns the position of a key within a microservice. */
    FilePosition keyOf(Microservice service, Object... path) {
        return keyAt(servicePath(service, path));
    }

    /** Returns whether a key of a microservice is free of errors, so that checks may rely on its value. */
    boolean isValid(Microservice service, String key) {
        return entry(service).map(fields -> !fields.bad().contains(key)).orElse(false);
    }

    /** Returns the names in a section such as {@code microservices}, including those of invalid entries. */
    Set<String> names(String section) {
        Set<String> names = new LinkedHashSet<>();
        Values.group(root, section).ifPresent(fields -> {
            names.addAll(fields.fields().keySet());
            names.addAll(fields.bad());
        });
        return names;
    }

    /** Returns whether a key of a microservice is present and could be parsed. */
    boolean has(Microservice service, String key) {
        return entry(service).map(fields -> fields.fields().containsKey(key)).orElse(false);
    }

    /**
     * Returns the position of a key that has no value, such as {@code keep} in a microservice's group
     * {@code personalData}. Returns empty if the key is absent or has a value.
     */
    Optional<FilePosition> emptyKeyAt(Microservice service, String group, String key) {
        return entry(service)
                .flatMap(fields -> Values.group(fields, group))
                .map(fields -> fields.empty().get(key));
    }

    /** Returns the parsed keys of a microservice. */
    Optional<Fields> entry(Microservice service) {
        return Values.group(root, "microservices").flatMap(services -> Values.group(services, service.name()));
    }

    private static Object[] servicePath(Microservice service, Object... path) {
        Object[] full = new Object[path.length + 2];
        full[0] = "microservices";
        full[1] = service.name();
        System.arraycopy(path, 0, full, 2, path.length);
        return full;
    }

    private FilePosition find(boolean key, Object... path) {
        Item item = root;
        FilePosition at = root.at();
        for (Object step : path) {
            switch (item) {
                case Fields fields
                when fields.fields().get(step) instanceof Field field -> {
                    item = field.value();
                    at = key ? field.keyAt() : item.at();
                }
                case Items items
                when step instanceof Integer index && index < items.items().size() -> {
                    item = items.items().get(index);
                    at = item.at();
                }
                default -> {
                    return at;
                }
            }
        }
        return at;
    }
}
