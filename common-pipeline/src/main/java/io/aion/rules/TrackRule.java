package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.rules.tracking.Box;
import io.aion.rules.tracking.Scene;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@code track} rule, which follows the boxes of a detector and counts them at lines and in zones. It stores one
 * {@link Scene} for each camera, in a state entry with the camera's name.
 */
final class TrackRule implements Rule {

    private static final String BOXES = "boxes";
    private static final String CAMERA = "camera";
    /** The entry key of the lines' positions, which reveal an edit. */
    private static final String LINES_KEY = "lines";
    /** The entry key of the moving average of the milliseconds between frames. */
    private static final String INTERVAL_KEY = "interval";

    private static final String ARRIVED_KEY = "arrivedAt";
    /** The entry key of the arrival of the latest frame with an object that was too fast to follow. */
    private static final String TOO_FAST_KEY = "tooFastAt";
    /** The interval at 2 frames a second. The health alert allows a fifth more. */
    private static final long SLOWEST_INTERVAL_MILLIS = 500;
    /** The health alert about a camera ends this long after the last frame that caused it, as when the camera was removed. */
    private static final long ALERT_MILLIS = 600_000;

    private final TrackSettings settings;
    private final SeriesGrouping timing;
    private final Map<String, Object> lineTexts;

    TrackRule(RuleSettings parsed) {
        settings = TrackSettings.of(parsed);
        timing = SeriesGrouping.of(parsed);
        lineTexts = new HashMap<>();
        settings.lines().forEach((name, line) -> lineTexts.put(name, line.toString()));
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        if (OperatorAction.of(input, timing)
                .filter(action -> action.forgets(Map.of()))
                .isPresent()) {
            return new Step(List.of(), Map.of(), Set.copyOf(state.entries().keySet()));
        }
        String camera = cameraOf(input);
        Map<String, @Nullable Object> stored = state.value(camera);
        Scene scene = new Scene(settings.lines(), settings.zones(), settings.countedLabels(), stored);
        Metadata.asObject(stored.get(LINES_KEY)).forEach((name, text) -> {
            if (!lineTexts.getOrDefault(name, "").equals(text)) {
                scene.forgetSides(name);
            }
        });
        long time = timing.eventTime(input, scene.time());
        List<?> boxes = boxesOf(input);
        if (!stored.isEmpty() && time == scene.time()) {
            throw new RuleRefusalException("the frame has the same time as the one before it. Begin a flow for each"
                    + " frame, or set 'time' to a field with the frame's time. Each camera needs its own 'camera'");
        }
        // The cap keeps a single gap from raising the health alert.
        long interval = Math.min(Math.abs(time - scene.time()), 2 * SLOWEST_INTERVAL_MILLIS);
        long meanInterval = (19 * Metadata.getLong(stored, INTERVAL_KEY, SLOWEST_INTERVAL_MILLIS) + interval) / 20;

        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(input.metadata());
        metadata.put(BOXES, advance(scene, boxes, time));
        addCounts(scene, metadata);
        if (!camera.isEmpty()) {
            metadata.putIfAbsent(CAMERA, camera); // Later rules see another sender.
        }

        Map<String, @Nullable Object> entry = scene.toState();
        entry.putAll(Map.of(LINES_KEY, lineTexts, INTERVAL_KEY, meanInterval, ARRIVED_KEY, input.arrivedAt()));
        entry.put(
                TOO_FAST_KEY, scene.hasTooFastObject() ? input.arrivedAt() : Metadata.getLong(stored, TOO_FAST_KEY, 0));
        return state.withEvictions(new Step(
                List.of(RuleOutput.of(input.kanban(), Kanban.DEFAULT_KEY, metadata, input.time())),
                Map.of(camera, new StateEntry(entry, StateEntry.NEVER, false)),
                Set.of()));
    }

    /** Does nothing, because only a frame changes a scene. A camera without frames therefore reports no empty zone. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        return Step.NONE;
    }

    @Override
    public Optional<String> healthAlert(RuleState state, long now) {
        return state.entries().keySet().stream()
                .filter(name -> Metadata.getLong(state.value(name), INTERVAL_KEY) > SLOWEST_INTERVAL_MILLIS * 1.2)
                .filter(name -> now - Metadata.getLong(state.value(name), ARRIVED_KEY) < ALERT_MILLIS)
                .sorted()
                .findFirst()
                .map(name -> "gets fewer than 2 frames a second from '" + name + "', so its counts may be too low."
                        + " Shorten the camera's 'every', unless a health alert says that the model is too slow")
                .or(() -> state.entries().keySet().stream()
                        .filter(name ->
                                Math.abs(now - Metadata.getLong(state.value(name), TOO_FAST_KEY, 0)) < ALERT_MILLIS)
                        .sorted()
                        .findFirst()
                        .map(name ->
                                "can't follow objects of '" + name + "' that move more than their own length between"
                                        + " two frames, so its counts may be wrong. Shorten the camera's 'every'"));
    }

    /** Returns the camera, or else the machine, the MQTT device or the sender. */
    private static String cameraOf(RuleInput input) {
        return Metadata.truncate(
                input.metadata().get(CAMERA) instanceof Object camera
                        ? Metadata.toText(camera)
                        : OriginResolver.PLAIN.nameOf(input.metadata(), input.sender()));
    }

    private static List<?> boxesOf(RuleInput input) {
        Object value = Metadata.get(input.metadata(), BOXES);
        if (!(value instanceof List<?> boxes)) {
            throw new RuleRefusalException("boxes is " + Metadata.describeType(value) + ", but 'track' needs a list");
        }
        if (boxes.size() > Scene.MAX_BOXES) {
            throw new RuleRefusalException(
                    "boxes has " + boxes.size() + " elements, but 'track' takes at most " + Scene.MAX_BOXES);
        }
        return boxes;
    }

    /** Advances the scene, and returns the boxes with their ids. The id of a box without a track is null. */
    private List<Map<String, @Nullable Object>> advance(Scene scene, List<?> boxes, long time) {
        List<Map<String, @Nullable Object>> result = new ArrayList<>();
        List<Map<String, @Nullable Object>> followedResults = new ArrayList<>();
        List<Box> followed = new ArrayList<>();
        for (Object element : boxes) {
            Box box = parseBox(Metadata.asObject(element), result.size());
            result.add(Metadata.with(Metadata.asObject(element), "id", null));
            // Rounding can flatten a box at the picture's edge.
            if (settings.follows(box.label()) && box.left() < box.right() && box.top() < box.bottom()) {
                followed.add(box);
                followedResults.add(result.getLast());
            }
        }
        scene.advance(followed, time)
                .forEach((index, id) -> followedResults.get(index).put("id", id));
        return result;
    }

    private Box parseBox(Map<String, @Nullable Object> fields, int index) {
        // A detector may extend a box beyond the picture's edge. Larger numbers are pixels.
        double[] sides = Metadata.asList(fields.get("box")).stream()
                .mapToDouble(side -> side instanceof Number n && Math.abs(n.doubleValue() - 0.5) <= 1.5
                        ? n.doubleValue()
                        : Double.NaN)
                .toArray();
        if (sides.length != 4 || !(sides[0] <= sides[2] && sides[1] <= sides[3])) {
            throw new RuleRefusalException("boxes[" + index
                    + "].box must be [left, top, right, bottom] as fractions of the picture, from 0 to 1");
        }
        if (!(fields.getOrDefault("score", 1) instanceof Number score && Math.abs(score.doubleValue() - 0.5) <= 0.5)) {
            throw new RuleRefusalException("boxes[" + index + "].score must be a number from 0 to 1");
        }
        Object label = fields.get("label");
        if (label == null && !settings.labels().isEmpty()) {
            throw new RuleRefusalException(Metadata.missingFieldMessage("boxes[" + index + "].label"));
        }
        return new Box(String.valueOf(label), score.doubleValue(), sides[0], sides[1], sides[2], sides[3]);
    }

    private static Map<String, Object> totalsOf(Scene scene, String name) {
        Scene.Totals totals = scene.totals(name);
        return new TreeMap<>(Map.of("in", totals.in(), "out", totals.out()));
    }

    private void addCounts(Scene scene, Map<String, @Nullable Object> metadata) {
        for (String line : settings.lines().keySet()) {
            Map<String, Object> totals = totalsOf(scene, line);
            Map<String, Object> totalsByLabel = new TreeMap<>();
            settings.countedLabels().forEach(label -> totalsByLabel.put(label, totalsOf(scene, line + "." + label)));
            if (!totalsByLabel.isEmpty()) {
                totals.put("labels", totalsByLabel);
            }
            metadata.put(line, totals);
        }
        for (String zone : settings.zones().keySet()) {
            Scene.Occupancy stays = scene.occupancy(zone);
            metadata.put(zone, new TreeMap<>(Map.of("count", stays.count(), "seconds", stays.millis() / 1000.0)));
            // A doubtful value can raise an alarm, but can't clear one.
            if (stays.isDoubtful()) {
                for (String field : stays.count() == 0 ? List.of(".count", ".seconds") : List.of(".seconds")) {
                    BadValues.record(metadata, zone + field, "a gap in the frames has interrupted a stay");
                }
            }
        }
    }
}
