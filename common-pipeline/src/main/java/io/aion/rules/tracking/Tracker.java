package io.aion.rules.tracking;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns the boxes of each frame to tracks, best pair first. It compares a box with a track's predicted position, and
 * not by overlap, because the boxes of a walking person no longer overlap at 2 frames a second. Distances are in
 * {@linkplain Box#size sizes of the box}, so that near and far objects are treated alike.
 */
final class Tracker {

    /** The score that a box needs to begin a track. */
    private static final double STRONG_SCORE = 0.4;
    /** The score that a box needs to continue a track. */
    private static final double WEAK_SCORE = 0.2;

    /** The {@link Track#evidence} from which weak boxes continue a track for any length of time. */
    private static final double PROOF = 0.5;

    private static final int MAX_TRACKS = 2 * Scene.MAX_BOXES;
    /** How long a track survives on clutter, or after a single sighting. It allows for jitter at 1 frame a second. */
    static final long DOUBT_MILLIS = 1_100;

    /** The distance by which a detector's boxes jitter. */
    static final double JITTER = 0.3;
    /** The distance per second by which an object may stray from its predicted path. */
    private static final double DRIFT = 0.5;
    /** The distance per second that an object of unknown speed may cover. */
    private static final double UNKNOWN_SPEED = 4;

    private static final double MAX_DISTANCE = 1.5;
    /** The natural logarithm of the factor by which a box may be higher or lower than its track. */
    private static final double MAX_GROWTH = 0.6;

    private record Pair(boolean isWeak, double cost, Track track, int boxIndex) {}

    final List<Track> tracks = new ArrayList<>();
    final Clutter clutter = new Clutter();
    long lastId;

    static boolean isStrong(Box box) {
        return box.score() >= STRONG_SCORE;
    }

    /** Returns whether the box can continue a track, but not begin one. */
    static boolean isWeak(Box box) {
        return box.score() >= WEAK_SCORE && box.score() < STRONG_SCORE;
    }

    /** Advances to a frame that is later than all before it. Returns the track of each box that has one, by index. */
    Map<Integer, Track> assign(List<Box> boxes, long time) {
        tracks.removeIf(track -> time - track.seenAt > (track.isConfirmed() ? Scene.MAX_GAP_MILLIS : DOUBT_MILLIS));
        Map<Integer, Track> trackByBox = new HashMap<>();
        for (Pair pair : possiblePairs(boxes, time)) {
            if (pair.track.seenAt < time && trackByBox.putIfAbsent(pair.boxIndex, pair.track) == null) {
                pair.track.moveTo(boxes.get(pair.boxIndex), time);
                pair.track.strongAt = pair.isWeak ? pair.track.strongAt : time;
            }
        }
        for (int i = 0; i < boxes.size(); i++) {
            Box box = boxes.get(i);
            if (isStrong(box)
                    && !trackByBox.containsKey(i)
                    && trackByBox.keySet().stream().map(boxes::get).noneMatch(box::duplicates)) {
                tracks.add(new Track(++lastId, box, time));
                trackByBox.put(i, tracks.getLast());
            }
        }
        trackByBox.forEach((index, track) -> {
            if (track.evidence < PROOF) {
                track.evidence = Math.max(0, track.evidence + boxes.get(index).score() - STRONG_SCORE);
            }
        });
        if (tracks.size() > MAX_TRACKS) {
            tracks.sort(Comparator.comparingLong(track -> -track.seenAt));
            tracks.subList(MAX_TRACKS, tracks.size()).clear();
        }
        clutter.update(boxes, trackByBox.keySet().stream().map(boxes::get).toList(), time);
        return trackByBox;
    }

    /** Returns the pairs that may show one object: those with a strong box first, and then by their cost. */
    private List<Pair> possiblePairs(List<Box> boxes, long time) {
        List<Pair> pairs = new ArrayList<>();
        Set<Box> clutterBoxes = clutter.find(boxes);
        for (Track track : tracks) {
            double seconds = (time - track.seenAt) / 1000.0;
            double reach = Math.min(JITTER + seconds * (track.isConfirmed() ? DRIFT : UNKNOWN_SPEED), MAX_DISTANCE);
            boolean takesClutter = time - track.strongAt <= DOUBT_MILLIS;
            double weakReach = track.isConfirmed() && (takesClutter || track.evidence >= PROOF) ? JITTER : 0;
            Point predicted = track.predictCenter(time);
            for (int i = 0; i < boxes.size(); i++) {
                Box box = boxes.get(i);
                boolean isWeak = box.score() < STRONG_SCORE;
                double distance = predicted.distanceTo(box.center()) / Math.max(track.height, box.size());
                if (box.score() >= WEAK_SCORE && distance < (isWeak ? weakReach : reach)) {
                    double growth = Math.abs(StrictMath.log(box.height() / track.height));
                    // Prefer tracks that are confirmed and were seen recently.
                    double cost = distance + growth / 2 + seconds / 10 + (track.isConfirmed() ? 0 : 0.2);
                    if (growth < MAX_GROWTH && (takesClutter || !clutterBoxes.contains(box))) {
                        pairs.add(new Pair(isWeak, cost, track, i));
                    }
                }
            }
        }
        pairs.sort(Comparator.comparing(Pair::isWeak).thenComparingDouble(Pair::cost));
        return pairs;
    }
}
