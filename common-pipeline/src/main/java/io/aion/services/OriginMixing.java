package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.rules.Limits;
import io.aion.rules.Origin;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.FieldsRead;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts for {@code aionctl check} whether a rule will mix values from two origins, such as two machines or cameras,
 * so that one hides the other. For example, the mean temperature of two ovens hides that one is too hot. The prediction
 * only produces a warning.
 *
 * <p>A source is a microservice that starts flows, and it may read several origins. A tag is a named value of a
 * machine. A rule keeps a separate state for each value of the field in its setting {@code by}.
 *
 * <p>Three built-in rules are concerned: {@code window} aggregates its {@code fields} over time, {@code compute}
 * remembers the fields in {@code keep}, and {@code alarm} watches a condition or a file of limits. With
 * {@code combine}, the user declares that mixing is intended.
 */
public record OriginMixing(ServicesFile file) {

    /** Matches an expression that filters or routes by origin, such as {@code machine.name = 'p1'}. */
    private static final Pattern SELECTS_ORIGIN =
            Pattern.compile("(machine\\.(name|unit|source)|mqtt\\.[\\w.]+|camera|\\$sender)\\s*(=|$)");

    /** Returns the value of {@code by} that would keep the origins apart, or empty if the rule needs none. */
    public Optional<String> missingBy(Microservice rule) {
        SourceGraph graph = new SourceGraph(file);
        List<Microservice> sources = graph.upstream(rule, OriginMixing::passesAll).stream()
                .filter(source -> source.has(Trait.SOURCE))
                .toList();
        if (!rule.setting("by").isEmpty() || rule.setting("combine").equals("true")) {
            // Accept the user's choice, except for 'by: machine.unit' with several connectors, whose units may have the
            // same name.
            return Optional.of(Limits.MACHINE)
                    .filter(_ -> rule.setting("by").equals("machine.unit") && sources.size() > 1 && shareTags(sources));
        }
        // For each field that an upstream rule produces, that rule's 'by'.
        Map<String, String> groups = graph.groups(rule);
        boolean alarm = rule.has(Trait.RAISES_ALARMS);
        List<Map<?, ?>> machines =
                sources.stream().flatMap(OriginMixing::tagsByMachine).toList();
        for (String field : fields(rule)) {
            long machinesWithField =
                    machines.stream().filter(tags -> tags.containsKey(field)).count();
            // Skip a field that an upstream rule has already merged (its 'by' is empty). An alarm also skips a field
            // that an upstream rule has grouped.
            if (groups.get(field) instanceof String by && (alarm || by.isEmpty())) {
                continue;
            }
            if (machinesWithField == 0 && sources.stream().anyMatch(OriginMixing::hasUnclearTopics)) {
                return Optional.of("mqtt.topic");
            }
            // Count the cameras and MQTT devices. For a window, all sources send the same fields, so they add up. Other
            // rules may take each field from a different source, so only the largest source counts.
            long deviceCount = sources.stream()
                    .mapToLong(OriginMixing::devices)
                    .reduce(0, rule.isWindow() ? Long::sum : Math::max);
            boolean countMachines = rule.isWindow() || shareTags(sources);
            // Mixing needs more than one origin. Count the machines that list the field or, if none does, all origins
            // that might send it. An alarm is exempt, because it separates machines by itself.
            if (!alarm
                    && (machinesWithField > 0 ? machinesWithField : deviceCount + (countMachines ? machines.size() : 0))
                            > 1) {
                return Optional.of(Limits.MACHINE);
            }
        }
        return Optional.empty();
    }

    /** Returns whether all these sources are machines and two of them may have a tag with the same name. */
    static boolean shareTags(List<Microservice> sources) {
        List<Map<?, ?>> machines =
                sources.stream().flatMap(OriginMixing::tagsByMachine).toList();
        Set<Object> names = new HashSet<>();
        return machines.size() > 1
                && sources.stream().allMatch(source -> source.has(Trait.REACHES_MACHINE))
                && machines.stream()
                        .anyMatch(tags ->
                                tags.isEmpty() || !tags.keySet().stream().allMatch(names::add));
    }

    static boolean isKind(Microservice service, String kind) {
        return service.readyMade()
                .filter(readyMade -> readyMade.name().equals(kind))
                .isPresent();
    }

    /** Returns the top-level fields that an expression reads, or an empty list if it is empty or invalid. */
    static List<String> fieldsOf(String expression) {
        try {
            return expression.isEmpty()
                    ? List.of()
                    : List.copyOf(FieldsRead.analyze(expression).all());
        } catch (RuntimeException | StackOverflowError e) {
            return List.of(); // The rule's own validation reports this error.
        }
    }

    /** Returns the fields that enter the rule's state. The empty name stands for the unknown tags of a limits file. */
    private static List<String> fields(Microservice rule) {
        if (rule.has(Trait.RAISES_ALARMS)) {
            return rule.setting("limits").isEmpty() ? fieldsOf(rule.setting("when")) : List.of("");
        }
        return SourceGraph.object(rule, rule.isWindow() ? "fields" : "keep").entrySet().stream()
                // A field that is only collected into a list keeps every value, so nothing is hidden.
                .filter(field -> !List.of("list").equals(field.getValue()))
                .map(field -> PartialReadings.tag(field.getKey().toString()))
                .toList();
    }

    /** Returns whether a service passes on all its origins, instead of merging them or selecting one. */
    private static boolean passesAll(Microservice service) {
        return !(service.isWindow() && service.setting("by").isEmpty())
                && !SELECTS_ORIGIN
                        .matcher(service.setting("where") + " " + service.setting("key"))
                        .find();
    }

    /**
     * Returns one map of tags for each machine that a connector polls. A map is empty if the tags are listed in a
     * separate file, and so are unknown here. A file of machines counts as two machines, meaning "several".
     */
    private static Stream<Map<?, ?>> tagsByMachine(Microservice reader) {
        Map<String, Object> settings = SourceGraph.settings(reader);
        Map<?, ?> read = SourceGraph.object(reader, "read");
        if (settings.get("units") instanceof List<?> units) {
            return units.stream().map(unit -> ((Map<?, ?>) unit).get("read") instanceof Map<?, ?> own ? own : read);
        }
        int count = settings.get("machines") instanceof String
                ? 2
                : Math.max(1, SourceGraph.object(reader, "machines").size());
        return Collections.<Map<?, ?>>nCopies(reader.has(Trait.REACHES_MACHINE) ? count : 0, read).stream();
    }

    /**
     * Estimates the number of cameras or MQTT devices behind a source. A topic level such as {@code {device}} counts as
     * 2, for "many".
     */
    private static long devices(Microservice source) {
        boolean many = topics(source).stream()
                .flatMap(List::stream)
                .anyMatch(level -> level.startsWith("{") && !Origin.namesTag(name(level)));
        return many ? 2 : isKind(source, "camera") ? source.scale() : isKind(source, "mqtt") ? 1 : 0;
    }

    /**
     * Returns whether the source's topics differ in a level that could name either a device or a tag. That is so for a
     * wildcard, for two topics with the same last level, and for a last level whose name suggests neither.
     */
    private static boolean hasUnclearTopics(Microservice source) {
        Set<String> endings = new HashSet<>();
        return topics(source).stream().anyMatch(levels -> {
            String last = levels.getLast();
            return levels.contains("+")
                    || levels.contains("#")
                    || !endings.add(last)
                    || (last.startsWith("{") && !Origin.namesTag(name(last)) && !Origin.namesDevice(name(last), true));
        });
    }

    private static List<List<String>> topics(Microservice source) {
        return isKind(source, "mqtt") && SourceGraph.settings(source).get("subscribe") instanceof List<?> filters
                ? filters.stream()
                        .map(filter -> List.of(filter.toString().split("/", -1)))
                        .toList()
                : List.of();
    }

    private static String name(String level) {
        return level.replaceAll("[{}]", "");
    }
}
