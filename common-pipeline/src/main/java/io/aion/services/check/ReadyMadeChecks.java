package io.aion.services.check;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.SourceGraph;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.keys.SettingsSchema;
import io.aion.services.shape.Item.Field;
import io.aion.services.shape.Item.Fields;
import io.aion.services.shape.Item.Items;
import io.aion.services.shape.Item.Leaf;
import io.aion.services.shape.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the choice of a ready-made (a built-in connector or rule) and the dependencies between its settings. */
public final class ReadyMadeChecks implements ServicesCheck {

    private static final String KEY = "readyMade";
    /**
     * The maximum size of the settings, which the program receives in one environment variable. Linux limits a variable
     * to 128 KiB, and expanded secrets need room too.
     */
    private static final int MAX_BYTES = 96 * 1024;

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            draft.entry(service).ifPresent(entry -> checkEntry(draft, service, entry, faults));
        }
    }

    private static void checkEntry(ServicesDraft draft, Microservice service, Fields entry, Faults faults) {
        Optional.ofNullable(entry.empty().get(KEY)).ifPresent(at -> reportEmpty(at, faults));
        Values.group(entry, KEY).ifPresent(chosen -> {
            chosen.empty()
                    .forEach((name, at) -> faults.error(
                            at, "'" + name + "' has no settings", "as in: " + ReadyMadeKeys.example(name)));
            if (chosen.fields().isEmpty() && chosen.empty().isEmpty() && draft.isValid(service, KEY)) {
                reportEmpty(draft.keyOf(service, KEY), faults);
            }
            chosen.fields().forEach((name, field) -> {
                checkValue(name, field, ReadyMadeKeys.schema(name), faults);
                if (field.value() instanceof Fields settings) {
                    ProtocolChecks.check(name, settings, faults);
                }
            });
            chosen.fields().values().stream()
                    .skip(1)
                    .forEach(second -> faults.error(
                            second.keyAt(),
                            "'" + service.name() + "' has more than one ready-made",
                            "give each a microservice of its own"));
        });
        service.readyMade().ifPresent(readyMade -> checkOtherKeys(draft, service, readyMade, faults));
        if (service.has(Trait.REACHES_MACHINE)) {
            checkOfflineRoute(draft, service, faults);
        }
    }

    /**
     * Warns if a machine connector feeds Sparkplug or an OPC UA server without an {@code offline} route. That route
     * reports that the machine is unreachable. Without it, Sparkplug and OPC UA clients keep showing the last values as
     * current.
     */
    private static void checkOfflineRoute(ServicesDraft draft, Microservice machine, Faults faults) {
        if (machine.nextService().containsKey("offline") || !draft.isValid(machine, "nextService")) {
            return;
        }
        machine.nextService().getOrDefault("default", List.of()).stream()
                .flatMap(next -> draft.file().microservice(next.name()).stream())
                .filter(next -> Set.of("sparkplug", "opcua-server").contains(kind(next)))
                .findFirst()
                .ifPresent(node -> faults.warning(
                        draft.keyOf(machine, "nextService"),
                        "while the machine of '" + machine.name() + "' is away, the host of '" + node.name()
                                + "' shows its last values as current",
                        "add to 'nextService': offline: [{name: " + node.name() + "}]"));
    }

    private static String kind(Microservice service) {
        return service.readyMade().map(ReadyMade::name).orElse("");
    }

    private static void reportEmpty(FilePosition at, Faults faults) {
        faults.error(at, "'" + KEY + "' names none", "there are " + String.join(", ", ReadyMadeCatalog.names()));
    }

    /** Checks the ready-made against its senders, the microservice's other keys and the size limit. */
    private static void checkOtherKeys(ServicesDraft draft, Microservice service, ReadyMade readyMade, Faults faults) {
        boolean table = readyMade.has(Trait.WRITES_ROWS) && readyMade.settings().containsKey("columns");
        // Without a placeholder in its name, all readings go to the same Sparkplug device.
        boolean oneDevice = readyMade.name().equals("sparkplug")
                && !readyMade.values().getOrDefault("device", "").contains("{");
        // Warn if readings of several machines arrive, and no setting records which machine each came from.
        if ((table || oneDevice) && new SourceGraph(draft.file()).losesMachine(service)) {
            faults.warning(
                    draft.keyOf(service, KEY),
                    "'" + service.name() + "' may mix the readings of several machines",
                    (table ? "add to 'columns', and to any 'key': machine" : "write device") + ": \"{machine.name}\"");
        }
        if (service.withoutKanban()) {
            faults.error(
                    draft.keyOf(service, "withoutKanban"),
                    "a ready-made microservice needs its queue",
                    "remove 'withoutKanban'");
        }
        if (service.multiple()) {
            faults.error(
                    draft.keyOf(service, "multiple"),
                    "copies of a ready-made microservice would share one session and lose the order",
                    "use 'scale' instead");
        }
        if (readyMade.json(Map.of()).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            faults.error(
                    draft.keyOf(service, KEY),
                    "the settings of '" + service.name() + "' have more than " + MAX_BYTES + " bytes",
                    "divide them among several microservices");
        }
    }

    /**
     * Recursively checks a setting for malformed secrets, lists with too few entries, and dependencies between keys.
     */
    private static void checkValue(String name, Field field, SettingsSchema schema, Faults faults) {
        switch (field.value()) {
            case Leaf leaf -> EnvChecks.checkSecrets(name, leaf.value().toString(), leaf.at(), faults);
            case Items items -> {
                if (items.items().size() < schema.number("minItems", 0)) {
                    faults.error(field.keyAt(), "'" + name + "' has too few entries", "as in: " + schema.example());
                }
                items.items().forEach(item -> checkValue(name, new Field(item.at(), item), schema.at("items"), faults));
            }
            case Fields fields -> {
                checkDependencies(name, field.keyAt(), fields, schema, faults);
                fields.fields()
                        .forEach((key, inner) ->
                                checkValue(key, inner, schema.at("properties").at(key), faults));
            }
        }
    }

    /** Enforces the JSON Schema keywords that relate keys: anyOf, not, dependentRequired and dependentSchemas. */
    private static void checkDependencies(
            String name, FilePosition at, Fields fields, SettingsSchema schema, Faults faults) {
        Set<String> given = fields.fields().keySet();
        List<String> anyOf = schema.anyOf();
        if (lacksAll(anyOf, fields)) {
            faults.error(at, name + " needs " + quoted(anyOf, " or "), "as in: " + name + ": " + schema.example());
        }
        List<String> exclusive = schema.at("not").texts("required");
        fields.fields().forEach((key, field) -> {
            // Report mutually exclusive keys only once, at the last of them.
            if (!exclusive.isEmpty() && key.equals(exclusive.getLast()) && given.containsAll(exclusive)) {
                faults.error(
                        field.keyAt(),
                        quoted(exclusive, " and ") + " of " + name + " exclude each other",
                        "remove one");
            }
            schema.at("dependentSchemas").at(key).at("not").anyOf().stream()
                    .filter(given::contains)
                    .forEach(other -> faults.error(
                            field.keyAt(),
                            quoted(List.of(other, key), " and ") + " of " + name + " exclude each other",
                            "remove one"));
            List<String> missing = schema.at("dependentRequired").texts(key).stream()
                    .filter(other -> !given.contains(other) && !fields.bad().contains(other))
                    .toList();
            if (!missing.isEmpty()) {
                reportMissing(name, key, field, quoted(missing, " and "), faults);
            }
            List<String> oneOf = schema.at("dependentSchemas").at(key).anyOf();
            if (lacksAll(oneOf, fields)) {
                reportMissing(name, key, field, quoted(oneOf, " or "), faults);
            }
        });
    }

    /**
     * Returns whether the list has at least one key, and the mapping has none of them. A key with an invalid value
     * counts as present, to avoid a second error.
     */
    private static boolean lacksAll(List<String> keys, Fields fields) {
        return !keys.isEmpty()
                && keys.stream()
                        .noneMatch(key ->
                                fields.fields().containsKey(key) || fields.bad().contains(key));
    }

    private static void reportMissing(String name, String key, Field field, String others, Faults faults) {
        faults.error(
                field.keyAt(), "'" + key + "' of " + name + " needs " + others, "add that, or remove '" + key + "'");
    }

    private static String quoted(List<String> keys, String separator) {
        return keys.stream().map(key -> "'" + key + "'").collect(Collectors.joining(separator));
    }
}
