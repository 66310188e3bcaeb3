package io.aion.services;

import static io.aion.rules.LimitTable.MACHINE_FIELD;
import static io.aion.services.OriginSettings.hasCondition;
import static io.aion.services.OriginSettings.hasLimits;
import static io.aion.services.OriginSettings.isCombined;
import static io.aion.services.OriginSettings.objectSetting;

import io.aion.catalog.Trait;
import io.aion.rules.TopicLevel;
import io.aion.rules.TopicLevel.Role;
import io.aion.services.Feed.Kind;
import io.aion.services.Feed.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the different things that reach a microservice, as far as {@code services.yml} shows them. */
final class Feeds {

    static final String TOPIC_FIELD = "mqtt.topic";

    private static final List<String> MACHINE_FIELDS =
            List.of(MACHINE_FIELD, "machine.unit", "machine.source", "camera");

    private final SourceGraph graph;
    private final Map<String, List<Feed>> outputsByName = new HashMap<>();

    Feeds(SourceGraph graph) {
        this.graph = graph;
    }

    List<Feed> into(Microservice service) {
        List<Feed> feeds = new ArrayList<>();
        for (Microservice sender : graph.senders(service)) {
            for (String key : sender.keysTo(service)) {
                List<Feed> outputs = outOf(sender);
                boolean isRouted = areSeveral(outputs) && selectsOrigin(sender.isRule() ? sender.setting("key") : "");
                feeds.addAll(isRouted ? single(sender, key, outputs.getFirst().kind(), Map.of()) : outputs);
            }
        }
        return feeds.stream().distinct().toList();
    }

    private List<Feed> outOf(Microservice node) {
        // The empty list ends a loop in the graph.
        if (outputsByName.putIfAbsent(node.name(), List.of()) == null) {
            List<Feed> inputs = node.has(Trait.SOURCE) ? List.of() : into(node);
            // A triggered camera is an origin too. A schedule is not: it only gives the time.
            boolean begins = inputs.isEmpty() ? !node.isRule() : node.isKind("camera") && !areSeveral(inputs);
            outputsByName.put(
                    node.name(),
                    begins
                            ? startingAt(node)
                            : node.isRule()
                                    ? throughRule(node, inputs)
                                    : inputs.stream()
                                            .map(feed -> pass(node, feed, inputs.size()))
                                            .toList());
        }
        return outputsByName.getOrDefault(node.name(), List.of());
    }

    private static List<Feed> startingAt(Microservice source) {
        List<Feed> feeds = new ArrayList<>();
        // Two machines are enough for "several". Only units can differ in their tags.
        OriginSettings.tagsByMachine(source)
                .limit(source.hasSetting("units") ? Long.MAX_VALUE : 2)
                .forEach(tags ->
                        feeds.add(new Feed(source, "#" + feeds.size(), Kind.MACHINE, tags.keySet(), Map.of(), true)));
        OriginSettings.topicFilters(source).forEach(levels -> feeds.add(ofTopics(source, levels)));
        for (int i = 0; i < OriginSettings.countCameras(List.of(source)); i++) {
            feeds.add(new Feed(source, "#" + i, Kind.CAMERA, Set.of(), Map.of(), true));
        }
        return feeds.isEmpty() ? single(source, "", Kind.ANONYMOUS, Map.of()) : feeds;
    }

    private static Feed ofTopics(Microservice source, List<String> levels) {
        Map<String, Values> variety = new TreeMap<>();
        TopicLevel.placeholdersOf(levels)
                .filter(level -> level.role() != Role.CONTEXT)
                .forEach(level -> variety.put(
                        TopicLevel.PATH_PREFIX + level.value(),
                        level.role() == Role.DEVICE
                                ? Values.DEVICES
                                : level.role() == Role.TAG ? Values.TAGS : Values.TOPICS));
        if (levels.contains("+") || levels.contains("#")) {
            variety.put(TOPIC_FIELD, Values.TOPICS);
        }
        Kind kind = variety.containsValue(Values.DEVICES) ? Kind.MACHINE : Kind.TOPIC;
        return new Feed(source, String.join("/", levels), kind, Set.of("/" + levels.getLast()), variety, true);
    }

    /** A rule that groups, merges or selects its inputs begins a new feed. */
    private static List<Feed> throughRule(Microservice rule, List<Feed> inputs) {
        String by = rule.setting("by");
        boolean isOneMachine = !areSeveral(inputs) && inputs.stream().anyMatch(Feed::isMachine);
        Kind mergedKind = rule.isWindow() && inputs.size() == 1 ? Kind.WINDOW : Kind.ANONYMOUS;
        if (!by.isEmpty() && !(isOneMachine && MACHINE_FIELDS.contains(by))) {
            return single(rule, "", MACHINE_FIELDS.contains(by) ? Kind.MACHINE : mergedKind, Map.of(by, Values.GROUPS));
        }
        boolean mergesAlarms =
                rule.has(Trait.RAISES_ALARMS) && !hasLimits(rule) && (isCombined(rule) || !hasCondition(rule));
        if ((rule.isWindow() && !isOneMachine) || (mergesAlarms && areSeveral(inputs))) {
            return single(rule, "", mergedKind, Map.of());
        }
        return areSeveral(inputs) && selectsOrigin(rule.setting("where"))
                ? single(rule, "", inputs.getFirst().kind(), Map.of())
                : inputs.stream().map(feed -> pass(rule, feed, inputs.size())).toList();
    }

    /** Returns what is left of a feed behind a microservice that passes it on. */
    private static Feed pass(Microservice node, Feed feed, int inputCount) {
        boolean mayFilter = !node.isRule() || !(node.setting("where") + node.setting("key")).isEmpty();
        Map<String, Values> variety = new TreeMap<>(feed.variety());
        variety.keySet()
                .removeIf(field -> selects(node.setting("where"), field) || selects(node.setting("key"), field));
        if (mayFilter || !objectSetting(node, "keep").isEmpty()) {
            variety.values().removeIf(Values.TAGS::equals);
        }
        Kind kind = feed.kind();
        if (objectSetting(node, "set").containsKey(MACHINE_FIELD)) {
            kind = Kind.MACHINE;
            variety.replaceAll((_, values) -> values == Values.TOPICS ? Values.DEVICES : values);
        }
        boolean isCertain = feed.isCertain() && (!mayFilter || inputCount == 1);
        return new Feed(feed.source(), feed.id(), kind, feed.tags(), variety, isCertain);
    }

    private static boolean selectsOrigin(String expression) {
        return Stream.concat(MACHINE_FIELDS.stream(), Stream.of(TOPIC_FIELD, "$sender"))
                .anyMatch(field -> selects(expression, field));
    }

    /** Returns whether an expression picks one value of the field, unlike {@code a = 1 or a = 2}, or is that field. */
    private static boolean selects(String expression, String field) {
        String test = "(?<![\\w.])" + Pattern.quote(field) + "\\s*(=|$)";
        return expression.contains(field)
                && Pattern.compile(test).matcher(expression).find()
                && !Pattern.compile("\\bor\\s+" + test).matcher(expression).find();
    }

    private static boolean areSeveral(List<Feed> feeds) {
        return feeds.stream().anyMatch(feed -> !feed.variety().isEmpty() || !feed.isSameAs(feeds.getFirst()));
    }

    private static List<Feed> single(Microservice source, String id, Kind kind, Map<String, Values> variety) {
        return List.of(new Feed(source, id, kind, Set.of(source.name()), variety, true));
    }
}
