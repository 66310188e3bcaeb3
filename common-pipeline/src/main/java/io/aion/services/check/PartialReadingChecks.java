package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.FieldsRead;
import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns if a microservice needs a tag that most readings lack. A tag is a named value of a machine. A connector with a
 * {@code deadband} sends only the tags that have changed by more than that amount, so its readings are partial.
 *
 * <p>Only built-in receivers are checked, because their settings show which tags they need. The built-in rule
 * {@code compute} forwards readings, and can fill the gaps: {@code keep} remembers a field's last value, and
 * {@code set} calculates a field.
 */
public final class PartialReadingChecks implements ServicesCheck {

    /** The settings of rules that hold an expression. */
    private static final Set<String> EXPRESSION_SETTINGS = Set.of("when", "until", "where", "set", "key");
    /** The settings of rules that hold a field's name. */
    private static final Set<String> FIELD_NAME_SETTINGS = Set.of("by", "time", "split");
    /**
     * Matches a field placeholder, but not a built-in such as <code>{$id}</code>, a secret or JSON. Group 1 is the
     * field, and group 2 is the question mark of an optional field.
     */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{([^${}\"\\n?][^{}\"\\n?]*)(\\??)}");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        if (faults.errorCount() > 0) {
            return; // An expression may be invalid, and analyzing it would throw.
        }
        for (Microservice connector : draft.file().microservices().values()) {
            if (connector.has(Trait.REACHES_MACHINE) && connector.hasSetting("deadband")) {
                // Every reading has the field 'machine', which the connector adds itself.
                new ReadingTracer(draft, faults, connector.name(), connector.settings(), new HashSet<>())
                        .visitReceivers(connector, Set.of("machine"));
            }
        }
    }

    /**
     * Follows the readings of one machine connector to their receivers, also through each {@code compute}.
     *
     * @param connectorSettings the connector's settings
     * @param visited the receivers already checked and the warnings already given, to avoid loops and duplicates
     */
    private record ReadingTracer(
            ServicesDraft draft,
            Faults faults,
            String connectorName,
            Map<String, Object> connectorSettings,
            Set<List<?>> visited) {

        /**
         * Checks the receivers of a sender. The route {@code offline} is skipped, because it carries no readings.
         *
         * @param presentFields the fields that every kanban of the sender has
         */
        void visitReceivers(Microservice sender, Set<String> presentFields) {
            for (Microservice target : draft.file().receivers(sender, key -> !key.equals("offline"))) {
                if (target.readyMade().isPresent() && visited.add(List.of(target.name(), presentFields))) {
                    visit(target, target.readyMade().get(), presentFields);
                }
            }
        }

        private void visit(Microservice target, ReadyMade builtIn, Set<String> incomingFields) {
            Set<String> presentFields = new HashSet<>(incomingFields);
            boolean isCompute = builtIn.name().equals("compute");
            if (isCompute) {
                tagsOfKeys(builtIn, "keep").forEach(presentFields::add);
                // A filter such as $exists(heat) is taken to guarantee the field.
                if (builtIn.settings().get("where") instanceof String where) {
                    presentFields.addAll(FieldsRead.analyze(where).optional());
                }
            }
            builtIn.scalarValues().forEach((path, text) -> {
                neededTags(builtIn, path.split("\\.", 2)[0], text)
                        .filter(tag -> !presentFields.contains(tag) && mayBeTag(tag))
                        .filter(tag -> visited.add(List.of(target.name(), path, tag)))
                        .forEach(tag -> warn(target, builtIn, path, tag));
                // A later entry of 'set' may use the field that this entry calculates.
                if (isCompute && path.startsWith("set.")) {
                    presentFields.add(PartialReadings.rootField(path.substring("set.".length())));
                }
            });
            if (isCompute) {
                tagsOfKeys(builtIn, "set").forEach(presentFields::add);
                visitReceivers(target, presentFields);
            }
        }

        /**
         * Returns the tags that a setting needs. A tag that the setting marks as optional is left out, except for
         * alarms and tables: a missing tag would clear the alarm, or put a null into the table.
         */
        private static Stream<String> neededTags(ReadyMade builtIn, String setting, String text) {
            if (builtIn.has(Trait.RULE) && EXPRESSION_SETTINGS.contains(setting)) {
                FieldsRead fieldsRead = FieldsRead.analyze(text);
                return fieldsRead.all().stream()
                        .filter(name -> builtIn.has(Trait.RAISES_ALARMS)
                                || !fieldsRead.optional().contains(name));
            }
            if (builtIn.has(Trait.RULE) && FIELD_NAME_SETTINGS.contains(setting)) {
                return Stream.of(PartialReadings.rootField(text));
            }
            if (!ReadyMadeKeys.schema(builtIn.name()).texts("withPlaceholders").contains(setting)) {
                return Stream.empty();
            }
            return PLACEHOLDER
                    .matcher(text)
                    .results()
                    .filter(match -> match.group(2).isEmpty() || builtIn.has(Trait.WRITES_ROWS))
                    .map(match -> PartialReadings.rootField(match.group(1)));
        }

        /**
         * Returns whether a name may be one of the connector's tags. If the tags are listed in a separate file or for
         * each Modbus unit, this check does not know them and accepts any name.
         */
        private boolean mayBeTag(String name) {
            return !(connectorSettings.get("read") instanceof Map<?, ?> tags)
                    || tags.containsKey(name)
                    || connectorSettings.containsKey("units");
        }

        private void warn(Microservice target, ReadyMade builtIn, String path, String tag) {
            // A connector that reads several machines or units needs a rule that remembers the tag for each of them.
            String bySetting = connectorSettings.containsKey("machines")
                    ? "by: machine.name, "
                    : connectorSettings.containsKey("units") ? "by: machine.unit, " : "";
            String exampleRule = "compute: {" + bySetting + "keep: {" + tag + ": null}}";
            faults.warning(
                    draft.positionOfSetting(target, List.of(path.split("\\.", 2))),
                    "'" + path + "' of '" + target.name() + "' needs " + tag + ", which '" + connectorName
                            + "' omits while the value stays within its 'deadband'",
                    (builtIn.has(Trait.WRITES_ROWS) ? "use 'perTag', or " : "")
                            + "keep the last value with a rule, as in: " + exampleRule);
        }

        /** Returns the tags that the keys of a setting such as {@code keep} or {@code set} name. */
        private static Stream<String> tagsOfKeys(ReadyMade builtIn, String setting) {
            return builtIn.settings().get(setting) instanceof Map<?, ?> fields
                    ? fields.keySet().stream().map(name -> PartialReadings.rootField(name.toString()))
                    : Stream.empty();
        }
    }
}
