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
 * What a browser needs that has just come or was away: the newest kanban of each followed microservice, and the newest value of each
 * shown field. Positions are those of {@link RecentItems}. Not thread-safe.
 */
public final class PageMemory {

    private static final int MAX_BYTES = 4 << 20;

    private final Map<String, Newest> kanban = new HashMap<>();
    private final Map<String, FieldValue> values = new HashMap<>();
    private final ThingValues things;
    private long hole;

    public record Newest(long position, ShownKanban kanban) {}

    /**
     * The content of the file.
     *
     * @param read the last entry of the log that it includes
     * @param things null in the file of an earlier release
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

    void add(long position, ShownKanban shown) {
        kanban.put(shown.service(), new Newest(position, shown));
        while (kanban.values().stream().mapToLong(PageMemory::size).sum() > MAX_BYTES) {
            Newest largest = kanban.values().stream()
                    .max(Comparator.comparingInt(PageMemory::size))
                    .orElseThrow();
            lose(largest.kanban().service(), position);
        }
    }

    void add(FieldPath field, FieldValue.Found found, long at, long now) {
        FieldValue before = values.get(field.toString());
        if (before == null || before.givesWayTo(at, now)) {
            values.put(field.toString(), FieldValue.of(found, at, before));
        }
    }

    /** The newest kanban of this microservice is not known from this position on. */
    void lose(String service, long position) {
        kanban.remove(service);
        hole = position;
    }

    /** Entries of the log were not read, so no kanban is known to be the newest. Values stay, because they say their age. */
    void loseAll(long position) {
        kanban.clear();
        hole = position;
    }

    /** A value counts as a kanban that has nothing else. */
    void erase(Predicate<ShownKanban> goes, Set<FieldPath> fields) {
        things.erase(goes);
        kanban.values().removeIf(one -> goes.test(one.kanban()));
        for (FieldPath field : fields) {
            values.computeIfPresent(
                    field.toString(),
                    (_, value) -> goes.test(new ShownKanban(field.service(), value.json(), value.at())) ? null : value);
        }
    }

    Optional<Newest> newest(String service) {
        return Optional.ofNullable(kanban.get(service));
    }

    /** Whether a browser at this position may lack a kanban of the microservice, which nobody can give it. */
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
