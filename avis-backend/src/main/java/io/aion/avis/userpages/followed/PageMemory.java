package io.aion.avis.userpages.followed;

import io.aion.log.Position;
import io.aion.services.ShowItem.FieldPath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the data that a browser receives first when it connects to a user-defined web page: the latest kanban of each
 * subscribed microservice, and the latest value of each shown field. A position is the serial number that
 * {@link RecentItems} gives each kanban. Not thread-safe.
 */
public final class PageMemory {

    private static final int MAX_BYTES = 4 << 20;

    private final Map<String, Newest> kanban = new HashMap<>();
    private final Map<String, FieldValue> values = new HashMap<>();
    private final ThingValues things;
    /** The position at which a kanban was last dropped. A browser at an earlier position may have missed it. */
    private long hole;

    public record Newest(long position, ShownKanban kanban) {}

    /**
     * The saved state.
     *
     * @param read the log position of the last entry that the state includes
     * @param hole the gap position, at which a kanban was last dropped
     * @param things the values of tiles and rows; null if an earlier release wrote the file
     */
    record Stored(
            @Nullable Position read,
            long hole,
            List<Newest> kanban,
            Map<String, FieldValue> values,
            @Nullable List<ThingValues.Stored> things) {}

    PageMemory(Stored stored) {
        hole = stored.hole();
        stored.kanban().forEach(one -> kanban.put(one.kanban().service(), one));
        values.putAll(stored.values());
        things = new ThingValues(Objects.requireNonNullElse(stored.things(), List.of()));
    }

    ThingValues things() {
        return things;
    }

    Stored stored(@Nullable Position read) {
        return new Stored(read, hole, List.copyOf(kanban.values()), Map.copyOf(values), things.stored());
    }

    void keepOnly(Set<String> services, Set<FieldPath> fields) {
        kanban.keySet().retainAll(services);
        values.keySet().retainAll(fields.stream().map(FieldPath::toString).collect(Collectors.toSet()));
    }

    /** Stores a microservice's latest kanban. Drops the largest kanban while the total size exceeds the limit. */
    void add(long position, ShownKanban shown) {
        kanban.put(shown.service(), new Newest(position, shown));
        while (kanban.values().stream().mapToLong(PageMemory::size).sum() > MAX_BYTES) {
            Newest largest = kanban.values().stream()
                    .max(Comparator.comparingInt(PageMemory::size))
                    .orElseThrow();
            drop(largest.kanban().service(), position);
        }
    }

    void add(FieldPath field, FieldValue.Found found, long at, long now) {
        FieldValue before = values.get(field.toString());
        if (before == null || before.isReplacedBy(at, now)) {
            values.put(field.toString(), FieldValue.of(found, at, before));
        }
    }

    /** Drops a microservice's latest kanban, and records a gap at this position. */
    void drop(String service, long position) {
        kanban.remove(service);
        hole = position;
    }

    /**
     * Drops the latest kanban of all microservices, after log entries were skipped. Field values stay, because pages
     * show each value with its age.
     */
    void dropAll(long position) {
        kanban.clear();
        hole = position;
    }

    /** Erases the matching kanban and values. A value is tested as if it were a whole kanban. */
    void erase(Predicate<ShownKanban> erased, Set<FieldPath> fields) {
        things.erase(erased);
        kanban.values().removeIf(one -> erased.test(one.kanban()));
        for (FieldPath field : fields) {
            values.computeIfPresent(
                    field.toString(),
                    (_, value) ->
                            erased.test(new ShownKanban(field.service(), value.json(), value.at())) ? null : value);
        }
    }

    Optional<Newest> newest(String service) {
        return Optional.ofNullable(kanban.get(service));
    }

    /** Returns whether a browser at this position may have missed a kanban that is no longer available. */
    boolean missed(String service, long position) {
        return position < hole && !kanban.containsKey(service);
    }

    Optional<FieldValue> value(FieldPath field) {
        return Optional.ofNullable(values.get(field.toString()));
    }

    private static int size(Newest one) {
        return one.kanban().json().length();
    }
}
