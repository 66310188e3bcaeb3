package io.aion.services;

import static io.aion.services.OriginSettings.hasCondition;
import static io.aion.services.OriginSettings.hasLimits;
import static io.aion.services.OriginSettings.objectSetting;

import io.aion.catalog.Trait;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.FieldsRead;
import io.aion.rules.jsonata.NullTests;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns of the rules through which a machine's trouble reaches an alarm that it does not concern. A filter drops a whole
 * reading for one broken sensor. A window behind a filter can't tell an unreachable machine from a quiet one.
 *
 * @param tagsOfLimits returns the tags in an alarm's list of limits
 */
record BadValueWarnings(SourceGraph graph, Function<Microservice, Collection<String>> tagsOfLimits) {

    private static final Pattern NO_FAULT =
            Pattern.compile("\\$not\\(\\s*(?:\\$exists\\(\\s*)?machine\\.faults(?:\\.(\\w+))?");

    Optional<Fault> first(Microservice rule) {
        // The search below is long, and only a filter or an empty window can give a warning.
        if (!rule.isRule()
                || rule.has(Trait.RAISES_ALARMS)
                || (rule.setting("where") + rule.setting("key") + rule.setting("empty")).isEmpty()) {
            return Optional.empty();
        }
        List<Microservice> readers = feeders(rule).stream()
                .filter(node -> node.has(Trait.REACHES_MACHINE))
                .toList();
        return graph.file().microservices().values().stream()
                .filter(alarm -> !readers.isEmpty()
                        && (hasCondition(alarm) || hasLimits(alarm))
                        && feeders(alarm).contains(rule))
                .flatMap(alarm -> rule.isWindow()
                        ? emptyWindowWarning(rule, alarm, readers).stream()
                        : Stream.of("where", "key")
                                .filter(setting -> !rule.setting(setting).isEmpty())
                                .flatMap(setting -> filterWarnings(rule, setting, alarm, readers)))
                .findFirst();
    }

    private Stream<Fault> filterWarnings(
            Microservice rule, String setting, Microservice alarm, List<Microservice> readers) {
        Set<String> tags = new HashSet<>();
        readers.stream()
                .flatMap(OriginSettings::tagsByMachine)
                .forEach(read -> read.keySet().forEach(tag -> tags.add(PartialReadings.rootField(tag.toString()))));
        boolean hasTagFile =
                readers.stream().flatMap(OriginSettings::tagsByMachine).anyMatch(Map::isEmpty);
        // A program may compute the alarm's fields from any tag.
        List<Microservice> rules = graph.upstream(alarm, node -> node.isRule() && !node.has(Trait.RAISES_ALARMS));
        String filter = rule.setting(setting);
        if (!rules.contains(rule)) {
            return Stream.of();
        }
        List<String> rejected = Stream.concat(NullTests.rejectedIfNull(filter).stream(), rejectedIfFaulty(filter, tags))
                .toList();
        Stream<String> replaced = setting.equals("where") ? replacedIfNull(filter, rules) : Stream.of();
        return Stream.concat(rejected.stream(), replaced)
                .filter(path -> !passesNullInput(filter, path, rules))
                .filter(path -> inputsOf(path, rules).stream()
                        .anyMatch(field -> tags.contains(field) || (hasTagFile && mayBeTag(field, rules))))
                .filter(path -> watchesOtherTags(alarm, inputsOf(path, rules), rules))
                .map(
                        path -> Fault.warning(
                                rule.line(),
                                "'%s' of '%s' stops the whole reading while '%s' has no valid value, so '%s' misses the alarms of other tags"
                                        .formatted(setting, rule.name(), path, alarm.name()),
                                setting.equals("key")
                                        ? "test for null first, as in: " + path + " = null ? 'default' : ..."
                                        : rejected.contains(path)
                                                ? "'set' needs no filter for null. Remove the filter, let a null pass with '"
                                                        + path
                                                        + " = null or ...', or send the readings to the alarm directly"
                                                : "'set' replaces the null with a value that the filter may reject. Test the tag itself for null"));
    }

    /** Returns the tags whose fault makes a filter such as {@code $not($exists(machine.faults))} false. */
    private static Stream<String> rejectedIfFaulty(String filter, Set<String> tags) {
        return NO_FAULT.matcher(filter)
                .results()
                .flatMap(test -> test.group(1) == null ? tags.stream().sorted() : Stream.of(test.group(1)));
    }

    /** Returns the compared paths in which {@code set} replaces a null, so that the filter's own test never sees it. */
    private static Stream<String> replacedIfNull(String filter, List<Microservice> rules) {
        return FieldsRead.comparedPaths(filter).stream().sorted().filter(path -> {
            Set<String> inputs = inputsOf(path, rules);
            return rules.stream()
                    .flatMap(rule -> objectSetting(rule, "set").entrySet().stream())
                    .anyMatch(entry -> inputs.contains(entry.getKey().toString())
                            && entry.getValue().toString().matches("(?s).*=\\s*null\\b.*"));
        });
    }

    /** Returns whether the filter begins as {@code raw = null or bar > 0} does, where only {@code raw} gives {@code bar}. */
    private static boolean passesNullInput(String filter, String path, List<Microservice> rules) {
        Set<String> inputs = inputsOf(path, rules);
        inputs.remove(PartialReadings.rootField(path));
        return inputs.size() == 1 && filter.startsWith(inputs.iterator().next() + " = null or ");
    }

    private static boolean mayBeTag(String field, List<Microservice> rules) {
        return !Set.of("machine", "window").contains(field)
                && rules.stream()
                        .noneMatch(rule -> objectSetting(rule, "keep").containsKey(field)
                                || rule.setting("by").equals(field));
    }

    /** Returns whether the alarm could ring without the given fields. */
    private boolean watchesOtherTags(Microservice alarm, Set<String> broken, List<Microservice> rules) {
        Predicate<String> isIndependent = field -> Collections.disjoint(inputsOf(field, rules), broken);
        if (hasLimits(alarm)) {
            return tagsOfLimits.apply(alarm).stream().anyMatch(isIndependent);
        }
        // Each alternative of the condition can ring by itself.
        return Stream.of(alarm.setting("when").split("\\bor\\b(?![^(]*\\))", -1))
                .map(OriginSettings::fieldsReadBy)
                .anyMatch(fields -> !fields.isEmpty() && fields.stream().allMatch(isIndependent));
    }

    /** Returns the field of a path, and the fields from which these rules compute it. */
    private static Set<String> inputsOf(String path, List<Microservice> rules) {
        Set<String> inputs = new HashSet<>(Set.of(PartialReadings.rootField(path)));
        rules.forEach(rule -> OriginSettings.addInputs(rule, inputs));
        return inputs;
    }

    private Optional<Fault> emptyWindowWarning(Microservice window, Microservice alarm, List<Microservice> readers) {
        boolean isWatched = readers.stream()
                .allMatch(reader -> reader.nextService().containsKey("offline")
                        || graph.file().microservices().values().stream()
                                .anyMatch(node -> !node.setting("silence").isEmpty()
                                        && graph.senders(node).contains(reader)));
        return Optional.of(
                        Fault.warning(
                                window.line(),
                                "'%s' can't tell an unreachable machine from a quiet one, so its empty windows may clear the alarm '%s'"
                                        .formatted(window.name(), alarm.name()),
                                "send every reading to the window, without 'where', 'key' or 'onlyChanges'. Or report the outage: route the reader's key 'offline', or send its readings to an alarm with 'silence'"))
                .filter(_ -> window.setting("empty").equals("true")
                        && graph.sourcesOf(window).maxGapOfAllSenders() == 0
                        && !isWatched);
    }

    /** Returns the microservices whose values reach this one, nearest first. An alarm's outputs are no readings. */
    private List<Microservice> feeders(Microservice service) {
        return graph.upstream(service, node -> !node.has(Trait.RAISES_ALARMS));
    }
}
