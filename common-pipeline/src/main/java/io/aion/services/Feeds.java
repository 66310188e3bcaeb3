package io.aion.services;

import static io.aion.rules.LimitTable.MACHINE_FIELD;
import static io.aion.services.OriginSettings.isCombined;
import static io.aion.services.OriginSettings.isKind;
import static io.aion.services.OriginSettings.objectSetting;

import io.aion.catalog.Trait;
import io.aion.rules.TopicLevel;
import io.aion.rules.TopicLevel.Role;
import io.aion.services.Feed.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the different things that reach a microservice, as far as {@code services.yml} shows them. */
final class Feeds {

    static final String TOPIC_FIELD = "mqtt.topic";
    static final String MACHINES = "the readings of several machines";
    static final String TOPICS = "the readings of several topics";
    /** Describes the values of a level such as {@code {tag}}, which belong to one machine. */
    static final String TAGS = "the readings of several tags";

    /** A filter on one of these fields selects a single origin. */
    private static final List<String> ORIGIN_FIELDS =
            List.of(MACHINE_FIELD, "machine.unit", "machine.source", "camera", TOPIC_FIELD, "$sender");

    private final SourceGraph graph;
    private final Map<String, List<Feed>> outputsByName = new HashMap<>();

    Feeds(SourceGraph graph) {
        this.graph = graph;
    }

    List<Feed> into(Microservice service) {
        return graph.senders(service).stream()
                .flatMap(sender -> outOf(sender).stream())
                .distinct()
                .toList();
    }

    private List<Feed> outOf(Microservice node) {
        // The empty list ends a loop in the graph.
        if (outputsByName.putIfAbsent(node.name(), List.of()) == null) {
            List<Feed> inputs = node.has(Trait.SOURCE) ? List.of() : into(node);
            // A triggered camera has origins of its own. A schedule only gives the time.
            boolean begins = inputs.isEmpty() ? !node.isRule() : isKind(node, "camera") && !areSeveral(inputs);
            outputsByName.put(node.name(), begins ? startingAt(node) : passing(node, inputs));
        }
        return outputsByName.getOrDefault(node.name(), List.of());
    }

    private static List<Feed> startingAt(Microservice source) {
        List<Feed> feeds = new ArrayList<>();
        // Two machines are enough for "several". Only units can differ in their tags.
        OriginSettings.tagsByMachine(source)
                .limit(OriginSettings.hasSetting(source, "units") ? Long.MAX_VALUE : 2)
                .forEach(
                        tags -> feeds.add(new Feed(source, feeds.size(), Kind.MACHINE, tags.keySet(), Map.of(), true)));
        OriginSettings.topicFilters(source).forEach(levels -> feeds.add(ofTopics(source, feeds.size(), levels)));
        for (int i = 0; i < OriginSettings.countCameras(List.of(source)); i++) {
            feeds.add(new Feed(source, i, Kind.CAMERA, Set.of(), Map.of(), true));
        }
        return feeds.isEmpty() ? single(source, Kind.ANONYMOUS, Map.of()) : feeds;
    }

    private static Feed ofTopics(Microservice source, int number, List<String> levels) {
        Map<String, String> variety = new TreeMap<>();
        TopicLevel.placeholdersOf(levels)
                .filter(level -> level.role() != Role.CONTEXT)
                .forEach(level -> variety.put(
                        TopicLevel.PATH_PREFIX + level.value(),
                        level.role() == Role.DEVICE ? MACHINES : level.role() == Role.TAG ? TAGS : TOPICS));
        if (levels.contains("+") || levels.contains("#")) {
            variety.put(TOPIC_FIELD, TOPICS);
        }
        Kind kind = variety.containsValue(MACHINES) ? Kind.MACHINE : Kind.TOPIC;
        return new Feed(source, number, kind, Set.of("/" + levels.getLast()), variety, true);
    }

    private static List<Feed> passing(Microservice node, List<Feed> inputs) {
        String by = node.isRule() ? node.setting("by") : "";
        boolean isOneMachine = !areSeveral(inputs) && inputs.stream().anyMatch(Feed::isMachine);
        if (!by.isEmpty() && !(isOneMachine && ORIGIN_FIELDS.contains(by))) {
            boolean namesMachine = by.equals("camera") || (by.startsWith("machine.") && ORIGIN_FIELDS.contains(by));
            String things = "kanban with different values of '%s', which the earlier rule '%s' keeps apart";
            return single(
                    node, namesMachine ? Kind.MACHINE : Kind.ANONYMOUS, Map.of(by, things.formatted(by, node.name())));
        }
        if (node.isWindow() && !isOneMachine) {
            return single(node, inputs.size() == 1 ? Kind.WINDOW : Kind.ANONYMOUS, Map.of());
        }
        boolean joinsAlarms = node.has(Trait.RAISES_ALARMS)
                && !OriginSettings.hasLimits(node)
                && (isCombined(node) || !OriginSettings.hasCondition(node));
        if (areSeveral(inputs) && (joinsAlarms || ORIGIN_FIELDS.stream().anyMatch(field -> selects(node, field)))) {
            return single(node, joinsAlarms ? Kind.ANONYMOUS : inputs.getFirst().kind(), Map.of());
        }
        boolean mayFilter = !node.isRule() || !(node.setting("where") + node.setting("key")).isEmpty();
        boolean namesMachine = node.isRule() && objectSetting(node, "set").containsKey(MACHINE_FIELD);
        return inputs.stream()
                .map(feed -> {
                    Map<String, String> variety = new TreeMap<>(feed.variety());
                    variety.keySet().removeIf(field -> selects(node, field));
                    variety.values()
                            .removeIf(things -> things.equals(TAGS)
                                    && (mayFilter
                                            || !objectSetting(node, "keep").isEmpty()));
                    variety.replaceAll((_, things) -> namesMachine && things.equals(TOPICS) ? MACHINES : things);
                    return feed.with(
                            namesMachine ? Kind.MACHINE : feed.kind(), variety, !mayFilter || inputs.size() == 1);
                })
                .toList();
    }

    /** Returns whether the node filters or routes by one value of the field, as in {@code machine.name = 'p1'}. */
    private static boolean selects(Microservice node, String field) {
        Pattern test = Pattern.compile("(?<![\\w.])" + Pattern.quote(field) + "\\s*(=|$)");
        // A test for two values, as in "a = 1 or a = 2", lets both pass.
        return node.isRule()
                && (test.matcher(node.setting("where")).results().count() == 1
                        || test.matcher(node.setting("key")).find());
    }

    private static boolean areSeveral(List<Feed> feeds) {
        return feeds.size() > 1
                || feeds.stream().anyMatch(feed -> !feed.variety().isEmpty());
    }

    private static List<Feed> single(Microservice source, Kind kind, Map<String, String> variety) {
        return List.of(new Feed(source, 0, kind, Set.of(source.name()), variety, true));
    }
}
