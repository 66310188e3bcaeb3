package io.aion.rules;

import io.aion.rules.tracking.Line;
import io.aion.rules.tracking.Point;
import io.aion.rules.tracking.Zone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of a {@code track} rule.
 *
 * @param labels the labels to follow, or none to follow every box
 * @param countedLabels the labels that get totals of their own
 */
record TrackSettings(
        List<String> labels, List<String> countedLabels, Map<String, Line> lines, Map<String, Zone> zones) {

    private static final int MAX_SHAPES = 20;
    private static final int MAX_CORNERS = 100;
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final String FRACTION = "(0|0?\\.[0-9]+|1|1\\.0+)";
    private static final Pattern POINT = Pattern.compile(FRACTION + "," + FRACTION);
    private static final String LINE_HINT = "as in: \"0.3,0.6 0.7,0.6\"";
    private static final String ZONE_HINT = "list the corners in order, as in: \"0.6,0.4 0.9,0.4 0.9,0.8 0.6,0.8\"";
    /** The fields of a frame, and those that later rules interpret. A line or zone of that name would replace one. */
    private static final Set<String> RESERVED_NAMES =
            Set.of("boxes", "camera", "at", "clock", "machine", "mqtt", "window", "alarm");

    static TrackSettings of(RuleSettings settings) {
        List<String> labels =
                settings.getList("label").stream().map(Object::toString).toList();
        boolean isByLabel = Boolean.parseBoolean(settings.text("byLabel"));
        if (isByLabel && !settings.has("label")) {
            settings.addError(
                    "'byLabel' needs 'label'", "list the labels to count, as in: label: [car, truck]", "byLabel");
        }
        if (labels.isEmpty() && settings.has("label")) {
            settings.addError("'label' is empty", "name a label, or remove the key to follow every box", "label");
        }
        for (String name : settings.getObject("zones").keySet()) {
            if (settings.getObject("lines").containsKey(name)) {
                settings.addError("'" + name + "' names both a line and a zone", "rename one of them", "zones", name);
            }
        }
        return new TrackSettings(
                labels,
                isByLabel ? labels : List.of(),
                readShapes(settings, "lines", TrackSettings::parseLine),
                readShapes(settings, "zones", TrackSettings::parseZone));
    }

    boolean follows(String label) {
        return labels.isEmpty() || labels.stream().anyMatch(label::equalsIgnoreCase);
    }

    private static <T> Map<String, T> readShapes(RuleSettings settings, String key, Function<String, T> parser) {
        Map<String, T> shapes = new LinkedHashMap<>();
        for (String name : settings.getObject(key).keySet()) {
            if (RESERVED_NAMES.contains(name) || name.startsWith("aion-")) {
                settings.addError("'" + name + "' would replace a field of AION", "choose another name", key, name);
            }
            settings.parse(parser, key, name).ifPresent(shape -> shapes.put(name, shape));
        }
        if (shapes.size() > MAX_SHAPES) {
            settings.addError(
                    "'" + key + "' has " + shapes.size() + " entries, but the maximum is " + MAX_SHAPES,
                    "divide them among several rules",
                    key);
        }
        return shapes;
    }

    private static Line parseLine(String text) {
        List<Point> points = parsePoints(text);
        if (points.size() != 2 || points.getFirst().equals(points.getLast())) {
            throw new InvalidTextException(0, "needs exactly 2 different points", LINE_HINT);
        }
        return new Line(points.getFirst(), points.getLast());
    }

    private static Zone parseZone(String text) {
        Zone zone = new Zone(parsePoints(text));
        if (zone.corners().size() < 3 || zone.corners().size() > MAX_CORNERS) {
            throw new InvalidTextException(
                    0,
                    "needs 3 to " + MAX_CORNERS + " corners, but has "
                            + zone.corners().size(),
                    ZONE_HINT);
        }
        if (zone.crossesItself() || !zone.hasArea()) {
            throw new InvalidTextException(0, zone.crossesItself() ? "has edges that cross" : "has no area", ZONE_HINT);
        }
        return zone;
    }

    private static List<Point> parsePoints(String text) {
        List<Point> points = new ArrayList<>();
        for (Matcher word = WORD.matcher(text); word.find(); ) {
            Matcher point = POINT.matcher(word.group());
            if (!point.matches()) {
                throw new InvalidTextException(
                        word.start(),
                        "has the invalid point '" + Metadata.truncate(word.group()) + "'",
                        "write x,y from 0 to 1 without a space, as in 0.5,0.25 for the middle of the upper half");
            }
            points.add(new Point(Double.parseDouble(point.group(1)), Double.parseDouble(point.group(2))));
        }
        return points;
    }
}
