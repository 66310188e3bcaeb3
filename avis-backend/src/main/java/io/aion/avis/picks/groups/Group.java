package io.aion.avis.picks.groups;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A group of log messages that share a pattern and differ only in some words. To pick a message is to select it as
 * important. The group then has a {@link Pick}: its entry in the list of important log lines, which summarizes the
 * picked messages. Users can acknowledge, mute, merge and split groups. Times are in epoch milliseconds.
 */
public final class Group {

    /** The end time of a permanent mute. */
    public static final long FOREVER = Long.MAX_VALUE;

    private final int id;
    private final long since;
    private String[] words;
    private int[] hashes;
    private int shownAs;
    private int split;
    /** The ids of a split group's subgroups, by their word at the split position. */
    private final Map<String, Integer> parts;
    private BurstCounter pace;
    private long last;
    private boolean news;
    /** Whether a user has merged or split the group. */
    private boolean touched;
    private boolean acknowledged;
    private long mutedUntil;
    private @Nullable Pick pick;
    private CountHistory times;
    /** Whether the group has been removed from its service. Not stored. */
    private boolean removed;

    /**
     * The stored form of a group.
     *
     * @param pattern the words, separated by spaces
     * @param shownAs the id of the group into which this one was merged, or its own id
     * @param split the position of the word by which the group was split, or -1 if it is not split
     * @param parts the ids of the subgroups, by their word at that position
     * @param pace how often the pattern occurs
     * @param since the time of the first occurrence, in epoch milliseconds
     * @param last the time of the last occurrence
     * @param news whether the pattern is new: it first appeared after the initial period in which AION learns a
     *     service's usual messages
     * @param touched whether a user has merged or split the group
     * @param mutedUntil the end of the mute, or 0
     * @param pick the group's pick, or {@code null}
     * @param times the history of picks, from {@link CountHistory#packed()}
     * @param lastTime the time of the last pick, from {@link CountHistory#last()}
     */
    public record Stored(
            int id,
            String pattern,
            int shownAs,
            int split,
            Map<String, Integer> parts,
            BurstCounter pace,
            long since,
            long last,
            boolean news,
            boolean touched,
            boolean acknowledged,
            long mutedUntil,
            @Nullable Pick pick,
            int[] times,
            long lastTime) {}

    Group(int id, String[] words, long now, boolean news) {
        // A new group is not split (-1), edited, acknowledged, muted or picked.
        this(new Stored(
                id,
                String.join(" ", words),
                id,
                -1,
                Map.of(),
                BurstCounter.NONE,
                now,
                now,
                news,
                false,
                false,
                0,
                null,
                new int[0],
                0));
    }

    Group(Stored stored) {
        this.id = stored.id();
        this.words =
                stored.pattern().isEmpty() ? new String[0] : stored.pattern().split(" ", -1);
        this.hashes = hashes(words);
        this.shownAs = stored.shownAs();
        this.split = stored.split();
        this.parts = new HashMap<>(stored.parts());
        this.pace = stored.pace();
        this.since = stored.since();
        this.last = stored.last();
        this.news = stored.news();
        this.touched = stored.touched();
        this.acknowledged = stored.acknowledged();
        this.mutedUntil = stored.mutedUntil();
        this.pick = stored.pick();
        this.times = new CountHistory(stored.times(), stored.lastTime());
    }

    Stored stored() {
        return new Stored(
                id,
                pattern(),
                shownAs,
                split,
                Map.copyOf(parts),
                pace,
                since,
                last,
                news,
                touched,
                acknowledged,
                mutedUntil,
                pick,
                times.packed(),
                times.last());
    }

    /** Returns the id, which is unique within the service. */
    public int id() {
        return id;
    }

    /** Returns the pattern, with {@link LineTokenizer#ANY} for the words that vary. */
    public String pattern() {
        return String.join(" ", words);
    }

    String[] words() {
        return words;
    }

    /** Returns the id of the group into which this one was merged, or its own id. */
    public int shownAs() {
        return shownAs;
    }

    void showAs(int other) {
        shownAs = other;
    }

    /** Returns the position of the word by which a user has split the group, or a negative number. */
    public int split() {
        return split;
    }

    void splitBy(int position) {
        split = position;
    }

    Map<String, Integer> parts() {
        return parts;
    }

    /** Absorbs the pick and counts of a subgroup that is being removed. */
    void absorb(Group part) {
        if (part.pick != null) {
            acknowledged = part.acknowledged && (pick == null || acknowledged);
            // If both have a pick, merge the later one into the earlier one.
            pick = pick == null
                    ? part.pick
                    : pick.last() > part.pick.last() ? part.pick.merge(pick) : pick.merge(part.pick);
            times = times.plus(part.times);
        }
        last = Math.max(last, part.last);
    }

    void setUserEdited(boolean byPerson) {
        touched = byPerson;
    }

    /** Returns whether a user has merged, split or permanently muted the group, which protects it from eviction. */
    boolean isPinned() {
        return touched || mutedUntil == FOREVER;
    }

    boolean isRemoved() {
        return removed;
    }

    /** Marks the group as removed and frees its data, because {@link GroupCache} may keep referring to it. */
    void markRemoved() {
        removed = true;
        words = new String[0];
        hashes = new int[0];
        parts.clear();
        clearPick();
    }

    /**
     * Hashes each word. A message is compared with hundreds of groups, and a contiguous array makes mismatches cheap.
     */
    static int[] hashes(String[] words) {
        int[] hashes = new int[words.length];
        for (int i = 0; i < words.length; i++) {
            hashes[i] = words[i].hashCode();
        }
        return hashes;
    }

    /** Returns the number of positions at which a message has the same word, or 0 if more than half differ. */
    int countEqualWords(String[] others, int[] otherHashes) {
        int differ = 0;
        for (int i = 0; i < hashes.length; i++) {
            boolean same = hashes[i] == otherHashes[i] && words[i].equals(others[i]);
            if (!same && 2 * ++differ > hashes.length) {
                return 0;
            }
        }
        return hashes.length - differ;
    }

    /** Generalizes the pattern to cover a message, by replacing the differing words with wildcards. */
    void generalize(String[] others) {
        String[] wider = words.clone();
        for (int i = 0; i < words.length; i++) {
            wider[i] = words[i].equals(others[i]) ? words[i] : LineTokenizer.ANY;
        }
        words = wider;
        hashes = hashes(wider);
    }

    /** Records an occurrence at {@code now}, and returns the updated burst counter. */
    public BurstCounter recordOccurrence(long now) {
        pace = pace.increment(now);
        last = now;
        return pace;
    }

    public long last() {
        return last;
    }

    public long since() {
        return since;
    }

    /** Returns whether the pattern first appeared after AION had learned the service's usual messages. */
    public boolean isNovel() {
        return news;
    }

    /** Returns the group's pick, or {@code null} if it has not been picked. */
    public @Nullable Pick pick() {
        return pick;
    }

    /** Returns how often the group was picked over time. */
    public CountHistory times() {
        return times;
    }

    /** Records a picked occurrence, and clears the acknowledgement. An acknowledged pick is replaced, not merged. */
    public void pick(Pick next) {
        pick = pick == null || acknowledged ? next : pick.merge(next);
        times.add(1, next.last());
        acknowledged = false;
    }

    /** Adds a reason to the pick without counting another occurrence. */
    public void addReason(Pick next) {
        pick = pick == null ? next : pick.merge(next);
        acknowledged = false;
    }

    /** Clears the pick and its history. */
    public void clearPick() {
        pick = null;
        times = new CountHistory();
    }

    /** Records that the notification for a rule of {@code avis-rules.yml} is no longer pending. */
    public void markNotified(String rule) {
        pick = pick == null ? null : pick.withoutPending(rule);
    }

    /** Returns whether a user has acknowledged the pick, and it has not recurred since. */
    public boolean isAcknowledged() {
        return acknowledged;
    }

    public void acknowledge(boolean seen) {
        acknowledged = seen;
    }

    /** Returns whether the group is muted at the given time. */
    public boolean isMuted(long now) {
        return now < mutedUntil;
    }

    /** Returns the end of the mute, in epoch milliseconds. */
    public long mutedUntil() {
        return mutedUntil;
    }

    /** Mutes the group until the given time. 0 unmutes it. */
    public void mute(long until) {
        mutedUntil = until;
    }
}
