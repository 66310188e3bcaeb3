package io.aion.avis.userpages.show;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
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
        List<JsonNode> repeats = dashboard.path("items").findParents("things");
        if (repeats.stream().flatMap(repeat -> repeat.path("things").valueStream()).mapToInt(thing -> thing.path("alarms").size()).sum() <= MAX_ALARMS) {
            return false;
        }
        // An alarm may belong to things of several entries, but counts once.
        Set<JsonNode> unseenIds = new HashSet<>();
        Set<JsonNode> listedIds = new HashSet<>();
        for (JsonNode repeat : repeats) {
            for (JsonNode thing : repeat.path("things")) {
                List<JsonNode> alarms = thing.path("alarms").valueStream().toList();
                List<JsonNode> shown = shown(alarms, repeat.path("items"));
                alarms.stream().filter(alarm -> !alarm.has("seen") && !alarm.has("shelved")).forEach(alarm -> unseenIds.add(alarm.path("id")));
                shown.forEach(alarm -> listedIds.add(alarm.path("id")));
                ((ObjectNode) thing).put("omitted", alarms.size() - shown.size()).putArray("alarms").addAll(shown);
            }
        }
        unseenIds.removeAll(listedIds);
        ((ObjectNode) dashboard).put("omittedUnseen", unseenIds.size());
        return true;
    }

    /**
     * Returns the most urgent alarm, and that of each shown value, which it marks. Also keeps the last acknowledged one,
     * so that no other alarm takes its place under the user's finger.
     */
    private static List<JsonNode> shown(List<JsonNode> alarms, JsonNode items) {
        Set<String> fields = new HashSet<>();
        items.forEach(item -> fields.add(item.path("service").asString("") + "." + item.path("field").asString("")));
        JsonNode lastSeen = alarms.stream().max(Comparator.comparingLong(alarm -> alarm.at("/seen/at").asLong(0))).orElse(items);
        return alarms.stream()
                .filter(alarm -> fields.remove(alarm.path("field").asString("")) || alarm.equals(alarms.getFirst()) || alarm.equals(lastSeen))
                .toList();
    }
}
