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
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Items;
import io.aion.services.shape.ParsedItem.Leaf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the choice of a ready-made (a built-in connector or rule) and the dependencies between its settings. */
public final class ReadyMadeChecks implements ServicesCheck {

    private static final String READY_MADE_KEY = "readyMade";
    /**
     * The maximum size of the settings, which the program receives in one environment variable. Linux limits a variable
     * to 128 KiB, and the settings grow when their secrets are expanded.
     */
    private static final int MAX_SETTINGS_BYTES = 96 * 1024;

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            draft.fieldsOf(service).ifPresent(entry -> checkEntry(draft, service, entry, faults));
        }
    }

    private static void checkEntry(ServicesDraft draft, Microservice service, Fields entry, Faults faults) {
        Optional.ofNullable(entry.emptyKeys().get(READY_MADE_KEY)).ifPresent(position -> reportEmpty(position, faults));
        FieldValues.group(entry, READY_MADE_KEY).ifPresent(readyMades -> {
            readyMades
                    .emptyKeys()
                    .forEach((name, position) -> faults.error(
                            position, "'" + name + "' has no settings", "as in: " + ReadyMadeKeys.example(name)));
            if (readyMades.fields().isEmpty()
                    && readyMades.emptyKeys().isEmpty()
                    && draft.isValid(service, READY_MADE_KEY)) {
                reportEmpty(draft.keyPositionOf(service, READY_MADE_KEY), faults);
            }
            readyMades.fields().forEach((name, field) -> {
                checkValue(name, field, ReadyMadeKeys.schema(name), faults);
                if (field.value() instanceof Fields settings) {
                    ProtocolChecks.check(name, settings, faults);
                }
            });
            readyMades.fields().values().stream()
                    .skip(1)
                    .forEach(extra -> faults.error(
                            extra.keyPosition(),
                            "'" + service.name() + "' has more than one entry in 'readyMade'",
                            "use a separate microservice for each"));
        });
        service.readyMade().ifPresent(readyMade -> checkOtherKeys(draft, service, readyMade, faults));
        if (service.has(Trait.REACHES_MACHINE)) {
            checkOfflineRoute(draft, service, faults);
        }
    }

    /**
     * Warns if a machine connector feeds an OPC UA server, or Sparkplug on another node, without an {@code offline}
     * route. That route reports that the machine is unreachable. Without it, their clients keep showing the last values
     * as current.
     */
    private static void checkOfflineRoute(ServicesDraft draft, Microservice connector, Faults faults) {
        if (connector.nextService().containsKey("offline") || !draft.isValid(connector, "nextService")) {
            return;
        }
        draft.file().receivers(connector, "default"::equals).stream()
                .filter(next -> switch (next.readyMade().map(ReadyMade::name).orElse("")) {
                    case "opcua-server" -> true;
                    case "sparkplug" -> !next.targetNode().equals(connector.targetNode());
                    default -> false;
                })
                .findFirst()
                .ifPresent(server -> faults.warning(
                        draft.keyPositionOf(connector, "nextService"),
                        "while the machine of '" + connector.name() + "' is unreachable, clients of '" + server.name()
                                + "' show the machine's last values as current",
                        "add to 'nextService': offline: [{name: " + server.name() + "}]"));
    }

    private static void reportEmpty(FilePosition position, Faults faults) {
        faults.error(
                position,
                "'" + READY_MADE_KEY + "' does not name a built-in microservice",
                "choose one of " + String.join(", ", ReadyMadeCatalog.names()));
    }

    /** Checks the ready-made against its senders, the microservice's other keys and the size limit. */
    private static void checkOtherKeys(ServicesDraft draft, Microservice service, ReadyMade readyMade, Faults faults) {
        boolean writesColumns =
                readyMade.has(Trait.WRITES_ROWS) && readyMade.settings().containsKey("columns");
        // Unless the setting 'device' has a placeholder, all readings go to the same Sparkplug device.
        boolean usesSingleDevice = readyMade.name().equals("sparkplug")
                && !readyMade.scalarValues().getOrDefault("device", "").contains("{");
        // Warn if readings of several machines arrive, and no setting records which machine each came from.
        if ((writesColumns || usesSingleDevice) && new SourceGraph(draft.file()).losesMachineIdentity(service)) {
            faults.warning(
                    draft.keyPositionOf(service, READY_MADE_KEY),
                    "'" + service.name() + "' may mix the readings of several machines",
                    (writesColumns
                                    ? "add this entry to 'columns' (and list it in 'key', if set): machine"
                                    : "to keep them apart, set device")
                            + ": \"{machine.name}\"");
        }
        if (service.withoutKanban()) {
            faults.error(
                    draft.keyPositionOf(service, "withoutKanban"),
                    "a built-in microservice ('readyMade') needs a queue",
                    "remove 'withoutKanban'");
        }
        if (service.multiple()) {
            faults.error(
                    draft.keyPositionOf(service, "multiple"),
                    "a built-in microservice can't use 'multiple': its copies would share one session and process kanban out of order",
                    "use 'scale' instead");
        }
        if (readyMade.toJson(Map.of()).getBytes(StandardCharsets.UTF_8).length > MAX_SETTINGS_BYTES) {
            faults.error(
                    draft.keyPositionOf(service, READY_MADE_KEY),
                    "the settings of '" + service.name() + "' have more than " + MAX_SETTINGS_BYTES + " bytes",
                    "divide them among several microservices");
        }
    }

    /**
     * Recursively checks a setting for malformed secrets, lists with too few entries, and dependencies between keys.
     */
    private static void checkValue(String name, Field field, SettingsSchema schema, Faults faults) {
        switch (field.value()) {
            case Leaf leaf -> EnvChecks.checkSecrets(name, leaf.value().toString(), leaf.position(), faults);
            case Items items -> {
                if (items.items().size() < schema.number("minItems", 0)) {
                    faults.error(
                            field.keyPosition(), "'" + name + "' has too few entries", "as in: " + schema.example());
                }
                items.items()
                        .forEach(item ->
                                checkValue(name, new Field(item.position(), item), schema.child("items"), faults));
            }
            case Fields fields -> {
                checkDependencies(name, field.keyPosition(), fields, schema, faults);
                fields.fields()
                        .forEach((key, child) -> checkValue(
                                key, child, schema.child("properties").child(key), faults));
            }
        }
    }

    /** Enforces the JSON Schema keywords that relate keys: anyOf, not, dependentRequired and dependentSchemas. */
    private static void checkDependencies(
            String name, FilePosition position, Fields fields, SettingsSchema schema, Faults faults) {
        Set<String> givenKeys = fields.fields().keySet();
        List<String> alternatives = schema.anyOf();
        if (lacksAll(alternatives, fields)) {
            faults.error(
                    position,
                    name + " needs " + quoteAndJoin(alternatives, " or "),
                    "as in: " + name + ": " + schema.example());
        }
        List<String> exclusiveKeys = schema.child("not").texts("required");
        fields.fields().forEach((key, field) -> {
            // Report mutually exclusive keys only once, at the last of them.
            if (!exclusiveKeys.isEmpty()
                    && key.equals(exclusiveKeys.getLast())
                    && givenKeys.containsAll(exclusiveKeys)) {
                faults.error(
                        field.keyPosition(),
                        quoteAndJoin(exclusiveKeys, " and ") + " of " + name + " exclude each other",
                        "remove one");
            }
            schema.child("dependentSchemas").child(key).child("not").anyOf().stream()
                    .filter(givenKeys::contains)
                    .forEach(other -> faults.error(
                            field.keyPosition(),
                            quoteAndJoin(List.of(other, key), " and ") + " of " + name + " exclude each other",
                            "remove one"));
            List<String> missingKeys = schema.child("dependentRequired").texts(key).stream()
                    .filter(other ->
                            !givenKeys.contains(other) && !fields.invalidKeys().contains(other))
                    .toList();
            if (!missingKeys.isEmpty()) {
                reportMissing(name, key, field, quoteAndJoin(missingKeys, " and "), faults);
            }
            List<String> dependentAlternatives =
                    schema.child("dependentSchemas").child(key).anyOf();
            if (lacksAll(dependentAlternatives, fields)) {
                reportMissing(name, key, field, quoteAndJoin(dependentAlternatives, " or "), faults);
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
                        .noneMatch(key -> fields.fields().containsKey(key)
                                || fields.invalidKeys().contains(key));
    }

    private static void reportMissing(String name, String key, Field field, String missingKeys, Faults faults) {
        faults.error(
                field.keyPosition(),
                "'" + key + "' of " + name + " needs " + missingKeys,
                "add the missing setting, or remove '" + key + "'");
    }

    private static String quoteAndJoin(List<String> keys, String separator) {
        return keys.stream().map(key -> "'" + key + "'").collect(Collectors.joining(separator));
    }
}
