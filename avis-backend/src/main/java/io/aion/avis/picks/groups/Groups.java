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
 * subgroup for each word at the position {@link Group#split()}, which is -1 for all other groups.
 */
public final class Groups {

    /** The fraction of words that must be equal. */
    private static final double MIN_SIMILARITY = 0.6;
    /** The maximum number of first words per word count. Further ones share a wildcard branch. */
    private static final int MAX_FIRST_WORDS = 50;
    /** The maximum number of subgroups of a split group. Further values stay in the original group. */
    private static final int MAX_SUBGROUPS = 20;

    /** Orders groups without a pick before those with one, and then the least recently seen first. */
    public static final Comparator<Group> EVICTION_ORDER =
            Comparator.comparing((Group group) -> group.pick() != null).thenComparingLong(Group::last);

    private final GroupCache cache;
    private final int seed;
    private final Map<Integer, Group> byId = new LinkedHashMap<>();
    /** The groups by word count, and then by first word. */
    private final Map<Integer, Map<String, List<Group>>> tree = new HashMap<>();
    private int next = 1;
    private boolean overflowed;

    /**
     * The stored form of a service's groups.
     *
     * @param next the id for the next group
     * @param overflowed whether any group has been evicted
     */
    public record Stored(List<Group.Stored> groups, int next, boolean overflowed) {}

    /** Creates an empty set of groups. {@code seed} separates the services in the shared cache. */
    public Groups(GroupCache cache, int seed) {
        this.cache = cache;
        this.seed = seed;
    }

    /** Restores the groups from {@link #stored()}. */
    public Groups(GroupCache cache, int seed, Stored stored) {
        this(cache, seed);
        this.next = stored.next();
        this.overflowed = stored.overflowed();
        stored.groups().forEach(one -> byId.put(one.id(), new Group(one)));
        // Subgroups are reached through their parent, and so stay out of the tree.
        List<Integer> parts = byId.values().stream()
                .flatMap(group -> group.parts().values().stream())
                .toList();
        byId.values().stream()
                .filter(group -> !parts.contains(group.id()) && group.words().length > 0)
                .forEach(group -> leaf(group.words()).add(group));
    }

    /** Returns the state to store. */
    public Stored stored() {
        return new Stored(byId.values().stream().map(Group::stored).toList(), next, overflowed);
    }

    /** Returns all groups. */
    public Collection<Group> all() {
        return byId.values();
    }

    /** Returns the group with this id. */
    public Optional<Group> get(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns or creates the group for an event that has no log line, such as silence. */
    public Group forEvent(String name, long now) {
        return byId.values().stream()
                .filter(group -> group.parts().isEmpty() && group.pattern().equals(name))
                .findFirst()
                // The argument false means that the group is not reported as new.
                .orElseGet(() -> add(new String[] {name}, now, false));
    }

    /**
     * Returns a message's group, and creates one if none is similar.
     *
     * @param now the time, in epoch milliseconds
     * @param novel whether a new group should be reported as new
     * @param limit the maximum number of groups
     */
    public Group classify(LineTokenizer words, long now, boolean novel, int limit) {
        long hash = words.hash() ^ seed;
        Group known = cache.get(hash);
        if (known != null && !known.isRemoved() && known.split() < 0) {
            return known;
        }
        String[] text = words.maskedWords();
        Group group = mostSimilar(text);
        if (group == null) {
            evictIfFull(limit);
            // After an eviction, an unknown message may have been seen before, so it is not reported as new.
            group = add(text, now, novel && !overflowed);
            leaf(text).add(group);
        } else {
            group.generalize(text);
        }
        if (group.split() >= 0) {
            return subgroup(group, words, now);
        }
        cache.put(hash, group);
        return group;
    }

    private Group add(String[] words, long now, boolean novel) {
        Group group = new Group(next++, words, now, novel);
        byId.put(group.id(), group);
        return group;
    }

    private @Nullable Group mostSimilar(String[] text) {
        int[] hashes = Group.hashes(text);
        Group best = null;
        int bestCount = -1;
        for (Group group : leaf(text)) {
            int same = group.countEqualWords(text, hashes);
            if (same > bestCount) {
                best = group;
                bestCount = same;
            }
        }
        return best != null && bestCount >= MIN_SIMILARITY * text.length ? best : null;
    }

    /** Returns the mutable list of the groups with this word count and first word, and creates it if necessary. */
    private List<Group> leaf(String[] text) {
        Map<String, List<Group>> byFirst = tree.computeIfAbsent(text.length, length -> new HashMap<>());
        String first = text.length == 0 ? "" : text[0];
        boolean wildcard =
                first.contains(LineTokenizer.ANY) || (byFirst.size() >= MAX_FIRST_WORDS && !byFirst.containsKey(first));
        return byFirst.computeIfAbsent(wildcard ? LineTokenizer.ANY : first, word -> new ArrayList<>());
    }

    /** Returns or creates a split group's subgroup for the message's word at the split position. */
    private Group subgroup(Group group, LineTokenizer words, long now) {
        String value = words.original(group.split());
        Integer known = group.parts().get(value);
        if (known != null) {
            Group part = Objects.requireNonNull(byId.get(known));
            return part.split() < 0 ? part : subgroup(part, words, now);
        }
        if (group.parts().size() >= MAX_SUBGROUPS) {
            return group;
        }
        String[] pattern = group.words().clone();
        pattern[group.split()] = value;
        Group part = add(pattern, now, false);
        part.setUserEdited(true);
        group.parts().put(value, part.id());
        return part;
    }

    /** Returns the groups that may be evicted. */
    public Stream<Group> evictable() {
        return byId.values().stream().filter(group -> !group.isPinned());
    }

    /** Evicts a group. */
    public void evict(Group group) {
        remove(group);
        overflowed = true;
    }

    /** Evicts groups if the limit is reached. Frees a tenth at once, because sorting them is expensive. */
    private void evictIfFull(int limit) {
        if (byId.size() < limit) {
            return;
        }
        evictable()
                .sorted(EVICTION_ORDER)
                .limit(byId.size() - limit + 1L + limit / 10)
                .toList()
                .forEach(this::evict);
    }

    /** Clears the least recently seen pick if the number of picks has reached the limit. */
    public void evictPickIfFull(int limit) {
        List<Group> picked =
                byId.values().stream().filter(group -> group.pick() != null).toList();
        if (picked.size() >= limit) {
            picked.stream().min(Comparator.comparingLong(Group::last)).ifPresent(Group::clearPick);
        }
    }

    /** Deletes a group and its subgroups, even if a user has merged or split it. */
    public void delete(Group group) {
        unsplit(group);
        byId.values().forEach(whole -> whole.parts().values().remove(group.id()));
        remove(group);
        updatePins();
    }

    private void remove(Group group) {
        byId.remove(group.id());
        Map<String, List<Group>> byFirst = tree.getOrDefault(group.words().length, Map.of());
        // The group is in the branch of its first word, or in the wildcard branch.
        for (String first : List.of(group.words().length == 0 ? "" : group.words()[0], LineTokenizer.ANY)) {
            List<Group> leaf = byFirst.getOrDefault(first, List.of());
            // Remove the leaf too if this group was its last. The first check protects the immutable default list.
            if (!leaf.isEmpty() && leaf.remove(group) && leaf.isEmpty()) {
                byFirst.remove(first);
            }
        }
        group.markRemoved();
    }

    /** Returns the groups that are displayed under this id. */
    public List<Group> shownAs(int id) {
        return byId.values().stream().filter(group -> group.shownAs() == id).toList();
    }

    /** Merges groups for display, including any that were merged with them before. */
    public void merge(List<Group> groups) {
        int first = groups.getFirst().shownAs();
        groups.stream()
                .map(Group::shownAs)
                .distinct()
                .flatMap(id -> shownAs(id).stream())
                .forEach(group -> group.showAs(first));
        updatePins();
    }

    /** Undoes the merge of the groups that are displayed under this id. */
    public void unmerge(int id) {
        shownAs(id).forEach(group -> group.showAs(group.id()));
        updatePins();
    }

    /** Splits a group, so that future messages get a subgroup for each distinct word at this position. */
    public void split(Group group, int position) {
        unsplit(group);
        group.splitBy(position);
        updatePins();
    }

    /** Undoes a split. The group absorbs the picks and counts of its subgroups. */
    public void unsplit(Group group) {
        for (int id : group.parts().values()) {
            Group part = Objects.requireNonNull(byId.get(id));
            unsplit(part);
            shownAs(id).forEach(one -> one.showAs(group.shownAs()));
            group.absorb(part);
            remove(part);
        }
        group.parts().clear();
        group.splitBy(-1);
        updatePins();
    }

    /** Returns the split group that has this subgroup, or the group itself if it is split. */
    public Optional<Group> splitParent(Group part) {
        return byId.values().stream()
                .filter(group ->
                        group.split() >= 0 && (group == part || group.parts().containsValue(part.id())))
                .findFirst();
    }

    /** Recomputes which groups are merged or split, and thus protected from eviction. */
    private void updatePins() {
        Set<Integer> touched = new HashSet<>();
        for (Group group : byId.values()) {
            if (group.split() >= 0) {
                touched.add(group.id());
                touched.addAll(group.parts().values());
            }
            if (group.shownAs() != group.id()) {
                touched.addAll(List.of(group.id(), group.shownAs()));
            }
        }
        byId.values().forEach(group -> group.setUserEdited(touched.contains(group.id())));
    }

    /** Returns the number of groups that are protected from eviction. */
    public long pinnedCount() {
        return byId.values().stream().filter(Group::isPinned).count();
    }
}
