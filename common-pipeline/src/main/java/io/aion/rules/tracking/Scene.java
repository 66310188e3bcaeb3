package io.aion.rules.tracking;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tracks and counts of one camera. It is restored from a rule's state for each frame. Not thread-safe. */
public final class Scene {

    /** The maximum number of boxes in a frame. The connector {@code model} sends no more. */
    public static final int MAX_BOXES = 300;
    /** A longer gap between two frames ends all tracks. */
    static final long MAX_GAP_MILLIS = 2_000;
    /** How long a stay outlasts its latest sighting: a second, and an allowance for uneven frame times. */
    private static final long MAX_MISS_MILLIS = 1_200;

    /** The crossings of a line since the rule first saw the camera. */
    public record Totals(long in, long out) {
        Totals plus(Totals other) {
            return new Totals(in + other.in, out + other.out);
        }

        List<Long> toPair() {
            return List.of(in, out);
        }
    }

    /**
     * The present stays in a zone.
     *
     * @param millis the length of the longest stay, or 0
     * @param isDoubtful whether a gap has interrupted a longer stay, which may still go on
     */
    public record Occupancy(long count, long millis, boolean isDoubtful) {}

    /** The longest stay in a zone before a gap, and the time of the first frame after that gap. */
    private record Interruption(long stayMillis, long resumedAt) {}

    private final Map<String, Line> lines;
    private final Map<String, Zone> zones;
    private final List<String> countedLabels;
    private final Tracker tracker = new Tracker();
    private final SpeedWatch speedWatch = new SpeedWatch();
    /** Also has each {@code line.label}. Includes removed lines, so that their totals continue after a rollback. */
    private final Map<String, Totals> totalsByLine = new HashMap<>();

    private final Map<String, Interruption> interruptionByZone = new HashMap<>();
    private long time;
    private boolean hasTooFastObject;

    /**
     * Restores a scene from the result of {@link #toState}, or creates one from an empty map. The shapes may have changed.
     *
     * @param countedLabels the labels that get totals of their own, in any case
     */
    public Scene(
            Map<String, Line> lines,
            Map<String, Zone> zones,
            List<String> countedLabels,
            Map<String, @Nullable Object> state) {
        this.countedLabels = countedLabels;
        this.lines = lines;
        this.zones = zones;
        time = state.get("time") instanceof Number number ? number.longValue() : 0;
        tracker.lastId = state.get("lastId") instanceof Number number ? number.longValue() : 0;
        readPairs(state.get("totals"), totalsByLine, Totals::new);
        readPairs(state.get("interruptions"), interruptionByZone, Interruption::new);
        tracker.clutter.spots.addAll(Spot.readAll(state.get("clutter")));
        speedWatch.previous = Spot.readAll(state.get("starts"));
        speedWatch.earlier = Spot.readAll(state.get("earlierStarts"));
        if (state.get("tracks") instanceof List<?> tracks) {
            tracks.forEach(track -> tracker.tracks.add(new Track((List<?>) track)));
        }
    }

    /** Returns the scene as JSON values. */
    public Map<String, @Nullable Object> toState() {
        Map<String, @Nullable Object> state = new HashMap<>();
        state.put("time", time);
        state.put("lastId", tracker.lastId);
        state.put("totals", writePairs(totalsByLine, Totals::toPair));
        state.put("interruptions", writePairs(interruptionByZone, gap -> List.of(gap.stayMillis, gap.resumedAt)));
        state.put("tracks", tracker.tracks.stream().map(Track::toState).toList());
        state.put("clutter", tracker.clutter.spots.stream().map(Spot::toState).toList());
        state.put("starts", speedWatch.previous.stream().map(Spot::toState).toList());
        state.put(
                "earlierStarts", speedWatch.earlier.stream().map(Spot::toState).toList());
        return state;
    }

    /** Returns the time of the latest frame, or 0 before the first. */
    public long time() {
        return time;
    }

    /**
     * Advances to a frame, and returns the track id of each box that has one, by index. A frame that a newer one has
     * overtaken changes nothing. A frame that is far older follows a clock that was set back, and counts as a gap.
     */
    public Map<Integer, Long> advance(List<Box> boxes, long frameTime) {
        List<Track> earlierTracks = List.copyOf(tracker.tracks);
        if (Math.abs(frameTime - time) > MAX_GAP_MILLIS) {
            interrupt(frameTime);
        } else if (frameTime <= time) {
            return Map.of();
        }
        time = frameTime;
        Map<Integer, Long> idByBox = new HashMap<>();
        List<Box> starts = new ArrayList<>();
        tracker.assign(boxes, time).forEach((index, track) -> {
            idByBox.put(index, track.id);
            Box box = boxes.get(index);
            countedLabels.stream()
                    .filter(box.label()::equalsIgnoreCase)
                    .findFirst()
                    .ifPresent(label -> track.label.vote(label, box.score()));
            countCrossings(track, false);
            zones.forEach((name, zone) -> track.visit(name, zone));
            if (!track.isConfirmed()) {
                starts.add(box);
            }
        });
        earlierTracks.stream()
                .filter(track -> !tracker.tracks.contains(track))
                .forEach(track -> countCrossings(track, true));
        hasTooFastObject = speedWatch.advance(starts, time);
        tracker.tracks.forEach(track -> track.stayByZone.values().removeIf(s -> time - s.until() > MAX_MISS_MILLIS));
        interruptionByZone.entrySet().removeIf(entry -> isResolved(entry.getValue(), staysIn(entry.getKey())));
        return idByBox;
    }

    /** Returns whether the frame of the last {@link #advance} has shown an object that is too fast to follow. */
    public boolean hasTooFastObject() {
        return hasTooFastObject;
    }

    /** Returns the totals of a line, or with the name {@code line.label} those of one label. */
    public Totals totals(String line) {
        return totalsByLine.getOrDefault(line, new Totals(0, 0));
    }

    /** Returns the present stays in a zone. */
    public Occupancy occupancy(String zone) {
        LongSummaryStatistics stays = staysIn(zone);
        return new Occupancy(stays.getCount(), Math.max(0, stays.getMax()), interruptionByZone.containsKey(zone));
    }

    /** Forgets on which side of a line each track is. Otherwise, moving the line past an object would count it. */
    public void forgetSides(String line) {
        tracker.tracks.forEach(track -> track.sideByLine.remove(line));
    }

    private void countCrossings(Track track, boolean hasEnded) {
        lines.forEach((name, line) -> {
            int direction = track.cross(name, line, hasEnded);
            if (direction != 0) {
                Totals crossing = direction > 0 ? new Totals(1, 0) : new Totals(0, 1);
                count(name, crossing);
                track.label.hold(name, crossing, time);
            }
        });
        track.label.release(time, hasEnded, this::count);
    }

    private void count(String line, Totals crossings) {
        totalsByLine.merge(line, crossings, Totals::plus);
    }

    private void interrupt(long resumedAt) {
        for (String zone : zones.keySet()) {
            LongSummaryStatistics stays = staysIn(zone);
            Interruption earlier = interruptionByZone.get(zone);
            if (stays.getCount() > 0) {
                long longest = Math.max(stays.getMax(), earlier == null ? 0 : earlier.stayMillis);
                interruptionByZone.put(zone, new Interruption(longest, resumedAt));
            }
        }
        tracker.tracks.clear();
    }

    /** Returns whether the zone has proved empty since the gap, or has a stay as long as the interrupted one. */
    private boolean isResolved(Interruption gap, LongSummaryStatistics stays) {
        return stays.getCount() == 0
                ? Math.abs(time - gap.resumedAt) > MAX_MISS_MILLIS
                : stays.getMax() >= gap.stayMillis;
    }

    private LongSummaryStatistics staysIn(String zone) {
        return tracker.tracks.stream()
                .map(track -> track.stayByZone.get(zone))
                .filter(Objects::nonNull)
                .mapToLong(stay -> stay.until() - stay.since())
                .summaryStatistics();
    }

    static Number number(List<?> list, int index) {
        return (Number) list.get(index);
    }

    static Point point(List<?> list, int index) {
        return new Point(
                number(list, index).doubleValue(), number(list, index + 1).doubleValue());
    }

    /** Reads a stored object whose values are pairs of whole numbers. */
    static <T> void readPairs(@Nullable Object stored, Map<String, T> target, BiFunction<Long, Long, T> create) {
        (stored instanceof Map<?, ?> pairs ? pairs : Map.of()).forEach((name, value) -> {
            if (value instanceof List<?> pair) {
                target.put(
                        String.valueOf(name),
                        create.apply(
                                number(pair, 0).longValue(), number(pair, 1).longValue()));
            }
        });
    }

    static <T> Map<String, Object> writePairs(Map<String, T> source, Function<T, List<Long>> toPair) {
        Map<String, Object> stored = new HashMap<>();
        source.forEach((name, value) -> stored.put(name, toPair.apply(value)));
        return stored;
    }
}
