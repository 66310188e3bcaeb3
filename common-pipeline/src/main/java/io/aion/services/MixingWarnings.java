package io.aion.services;

import static io.aion.rules.LimitTable.MACHINE_FIELD;
import static io.aion.services.OriginSettings.hasCondition;
import static io.aion.services.OriginSettings.hasLimits;
import static io.aion.services.OriginSettings.isCombined;
import static io.aion.services.OriginSettings.mayShareTags;
import static io.aion.services.OriginSettings.statefulFields;

import io.aion.catalog.Trait;
import io.aion.rules.ComparedPaths;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.FieldsRead;
import io.aion.services.Feed.Kind;
import io.aion.services.Feed.Values;
import io.aion.services.SourceGraph.MixingWarning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of a rule with a state that gets {@linkplain Feeds several things} and does not keep them apart, so that one
 * hides the other. For example, the mean temperature of two ovens hides that one is too hot. No output depends on this.
 *
 * <p>The rules with a state are {@code window}, {@code alarm}, and {@code compute} with {@code keep}. Each keeps a
 * separate state for every value of the field that its setting {@code by} names. With {@code combine}, the user
 * declares that mixing is intended.
 */
record MixingWarnings(SourceGraph graph, Microservice rule, InheritedGroups inherited) {

    /** Things that share a state, and the {@code by} that keeps them apart, which is empty if no field does. */
    private record Mix(String things, String by) {

        static final Mix MACHINES = new Mix("the readings of several machines", MACHINE_FIELD);
        static final Mix TOPICS = new Mix("the readings of several topics", Feeds.TOPIC_FIELD);
    }

    Optional<MixingWarning> first() {
        if (isCombined(rule)) {
            return Optional.empty();
        }
        if (!rule.setting("by").isEmpty()) {
            return unfitByWarning().or(this::splitWarning);
        }
        List<Feed> feeds = new Feeds(graph).into(rule);
        Map<String, String> groupings = graph.groupingByField(rule);
        // An earlier rule that has merged a field gets the warning itself.
        List<String> fields = isSilence() ? List.of("") : statefulFields(rule);
        Optional<Mix> mix = fields.stream()
                .filter(field -> !"".equals(groupings.get(field)))
                .map(field -> feedsWith(field, feeds))
                .distinct()
                .flatMap(some -> Stream.concat(some.stream().flatMap(this::mixesWithin), mixBetween(some).stream()))
                // A topic also tells its devices apart.
                .min(Comparator.comparing(found -> !found.equals(Mix.TOPICS)));
        return dropWarning(mix)
                .or(() -> mix.or(this::mixedAlarms).map(this::toWarning))
                .or(this::inheritanceWarning)
                .or(this::splitWarning);
    }

    /** Returns a warning if the elements of a list that this rule or an earlier one splits share a state. */
    private Optional<MixingWarning> splitWarning() {
        List<String> groups = new ArrayList<>(inherited.fields());
        groups.add(inherited.separatesOrigins() ? MACHINE_FIELD : rule.setting("by"));
        for (Microservice node : graph.file().microservices().values()) {
            String list = node.isRule() ? node.setting("split") : "";
            SplitElements elements = new SplitElements(Set.of(list));
            if (!list.isEmpty() && elements.mixIn(rule, groups, node, graph.file(), new HashSet<>())) {
                // In sensors.state = 'fault', the only field is the reading.
                String id = OriginSettings.syntaxOf(rule.setting("when"))
                        .filter(when -> OriginSettings.pathsIn(when)
                                        .filter(elements::varies)
                                        .distinct()
                                        .count()
                                > 1)
                        .flatMap(elements::picker)
                        .orElse(list + ".id");
                return Optional.of(mixes(
                        "the elements of the list '" + list + "', which '" + node.name() + "' splits",
                        "name the field that identifies an element, as in by: " + id));
            }
        }
        return Optional.empty();
    }

    /** Leaves out the machines that don't read the field, if others do. */
    private static List<Feed> feedsWith(String field, List<Feed> feeds) {
        List<Feed> readers =
                feeds.stream().filter(feed -> feed.tags().contains(field)).toList();
        return feeds.stream()
                .filter(feed -> readers.isEmpty()
                        || readers.contains(feed)
                        || !feed.source().has(Trait.REACHES_MACHINE))
                .toList();
    }

    private Stream<Mix> mixesWithin(Feed feed) {
        return feed.variety().entrySet().stream()
                .filter(entry -> isMixed(feed, entry.getKey(), entry.getValue()))
                .map(entry -> switch (entry.getValue()) {
                    case DEVICES -> Mix.MACHINES;
                    case TOPICS, TAGS -> Mix.TOPICS;
                    case GROUPS ->
                        new Mix(
                                "kanban with different values of '%s', which the earlier rule '%s' keeps apart"
                                        .formatted(entry.getKey(), feed.source().name()),
                                entry.getKey());
                });
    }

    /** Returns false if the rule keeps the values of this field apart, or if its condition reads them as data. */
    private boolean isMixed(Feed feed, String field, Values values) {
        ComparedPaths compared = inherited.compared();
        boolean isData = compared.data().contains(field);
        return switch (values) {
            case DEVICES -> !isData && !inherited.separatesOrigins();
            case TOPICS -> !isData || field.equals(Feeds.TOPIC_FIELD);
            case TAGS -> !isSilence() && takesSameFieldsFromAll();
            case GROUPS ->
                !(feed.isMachine() && inherited.separatesOrigins())
                        && !inherited.fields().contains(field)
                        && (isData || !compared.all().contains(field));
        };
    }

    private Optional<Mix> mixBetween(List<Feed> feeds) {
        boolean separatesOrigins = inherited.separatesOrigins();
        boolean takesSameFields = takesSameFieldsFromAll();
        BiPredicate<Feed, Feed> shareState = (first, second) -> !first.isSameAs(second)
                && !(separatesOrigins && hasLimits(rule) && !first.source().equals(second.source()))
                && (first.resembles(second) || (takesSameFields && first.isCertain() && second.isCertain()));
        List<Feed> candidates = feeds.stream()
                .filter(feed -> !(separatesOrigins && (feed.isMachine() || feed.kind() == Kind.WINDOW)))
                .toList();
        List<Feed> mixed = candidates.stream()
                .filter(feed -> candidates.stream().anyMatch(other -> shareState.test(feed, other)))
                .toList();
        return mixed.isEmpty() || inherited.separatesAlarms() ? Optional.empty() : Optional.of(describe(mixed));
    }

    /** The {@code by} must suit all feeds, because a kanban without that field goes to the dead-letter queue. */
    private static Mix describe(List<Feed> feeds) {
        if (feeds.stream().allMatch(Feed::isMachine)) {
            return Mix.MACHINES;
        }
        String names = feeds.stream()
                .map(feed -> "'" + feed.source().name() + "'")
                .distinct()
                .collect(Collectors.joining(" and "));
        return feeds.stream().allMatch(feed -> feed.source().isKind("mqtt"))
                ? Mix.TOPICS
                : new Mix("the kanban of " + names, "");
    }

    /** Returns false if different senders may play different parts, as in a join, a list of limits or a reset. */
    private boolean takesSameFieldsFromAll() {
        if (!hasCondition(rule)) {
            return rule.isWindow() || isSilence();
        }
        return rule.setting("until").isEmpty()
                && FieldsRead.analyze(rule.setting("when")).optional().isEmpty()
                && inherited.compared().data().stream()
                        .noneMatch(path -> path.equals("$sender") || path.startsWith("mqtt."));
    }

    private boolean isSilence() {
        return rule.has(Trait.RAISES_ALARMS) && !hasCondition(rule) && !hasLimits(rule);
    }

    private Optional<Mix> mixedAlarms() {
        return Optional.of(new Mix("the alarms of several rules", ""))
                .filter(_ -> hasCondition(rule)
                        && inherited.nearestAlarms(rule).count() > 1
                        && !inherited.separatesAlarms());
    }

    /** Returns a warning if an alarm inherits a {@code by}. No name tells a machine from a batch, whose values end. */
    private Optional<MixingWarning> inheritanceWarning() {
        // An earlier alarm clears each of its groups, or has this warning itself.
        boolean followsAlarm = inherited.nearestAlarms(rule).findAny().isPresent();
        return inherited.fields().stream()
                .filter(_ -> !followsAlarm)
                .findFirst()
                .map(by -> new MixingWarning(
                        "'" + rule.name() + "' has a separate alarm for each value of '" + by
                                + "', the 'by' of an earlier rule. If a value ends, as a batch does, its alarm stays raised",
                        "to keep the values apart, write 'by: " + by
                                + (hasLimits(rule) ? "'" : "', with 'forgetAfter: 1h' if they end")
                                + ". For one alarm that the next value clears, write 'combine: yes'"));
    }

    /** Returns a warning if the rule's own {@code by} is too coarse. */
    private Optional<MixingWarning> unfitByWarning() {
        List<Microservice> sources = new Feeds(graph)
                .into(rule).stream().map(Feed::source).distinct().toList();
        // The units of two connectors may have the same name.
        if (rule.setting("by").equals("machine.unit") && sources.size() > 1 && mayShareTags(sources)) {
            return Optional.of(toWarning(Mix.MACHINES));
        }
        // Only the file can say whether a counter moves with the value of 'by', as that of a tool does.
        if (!rule.hasSetting("combine")
                && new CounterOwners(graph).hasMachineCounter(rule)
                && mayShareTags(sources)
                && Stream.concat(
                                Stream.of(rule.setting("by")),
                                graph.upstream(rule, Microservice::isRule).stream()
                                        .map(node -> String.valueOf(OriginSettings.objectSetting(node, "set")
                                                .get(rule.setting("by")))))
                        .noneMatch(by -> by.matches("machine\\..*|\\$sender"))) {
            return Optional.of(
                    new MixingWarning(
                            "'%s' takes the counters of two machines with the same '%s' for one counter, so 'increase' and 'rate' may be wrong"
                                    .formatted(rule.name(), rule.setting("by")),
                            "to add up each machine's own rises, add 'combine: yes'. If one counter moves between the machines, add 'combine: no'"));
        }
        return inherited
                .nearestAlarms(rule)
                .filter(alarm -> hasCondition(rule) && hasLimits(alarm))
                .findFirst()
                .map(alarm ->
                        mixes("the alarms for different tags and limits from '" + alarm.name() + "'", "remove 'by'"));
    }

    /** Returns a warning if an earlier rule drops a field that this rule needs to tell things apart. */
    private Optional<MixingWarning> dropWarning(Optional<Mix> mix) {
        List<String> needed = Stream.of(
                        mix.map(Mix::by).stream(),
                        inherited.originFields().flatMap(field -> Stream.of(field, "machine")),
                        inherited.fields().stream(),
                        Stream.of("machine").filter(_ -> inherited.separatesOrigins() && graph.hasManyOrigins(rule)))
                .flatMap(fields -> fields.map(PartialReadings::rootField))
                .toList();
        return graph.upstream(rule, node -> !node.isWindow()).stream()
                .filter(node -> node.settings().get("drop") instanceof List<?> dropped
                        && !Collections.disjoint(dropped, needed))
                .findFirst()
                .map(node -> mixes(
                        "kanban of several sources, because '" + node.name() + "' drops the fields that identify them",
                        "drop those fields only after this rule"
                                + mix.map(Mix::by)
                                        .filter(by -> !by.isEmpty())
                                        .map(by -> ", and write by: " + by)
                                        .orElse("")));
    }

    private MixingWarning toWarning(Mix mix) {
        return mixes(
                mix.things,
                mix.by.isEmpty()
                        ? "use a separate rule for each, or set 'by' to a field in which they differ"
                        : "write by: " + mix.by);
    }

    private MixingWarning mixes(String mixed, String hint) {
        return new MixingWarning(
                "'" + rule.name() + "' mixes " + mixed + ", so it may give wrong results or miss alarms",
                "to keep them apart, " + hint + ". If mixing is intended, add 'combine: yes' to the rule");
    }
}
