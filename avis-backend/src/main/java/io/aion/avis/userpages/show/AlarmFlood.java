package io.aion.avis.userpages.show;

import io.aion.rules.Limit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shortens the alarm lists of a dashboard's tiles and rows while there are too many alarms to read. */
final class AlarmFlood {

    /** Up to this many alarms, which take about 100 kB, all tiles and rows list all of theirs. */
    static final int MAX_ALARMS = 500;

    private AlarmFlood() {}

    /**
     * Removes the alarms that a tile or row does not show, and counts them in {@code omitted} and
     * {@code omittedUnseen}. Returns false, and changes nothing, if there is no flood.
     */
    static boolean shorten(JsonNode dashboard) {
        JsonNode items = dashboard.path("items");
        if (items.findValues("alarms").stream().mapToInt(JsonNode::size).sum() <= MAX_ALARMS) {
            return false;
        }
        // An alarm may belong to things of several entries, but counts once.
        Map<JsonNode, Boolean> isOmittedUnseen = new HashMap<>();
        for (JsonNode repeat : items) {
            for (JsonNode thing : repeat.path("things")) {
                JsonNode alarms = thing.path("alarms");
                ArrayNode listed = ((ObjectNode) thing).putArray("alarms");
                Predicate<JsonNode> isShown = shownAlarms(alarms, repeat);
                for (JsonNode alarm : alarms) {
                    boolean isListed = isShown.test(alarm) || listed.isEmpty();
                    boolean isUnseen = !alarm.has("seen") && !alarm.has("shelved");
                    isOmittedUnseen.merge(alarm.path("id"), isUnseen && !isListed, Boolean::logicalAnd);
                    if (isListed) {
                        listed.add(alarm);
                    }
                }
                ((ObjectNode) thing).put("omitted", alarms.size() - listed.size());
            }
        }
        ((ObjectNode) dashboard).put("omittedUnseen", Collections.frequency(isOmittedUnseen.values(), true));
        return true;
    }

    /**
     * Accepts the first alarm of each shown value, which it marks. Also accepts the last acknowledged alarm, so that no
     * other takes its place under the user's finger.
     */
    private static Predicate<JsonNode> shownAlarms(JsonNode alarms, JsonNode repeat) {
        Set<String> fields = new HashSet<>();
        for (JsonNode item : repeat.path("items")) {
            fields.add(Limit.fieldOf(
                    item.path("service").asString("") + "." + item.path("field").asString("")));
        }
        var lastSeen = alarms.valueStream()
                .max(Comparator.comparing(alarm -> alarm.at("/seen/at").asLong(0)));
        return alarm -> fields.remove(Limit.fieldOf(alarm.path("field").asString(""))) || alarm.equals(lastSeen.get());
    }
}
