package io.aion.services.check;

import io.aion.services.At;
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
 * A file whose single values have been read, for the checks that look at several of them.
 *
 * @param file what was right; what was wrong has its default
 * @param root the same with places
 */
public record ServicesDraft(ServicesFile file, Fields root) {

    /** Where the value at that path begins; as deep as the path can be followed. */
    At at(Object... path) {
        return find(false, path);
    }

    /** Where the last key of that path stands. */
    At keyAt(Object... path) {
        return find(true, path);
    }

    /** Place of a value of a microservice. */
    At of(Microservice service, Object... path) {
        return at(full(service, path));
    }

    /** Place of a key of a microservice. */
    At keyOf(Microservice service, Object... path) {
        return keyAt(full(service, path));
    }

    /** Whether nothing of that key of a microservice was wrong, so that what it says may be built on. */
    boolean sound(Microservice service, String key) {
        return entry(service).map(fields -> !fields.bad().contains(key)).orElse(false);
    }

    /** The names below {@code microservices} or {@code devices}, of those that are right and of those that are wrong. */
    Set<String> names(String section) {
        Set<String> names = new LinkedHashSet<>();
        Values.group(root, section).ifPresent(fields -> {
            names.addAll(fields.fields().keySet());
            names.addAll(fields.bad());
        });
        return names;
    }

    /** Whether a key of a microservice is given and right. */
    boolean given(Microservice service, String key) {
        return entry(service).map(fields -> fields.fields().containsKey(key)).orElse(false);
    }

    /** Where a key without a value stands, in a group of a microservice. */
    Optional<At> empty(Microservice service, String group, String key) {
        return entry(service)
                .flatMap(fields -> Values.group(fields, group))
                .map(fields -> fields.empty().get(key));
    }

    /** The keys of a microservice, as they were read. */
    Optional<Fields> entry(Microservice service) {
        return Values.group(root, "microservices").flatMap(services -> Values.group(services, service.name()));
    }

    private static Object[] full(Microservice service, Object... path) {
        Object[] full = new Object[path.length + 2];
        full[0] = "microservices";
        full[1] = service.name();
        System.arraycopy(path, 0, full, 2, path.length);
        return full;
    }

    private At find(boolean key, Object... path) {
        Item item = root;
        At at = root.at();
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
