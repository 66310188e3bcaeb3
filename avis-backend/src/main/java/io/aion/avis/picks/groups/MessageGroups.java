package io.aion.avis.picks.groups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Clusters one service's log messages with the Drain algorithm: by word count, then by first word, and then by
 * similarity. See P. He, J. Zhu, Z. Zheng, M. R. Lyu: "Drain: An Online Log Parsing Approach with Fixed Depth Tree",
 * ICWS 2017. The tree has depth 4.
 *
 * <p>A group has a <em>pick</em> if it appears in the list of important log lines. A group is <em>pinned</em> if a user
 * has merged, split or permanently muted it. Pinned groups are never evicted.
 *
 * <p>Users can correct the result. Merged groups stay separate, but are displayed under one id. A split group has a
 * subgroup for each word at the position {@link MessageGroup#splitPosition()}, which is -1 for all other groups.
 */
public final class MessageGroups {

    /** The minimum fraction of a message's words that must equal a group's words for the message to join the group. */
    private static final double MIN_SIMILARITY = 0.6;
    /** The maximum number of first words per word count. Further ones share a wildcard branch. */
    private static final int MAX_FIRST_WORDS = 50;
    /** The maximum number of subgroups of a split group. Further values stay in the original group. */
    private static final int MAX_SUBGROUPS = 20;

    /** Orders groups without a pick before those with one, and then the least recently seen first. */
    public static final Comparator<MessageGroup> EVICTION_ORDER = Comparator.comparing(
                    (MessageGroup group) -> group.pick() != null)
            .thenComparingLong(MessageGroup::lastSeenAt);

    private final GroupCache cache;
    private final int cacheSeed;
    private final Map<Integer, MessageGroup> byId = new LinkedHashMap<>();
    /** The groups by word count, and then by first word. */
    private final Map<Integer, Map<String, List<MessageGroup>>> tree = new HashMap<>();

    private int nextId = 1;
    private boolean hasEvicted;

    /**
     * The stored form of a service's groups.
     *
     * @param next the id for the next group
     * @param overflowed whether any group has been evicted
     */
    public record StoredGroups(List<MessageGroup.StoredGroup> groups, int next, boolean overflowed) {}

    /** Creates an empty set of groups. {@code cacheSeed} separates the services in the shared cache. */
    public MessageGroups(GroupCache cache, int cacheSeed) {
        this.cache = cache;
        this.cacheSeed = cacheSeed;
    }

    /** Restores the groups from {@link #toStored()}. */
    public MessageGroups(GroupCache cache, int cacheSeed, StoredGroups stored) {
        this(cache, cacheSeed);
        this.nextId = stored.next();
        this.hasEvicted = stored.overflowed();
        stored.groups().forEach(group -> byId.put(group.id(), new MessageGroup(group)));
        // Subgroups are reached through their parent, and so stay out of the tree.
        List<Integer> subgroupIds = byId.values().stream()
                .flatMap(group -> group.subgroupIds().values().stream())
                .toList();
        byId.values().stream()
                .filter(group -> !subgroupIds.contains(group.id()) && group.words().length > 0)
                .forEach(group -> leafFor(group.words()).add(group));
    }

    /** Returns the state to store. */
    public StoredGroups toStored() {
        return new StoredGroups(
                byId.values().stream().map(MessageGroup::toStored).toList(), nextId, hasEvicted);
    }

    /** Returns all groups. */
    public Collection<MessageGroup> all() {
        return byId.values();
    }

    /** Returns the group with this id. */
    public Optional<MessageGroup> get(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns or creates the group for an event that has no log line, such as silence. */
    public MessageGroup forEvent(String name, long now) {
        return byId.values().stream()
                .filter(group ->
                        group.subgroupIds().isEmpty() && group.pattern().equals(name))
                .findFirst()
                // The last argument, isNovel, is false so that the group is not reported as new.
                .orElseGet(() -> createGroup(new String[] {name}, now, false));
    }

    /**
     * Returns a message's group, and creates one if none is similar.
     *
     * @param now the time, in epoch milliseconds
     * @param isNovel whether a new group should be reported as new
     * @param maxGroups the maximum number of groups
     */
    public MessageGroup classify(LineTokenizer tokenizer, long now, boolean isNovel, int maxGroups) {
        long hash = tokenizer.hash() ^ cacheSeed;
        MessageGroup cached = cache.get(hash);
        if (cached != null && !cached.isRemoved() && cached.splitPosition() < 0) {
            return cached;
        }
        String[] maskedWords = tokenizer.maskedWords();
        MessageGroup group = findMostSimilar(maskedWords);
        if (group == null) {
            evictIfFull(maxGroups);
            // After an eviction, an unknown message may have been seen before, so it is not reported as new.
            group = createGroup(maskedWords, now, isNovel && !hasEvicted);
            leafFor(maskedWords).add(group);
        } else {
            group.generalize(maskedWords);
        }
        if (group.splitPosition() >= 0) {
            return subgroupFor(group, tokenizer, now);
        }
        cache.put(hash, group);
        return group;
    }

    private MessageGroup createGroup(String[] words, long now, boolean isNovel) {
        MessageGroup group = new MessageGroup(nextId++, words, now, isNovel);
        byId.put(group.id(), group);
        return group;
    }

    private @Nullable MessageGroup findMostSimilar(String[] maskedWords) {
        int[] hashes = MessageGroup.hashWords(maskedWords);
        MessageGroup best = null;
        int bestCount = -1;
        for (MessageGroup group : leafFor(maskedWords)) {
            int equalWords = group.countEqualWords(maskedWords, hashes);
            if (equalWords > bestCount) {
                best = group;
                bestCount = equalWords;
            }
        }
        return best != null && bestCount >= MIN_SIMILARITY * maskedWords.length ? best : null;
    }

    /** Returns the mutable list of the groups with this word count and first word, and creates it if necessary. */
    private List<MessageGroup> leafFor(String[] maskedWords) {
        Map<String, List<MessageGroup>> byFirstWord =
                tree.computeIfAbsent(maskedWords.length, length -> new HashMap<>());
        String firstWord = maskedWords.length == 0 ? "" : maskedWords[0];
        boolean useWildcard = firstWord.contains(LineTokenizer.WILDCARD)
                || (byFirstWord.size() >= MAX_FIRST_WORDS && !byFirstWord.containsKey(firstWord));
        return byFirstWord.computeIfAbsent(useWildcard ? LineTokenizer.WILDCARD : firstWord, word -> new ArrayList<>());
    }

    /** Returns or creates a split group's subgroup for the message's word at the split position. */
    private MessageGroup subgroupFor(MessageGroup group, LineTokenizer tokenizer, long now) {
        String value = tokenizer.unmaskedWord(group.splitPosition());
        Integer subgroupId = group.subgroupIds().get(value);
        if (subgroupId != null) {
            MessageGroup subgroup = Objects.requireNonNull(byId.get(subgroupId));
            return subgroup.splitPosition() < 0 ? subgroup : subgroupFor(subgroup, tokenizer, now);
        }
        if (group.subgroupIds().size() >= MAX_SUBGROUPS) {
            return group;
        }
        String[] pattern = group.words().clone();
        pattern[group.splitPosition()] = value;
        MessageGroup subgroup = createGroup(pattern, now, false);
        subgroup.setUserEdited(true);
        group.subgroupIds().put(value, subgroup.id());
        return subgroup;
    }

    /** Returns the groups that may be evicted. */
    public Stream<MessageGroup> evictable() {
        return byId.values().stream().filter(group -> !group.isPinned());
    }

    /** Evicts a group. */
    public void evict(MessageGroup group) {
        remove(group);
        hasEvicted = true;
    }

    /** Evicts groups if the limit is reached. Frees a tenth at once, because sorting them is expensive. */
    private void evictIfFull(int maxGroups) {
        if (byId.size() < maxGroups) {
            return;
        }
        evictable()
                .sorted(EVICTION_ORDER)
                .limit(byId.size() - maxGroups + 1L + maxGroups / 10)
                .toList()
                .forEach(this::evict);
    }

    /** Clears the least recently seen pick if the number of picks has reached the limit. */
    public void evictPickIfFull(int maxPicks) {
        List<MessageGroup> picked =
                byId.values().stream().filter(group -> group.pick() != null).toList();
        if (picked.size() >= maxPicks) {
            picked.stream()
                    .min(Comparator.comparingLong(MessageGroup::lastSeenAt))
                    .ifPresent(MessageGroup::clearPick);
        }
    }

    /** Deletes a group and its subgroups, even if a user has merged or split it. */
    public void delete(MessageGroup group) {
        unsplit(group);
        byId.values().forEach(parent -> parent.subgroupIds().values().remove(group.id()));
        remove(group);
        updatePins();
    }

    private void remove(MessageGroup group) {
        byId.remove(group.id());
        Map<String, List<MessageGroup>> byFirstWord = tree.getOrDefault(group.words().length, Map.of());
        // The group is in the branch of its first word, or in the wildcard branch.
        for (String firstWord : List.of(group.words().length == 0 ? "" : group.words()[0], LineTokenizer.WILDCARD)) {
            List<MessageGroup> leaf = byFirstWord.getOrDefault(firstWord, List.of());
            // Remove the leaf too if this group was its last. The first check protects the immutable default list.
            if (!leaf.isEmpty() && leaf.remove(group) && leaf.isEmpty()) {
                byFirstWord.remove(firstWord);
            }
        }
        group.markRemoved();
    }

    /** Returns the groups that are displayed under this id. */
    public List<MessageGroup> displayedUnder(int id) {
        return byId.values().stream().filter(group -> group.displayId() == id).toList();
    }

    /** Merges groups for display, including any that were merged with them before. */
    public void merge(List<MessageGroup> groups) {
        int displayId = groups.getFirst().displayId();
        groups.stream()
                .map(MessageGroup::displayId)
                .distinct()
                .flatMap(id -> displayedUnder(id).stream())
                .forEach(group -> group.setDisplayId(displayId));
        updatePins();
    }

    /** Undoes the merge of the groups that are displayed under this id. */
    public void unmerge(int id) {
        displayedUnder(id).forEach(group -> group.setDisplayId(group.id()));
        updatePins();
    }

    /** Splits a group, so that future messages get a subgroup for each distinct word at this position. */
    public void split(MessageGroup group, int position) {
        unsplit(group);
        group.setSplitPosition(position);
        updatePins();
    }

    /** Undoes a split. The group absorbs the picks and counts of its subgroups. */
    public void unsplit(MessageGroup group) {
        for (int id : group.subgroupIds().values()) {
            MessageGroup subgroup = Objects.requireNonNull(byId.get(id));
            unsplit(subgroup);
            displayedUnder(id).forEach(merged -> merged.setDisplayId(group.displayId()));
            group.absorb(subgroup);
            remove(subgroup);
        }
        group.subgroupIds().clear();
        group.setSplitPosition(-1);
        updatePins();
    }

    /**
     * Returns the split group that has this subgroup. If there is none, returns the given group if it is split itself.
     */
    public Optional<MessageGroup> splitParent(MessageGroup subgroup) {
        return byId.values().stream()
                .filter(group -> group.splitPosition() >= 0
                        && (group == subgroup || group.subgroupIds().containsValue(subgroup.id())))
                .findFirst();
    }

    /** Recomputes which groups are merged or split, and thus protected from eviction. */
    private void updatePins() {
        Set<Integer> editedIds = new HashSet<>();
        for (MessageGroup group : byId.values()) {
            if (group.splitPosition() >= 0) {
                editedIds.add(group.id());
                editedIds.addAll(group.subgroupIds().values());
            }
            if (group.displayId() != group.id()) {
                editedIds.addAll(List.of(group.id(), group.displayId()));
            }
        }
        byId.values().forEach(group -> group.setUserEdited(editedIds.contains(group.id())));
    }

    /** Returns the number of groups that are protected from eviction. */
    public long pinnedCount() {
        return byId.values().stream().filter(MessageGroup::isPinned).count();
    }
}
