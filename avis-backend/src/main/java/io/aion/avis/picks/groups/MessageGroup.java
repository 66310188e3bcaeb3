package io.aion.avis.picks.groups;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A group of log messages that share a pattern and differ only in some words. Users can acknowledge, mute, merge and
 * split groups. Times are in epoch milliseconds.
 *
 * <p>To pick a message is to select it as important. The group then has a {@link Pick}, which summarizes the picked
 * messages in the list of important log lines.
 */
public final class MessageGroup {

    /** The end time of a permanent mute. */
    public static final long MUTED_FOREVER = Long.MAX_VALUE;

    private final int id;
    private final long firstSeenAt;
    private String[] words;
    private int[] wordHashes;
    private int displayId;
    private int splitPosition;
    /** The ids of a split group's subgroups, by their word at the split position. */
    private final Map<String, Integer> subgroupIds;

    private BurstCounter burstCounter;
    private long lastSeenAt;
    private boolean isNovel;
    /** Whether a user has merged or split the group. */
    private boolean isUserEdited;

    private boolean acknowledged;
    private long mutedUntil;
    private @Nullable Pick pick;
    private CountHistory pickHistory;
    /** Whether the group has been removed from its service. Not stored. */
    private boolean removed;

    /**
     * The stored form of a group.
     *
     * @param pattern the words, separated by spaces
     * @param shownAs the id of the group into which this one was merged, or its own id
     * @param split the position of the word by which the group was split, or -1 if it is not split
     * @param parts the ids of the subgroups, by their word at that position
     * @param pace the burst counter, which tracks how often the pattern occurs
     * @param since the time of the first occurrence, in epoch milliseconds
     * @param last the time of the last occurrence
     * @param news whether the pattern is new: it first appeared after the initial period in which AION learns a
     *     service's usual messages
     * @param touched whether a user has merged or split the group
     * @param mutedUntil the end of the mute, or 0
     * @param pick the group's pick, or {@code null}
     * @param times the history of picks, from {@link CountHistory#encode()}
     * @param lastTime the time of the last pick, from {@link CountHistory#lastEventTime()}
     */
    public record StoredGroup(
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

    MessageGroup(int id, String[] words, long now, boolean isNovel) {
        // A new group is not split (-1), edited, acknowledged, muted or picked.
        this(new StoredGroup(
                id,
                String.join(" ", words),
                id,
                -1,
                Map.of(),
                BurstCounter.NONE,
                now,
                now,
                isNovel,
                false,
                false,
                0,
                null,
                new int[0],
                0));
    }

    MessageGroup(StoredGroup stored) {
        this.id = stored.id();
        this.words =
                stored.pattern().isEmpty() ? new String[0] : stored.pattern().split(" ", -1);
        this.wordHashes = hashWords(words);
        this.displayId = stored.shownAs();
        this.splitPosition = stored.split();
        this.subgroupIds = new HashMap<>(stored.parts());
        this.burstCounter = stored.pace();
        this.firstSeenAt = stored.since();
        this.lastSeenAt = stored.last();
        this.isNovel = stored.news();
        this.isUserEdited = stored.touched();
        this.acknowledged = stored.acknowledged();
        this.mutedUntil = stored.mutedUntil();
        this.pick = stored.pick();
        this.pickHistory = new CountHistory(stored.times(), stored.lastTime());
    }

    StoredGroup toStored() {
        return new StoredGroup(
                id,
                pattern(),
                displayId,
                splitPosition,
                Map.copyOf(subgroupIds),
                burstCounter,
                firstSeenAt,
                lastSeenAt,
                isNovel,
                isUserEdited,
                acknowledged,
                mutedUntil,
                pick,
                pickHistory.encode(),
                pickHistory.lastEventTime());
    }

    /** Returns the id, which is unique within the service. */
    public int id() {
        return id;
    }

    /** Returns the pattern, with {@link LineTokenizer#WILDCARD} for the words that vary. */
    public String pattern() {
        return String.join(" ", words);
    }

    String[] words() {
        return words;
    }

    /** Returns the id of the group into which this one was merged, or its own id. */
    public int displayId() {
        return displayId;
    }

    void setDisplayId(int groupId) {
        displayId = groupId;
    }

    /** Returns the position of the word by which a user has split the group, or a negative number. */
    public int splitPosition() {
        return splitPosition;
    }

    void setSplitPosition(int position) {
        splitPosition = position;
    }

    Map<String, Integer> subgroupIds() {
        return subgroupIds;
    }

    /** Absorbs the pick and counts of a subgroup that is being removed. */
    void absorb(MessageGroup subgroup) {
        if (subgroup.pick != null) {
            acknowledged = subgroup.acknowledged && (pick == null || acknowledged);
            // If both have a pick, merge the later one into the earlier one.
            pick = pick == null
                    ? subgroup.pick
                    : pick.last() > subgroup.pick.last() ? subgroup.pick.merge(pick) : pick.merge(subgroup.pick);
            pickHistory = pickHistory.plus(subgroup.pickHistory);
        }
        lastSeenAt = Math.max(lastSeenAt, subgroup.lastSeenAt);
    }

    void setUserEdited(boolean edited) {
        isUserEdited = edited;
    }

    /** Returns whether a user has merged, split or permanently muted the group, which protects it from eviction. */
    boolean isPinned() {
        return isUserEdited || mutedUntil == MUTED_FOREVER;
    }

    boolean isRemoved() {
        return removed;
    }

    /** Marks the group as removed and frees its data, because {@link GroupCache} may keep referring to it. */
    void markRemoved() {
        removed = true;
        words = new String[0];
        wordHashes = new int[0];
        subgroupIds.clear();
        clearPick();
    }

    /**
     * Hashes each word. A message is compared with hundreds of groups, and a contiguous array makes mismatches cheap.
     */
    static int[] hashWords(String[] words) {
        int[] hashes = new int[words.length];
        for (int i = 0; i < words.length; i++) {
            hashes[i] = words[i].hashCode();
        }
        return hashes;
    }

    /** Returns the number of positions at which a message has the same word, or 0 if more than half differ. */
    int countEqualWords(String[] messageWords, int[] messageHashes) {
        int mismatches = 0;
        for (int i = 0; i < wordHashes.length; i++) {
            boolean isEqual = wordHashes[i] == messageHashes[i] && words[i].equals(messageWords[i]);
            if (!isEqual && 2 * ++mismatches > wordHashes.length) {
                return 0;
            }
        }
        return wordHashes.length - mismatches;
    }

    /** Generalizes the pattern to cover a message, by replacing the differing words with wildcards. */
    void generalize(String[] messageWords) {
        String[] generalized = words.clone();
        for (int i = 0; i < words.length; i++) {
            generalized[i] = words[i].equals(messageWords[i]) ? words[i] : LineTokenizer.WILDCARD;
        }
        words = generalized;
        wordHashes = hashWords(generalized);
    }

    /** Records an occurrence at {@code now}, and returns the updated burst counter. */
    public BurstCounter recordOccurrence(long now) {
        burstCounter = burstCounter.increment(now);
        lastSeenAt = now;
        return burstCounter;
    }

    public long lastSeenAt() {
        return lastSeenAt;
    }

    public long firstSeenAt() {
        return firstSeenAt;
    }

    /** Returns whether the pattern first appeared after AION had learned the service's usual messages. */
    public boolean isNovel() {
        return isNovel;
    }

    /** Returns the group's pick, or {@code null} if it has not been picked. */
    public @Nullable Pick pick() {
        return pick;
    }

    /** Returns how often the group was picked over time. */
    public CountHistory pickHistory() {
        return pickHistory;
    }

    /** Records a picked occurrence, and clears the acknowledgement. An acknowledged pick is replaced, not merged. */
    public void pick(Pick occurrence) {
        pick = pick == null || acknowledged ? occurrence : pick.merge(occurrence);
        pickHistory.add(1, occurrence.last());
        acknowledged = false;
    }

    /** Adds a reason to the pick without counting another occurrence. */
    public void addReason(Pick occurrence) {
        pick = pick == null ? occurrence : pick.merge(occurrence);
        acknowledged = false;
    }

    /** Clears the pick and its history. */
    public void clearPick() {
        pick = null;
        pickHistory = new CountHistory();
    }

    /** Records that the notification for a rule of {@code avis-rules.yml} is no longer pending. */
    public void markNotified(String rule) {
        pick = pick == null ? null : pick.withoutPending(rule);
    }

    /** Returns whether a user has acknowledged the pick, and it has not recurred since. */
    public boolean isAcknowledged() {
        return acknowledged;
    }

    public void setAcknowledged(boolean value) {
        acknowledged = value;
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
    public void muteUntil(long time) {
        mutedUntil = time;
    }
}
