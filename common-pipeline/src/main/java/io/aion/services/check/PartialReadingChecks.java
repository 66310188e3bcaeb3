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
 * Warns if a microservice needs a tag (a machine's named value) that most readings lack. This happens after a connector
 * with a {@code deadband}, which sends only the tags that have changed by more than that amount.
 *
 * <p>Only built-in receivers are checked, because their settings show which tags they need. The built-in rule
 * {@code compute} forwards readings, and can fill the gaps: {@code keep} remembers a field's last value, and
 * {@code set} calculates a field.
 */
public final class PartialReadingChecks implements ServicesCheck {

    /** The settings of rules that hold an expression. */
    private static final Set<String> EXPRESSIONS = Set.of("when", "until", "where", "set", "key");
    /** The settings of rules that hold a field's name. */
    private static final Set<String> FIELD_NAMES = Set.of("by", "time", "split");
    /**
     * Matches a field placeholder, but not a built-in such as <code>{$id}</code>, a secret or JSON. Group 1 is the
     * field, and group 2 is the question mark of an optional field.
     */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{([^${}\"\\n?][^{}\"\\n?]*)(\\??)}");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        if (faults.errors() > 0) {
            return; // an expression may be invalid
        }
        for (Microservice machine : draft.file().microservices().values()) {
            machine.readyMade()
                    .filter(builtIn -> builtIn.has(Trait.REACHES_MACHINE))
                    .filter(builtIn -> builtIn.settings().containsKey("deadband"))
                    // Every reading has the field 'machine', which the connector adds itself.
                    .ifPresent(builtIn -> new Walk(draft, faults, machine.name(), builtIn.settings(), new HashSet<>())
                            .visitReceivers(machine, Set.of("machine")));
        }
    }

    /**
     * Follows the readings of one machine connector to their receivers, also through each {@code compute}.
     *
     * @param settings the connector's settings
     * @param visited the receivers already checked and the warnings already given, to avoid loops and duplicates
     */
    private record Walk(
            ServicesDraft draft, Faults faults, String machine, Map<String, Object> settings, Set<List<?>> visited) {

        /**
         * Checks the receivers of a sender. The route {@code offline} is skipped, because it carries no readings.
         *
         * @param present the fields that every kanban of the sender has
         */
        void visitReceivers(Microservice sender, Set<String> present) {
            sender.nextService().entrySet().stream()
                    .filter(route -> !route.getKey().equals("offline"))
                    .flatMap(route -> route.getValue().stream())
                    .flatMap(next -> draft.file().microservice(next.name()).stream())
                    .filter(target -> visited.add(List.of(target.name(), present)))
                    .forEach(target -> target.readyMade().ifPresent(builtIn -> visit(target, builtIn, present)));
        }

        private void visit(Microservice target, ReadyMade builtIn, Set<String> before) {
            Set<String> present = new HashSet<>(before);
            boolean computes = builtIn.name().equals("compute");
            if (computes) {
                names(builtIn, "keep").forEach(present::add);
                // A filter such as $exists(heat) is taken to guarantee the field.
                if (builtIn.settings().get("where") instanceof String where) {
                    present.addAll(FieldsRead.analyze(where).mayLack());
                }
            }
            builtIn.values().forEach((path, text) -> {
                neededTags(builtIn, path.split("\\.", 2)[0], text)
                        .filter(tag -> !present.contains(tag) && isTag(tag))
                        .filter(tag -> visited.add(List.of(target.name(), path, tag)))
                        .forEach(tag -> warn(target, builtIn, path, tag));
                // A later entry of 'set' may use the field that this entry calculates.
                if (computes && path.startsWith("set.")) {
                    present.add(PartialReadings.tag(path.substring("set.".length())));
                }
            });
            if (computes) {
                names(builtIn, "set").forEach(present::add);
                visitReceivers(target, present);
            }
        }

        /**
         * Returns the tags that a setting needs. A tag that the setting marks as optional is left out, except for
         * alarms and tables: a missing tag would clear the alarm, or put a null into the table.
         */
        private static Stream<String> neededTags(ReadyMade builtIn, String setting, String text) {
            if (builtIn.has(Trait.RULE) && EXPRESSIONS.contains(setting)) {
                FieldsRead read = FieldsRead.analyze(text);
                return read.all().stream()
                        .filter(name -> builtIn.has(Trait.RAISES_ALARMS)
                                || !read.mayLack().contains(name));
            }
            if (builtIn.has(Trait.RULE) && FIELD_NAMES.contains(setting)) {
                return Stream.of(PartialReadings.tag(text));
            }
            if (!ReadyMadeKeys.schema(builtIn.name()).texts("withPlaceholders").contains(setting)) {
                return Stream.empty();
            }
            return PLACEHOLDER
                    .matcher(text)
                    .results()
                    .filter(found -> found.group(2).isEmpty() || builtIn.has(Trait.WRITES_ROWS))
                    .map(found -> PartialReadings.tag(found.group(1)));
        }

        /**
         * Returns whether a name may be one of the connector's tags. If the tags are listed in a separate file or for
         * each Modbus unit, this check does not know them and accepts any name.
         */
        private boolean isTag(String name) {
            return !(settings.get("read") instanceof Map<?, ?> read)
                    || read.containsKey(name)
                    || settings.containsKey("units");
        }

        private void warn(Microservice target, ReadyMade builtIn, String path, String tag) {
            // A connector that reads several machines or units needs a rule that remembers the tag for each of them.
            String by = settings.containsKey("machines")
                    ? "by: machine.name, "
                    : settings.containsKey("units") ? "by: machine.unit, " : "";
            String keep = "compute: {" + by + "keep: {" + tag + ": null}}";
            faults.warning(
                    draft.of(
                            target,
                            Stream.concat(Stream.of("readyMade", builtIn.name()), Stream.of(path.split("\\.", 2)))
                                    .toArray()),
                    "'" + path + "' of '" + target.name() + "' needs " + tag + ", which '" + machine
                            + "' leaves out while it stays within its 'deadband'",
                    (builtIn.has(Trait.WRITES_ROWS) ? "use 'perTag', or " : "") + "let a rule remember it, as in: "
                            + keep);
        }

        /** Returns the tags that the keys of a setting such as {@code keep} or {@code set} name. */
        private static Stream<String> names(ReadyMade builtIn, String setting) {
            return builtIn.settings().get(setting) instanceof Map<?, ?> fields
                    ? fields.keySet().stream().map(name -> PartialReadings.tag(name.toString()))
                    : Stream.empty();
        }
    }
}
