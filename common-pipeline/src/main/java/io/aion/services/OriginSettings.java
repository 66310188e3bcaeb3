package io.aion.services;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import io.aion.catalog.Trait;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.FieldsRead;
import io.aion.rules.jsonata.SyntaxTree;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the settings of connectors and rules that tell which origins they produce, keep apart or merge. */
final class OriginSettings {

    /** Each rule asks for the fields of all rules before it, so a chain would parse each expression many times. */
    private static final Map<String, List<String>> FIELDS_BY_EXPRESSION =
            Collections.synchronizedMap(new WeakHashMap<>());

    private OriginSettings() {}

    static Map<?, ?> objectSetting(Microservice service, String key) {
        return service.settings().get(key) instanceof Map<?, ?> map ? map : Map.of();
    }

    /** Returns the names in a setting that is either a map, or the path of a CSV list that {@code inFile} reads. */
    static List<String> namesIn(
            Microservice reader, String key, Function<Microservice, ? extends Collection<String>> inFile) {
        return reader.settings().get(key) instanceof Map<?, ?> inline
                ? inline.keySet().stream().map(Object::toString).toList()
                : List.copyOf(inFile.apply(reader));
    }

    /** Returns the names in a reader's {@code machines}, or else the reader's own name. */
    static List<String> machineNames(Microservice reader, Function<Microservice, ? extends Collection<String>> inFile) {
        return reader.hasSetting("machines") ? namesIn(reader, "machines", inFile) : List.of(reader.name());
    }

    static boolean readsSeveralMachines(Microservice service) {
        return service.hasSetting("machines") || service.hasSetting("units");
    }

    static boolean isCombined(Microservice service) {
        return service.setting("combine").equals("true");
    }

    static boolean hasCondition(Microservice service) {
        return service.has(Trait.RAISES_ALARMS) && !service.setting("when").isEmpty();
    }

    static boolean hasLimits(Microservice service) {
        return service.has(Trait.RAISES_ALARMS) && !service.setting("limits").isEmpty();
    }

    /** Returns the levels of each topic filter of an MQTT source. */
    static Stream<List<String>> topicFilters(Microservice source) {
        return source.isKind("mqtt") && source.settings().get("subscribe") instanceof List<?> filters
                ? filters.stream().map(filter -> List.of(filter.toString().split("/", -1)))
                : Stream.of();
    }

    static int countCameras(List<Microservice> services) {
        return services.stream()
                .filter(node -> node.isKind("camera"))
                .mapToInt(Microservice::scale)
                .sum();
    }

    /** Returns whether all these sources are machines and two of them may have a tag with the same name. */
    static boolean mayShareTags(List<Microservice> sources) {
        List<Map<?, ?>> machineTags =
                sources.stream().flatMap(OriginSettings::tagsByMachine).toList();
        Set<Object> seenTags = new HashSet<>();
        return machineTags.size() > 1
                && sources.stream().allMatch(source -> source.has(Trait.REACHES_MACHINE))
                && machineTags.stream()
                        .anyMatch(tags ->
                                tags.isEmpty() || !tags.keySet().stream().allMatch(seenTags::add));
    }

    /** Returns the top-level fields that an expression reads, or an empty list if it is empty or invalid. */
    static List<String> fieldsReadBy(String expression) {
        try {
            return expression.isEmpty()
                    ? List.of()
                    : FIELDS_BY_EXPRESSION.computeIfAbsent(
                            expression,
                            text -> List.copyOf(FieldsRead.analyze(text).all()));
        } catch (RuntimeException | StackOverflowError e) {
            return List.of(); // The rule's own validation reports this error.
        }
    }

    /**
     * Adds the fields from which a rule's {@code set} computes the given top-level fields, directly or through an
     * earlier entry. Returns those of the resulting fields that the rule computes.
     */
    static Set<String> addInputs(Microservice rule, Set<String> fields) {
        Set<String> computed = new HashSet<>();
        List.copyOf(objectSetting(rule, "set").entrySet()).reversed().forEach(entry -> {
            String name = PartialReadings.rootField(entry.getKey().toString());
            if (fields.contains(name)) {
                computed.add(name);
                fields.addAll(fieldsReadBy(entry.getValue().toString()));
            }
        });
        return computed;
    }

    /** Returns the root of an expression's syntax tree, or nothing if the text is empty or invalid. */
    static Optional<Symbol> syntaxOf(String expression) {
        try {
            return expression.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SyntaxTree.root(Jsonata.jsonata(expression), null));
        } catch (RuntimeException | StackOverflowError e) {
            return Optional.empty();
        }
    }

    /** Returns the paths in a syntax tree, without their filters and variables. */
    static Stream<String> pathsIn(Symbol root) {
        return SyntaxTree.subtree(root).stream()
                .filter(node -> SyntaxTree.type(node).equals("path"))
                .map(path -> SyntaxTree.pathTo(
                        path, SyntaxTree.children(path, "steps").getLast()));
    }

    /**
     * Returns the fields that the rule's state depends on. For a limits file, whose tags are unknown here, it returns a
     * single empty name as a placeholder.
     */
    static List<String> statefulFields(Microservice rule) {
        if (rule.has(Trait.RAISES_ALARMS)) {
            return hasLimits(rule) ? List.of("") : fieldsReadBy(rule.setting("when"));
        }
        return statefulPaths(rule).map(PartialReadings::rootField).toList();
    }

    /** Returns the paths that a window aggregates, or that {@code compute} keeps. */
    static Stream<String> statefulPaths(Microservice rule) {
        return objectSetting(rule, rule.isWindow() ? "fields" : "keep").entrySet().stream()
                // A field that is only collected into a list keeps every value, so nothing is hidden.
                .filter(field -> !List.of("list").equals(field.getValue()))
                .map(field -> field.getKey().toString());
    }

    /**
     * Returns one map of tags for each machine that a connector polls. A map is empty if the tags are listed in a
     * separate file, and so are unknown here. A file of machines counts as two machines, meaning "several".
     */
    static Stream<Map<?, ?>> tagsByMachine(Microservice connector) {
        Map<String, Object> settings = connector.settings();
        Map<?, ?> commonTags = objectSetting(connector, "read");
        if (settings.get("units") instanceof List<?> units) {
            return units.stream()
                    .map(unit -> ((Map<?, ?>) unit).get("read") instanceof Map<?, ?> unitTags ? unitTags : commonTags);
        }
        int count = settings.get("machines") instanceof String
                ? 2
                : Math.max(1, objectSetting(connector, "machines").size());
        return Collections.<Map<?, ?>>nCopies(connector.has(Trait.REACHES_MACHINE) ? count : 0, commonTags).stream();
    }
}
