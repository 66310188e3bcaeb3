package io.aion.avis.userpages.followed;

import io.aion.log.LogPosition;
import io.aion.rules.SourceOutage;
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
public final class LatestPageData {

    private static final int MAX_KANBAN_BYTES = 4 << 20;

    private final Map<String, LatestKanban> latestByService = new HashMap<>();
    private final Map<String, FieldValue> valuesByField = new HashMap<>();
    private final ThingValues things;
    /** The starts of the outages that have not ended. */
    final Map<String, SourceOutage> outages = new HashMap<>();
    /** The position at which a kanban was last dropped. A browser at an earlier position may have missed it. */
    private long gapPosition;

    public record LatestKanban(long position, ShownKanban kanban) {}

    /**
     * The saved state.
     *
     * @param read the log position of the last entry that the state includes
     * @param hole the gap position: the position at which a kanban was last dropped
     * @param kanban the latest kanban of each microservice
     * @param values the latest value of each field, by field path
     * @param things the values of a dashboard's tiles and rows; null if an earlier release wrote the file
     * @param outages the open outages; null if an earlier release wrote the file
     */
    record Stored(
            @Nullable LogPosition read,
            long hole,
            List<LatestKanban> kanban,
            Map<String, FieldValue> values,
            @Nullable List<ThingValues.Stored> things,
            @Nullable Map<String, SourceOutage> outages) {}

    LatestPageData(Stored stored) {
        gapPosition = stored.hole();
        stored.kanban().forEach(latest -> latestByService.put(latest.kanban().service(), latest));
        valuesByField.putAll(stored.values());
        things = new ThingValues(Objects.requireNonNullElse(stored.things(), List.of()));
        outages.putAll(Objects.requireNonNullElse(stored.outages(), Map.of()));
    }

    ThingValues things() {
        return things;
    }

    Stored toStored(@Nullable LogPosition logPosition) {
        return new Stored(
                logPosition,
                gapPosition,
                List.copyOf(latestByService.values()),
                Map.copyOf(valuesByField),
                things.toStored(),
                Map.copyOf(outages));
    }

    void keepOnly(Set<String> services, Set<FieldPath> fields) {
        latestByService.keySet().retainAll(services);
        valuesByField
                .keySet()
                .retainAll(fields.stream().map(FieldPath::toString).collect(Collectors.toSet()));
    }

    /** Stores a microservice's latest kanban. Drops the largest kanban while the total size exceeds the limit. */
    void add(long position, ShownKanban kanban) {
        latestByService.put(kanban.service(), new LatestKanban(position, kanban));
        while (latestByService.values().stream()
                        .mapToLong(LatestPageData::jsonLength)
                        .sum()
                > MAX_KANBAN_BYTES) {
            LatestKanban largest = latestByService.values().stream()
                    .max(Comparator.comparingInt(LatestPageData::jsonLength))
                    .orElseThrow();
            drop(largest.kanban().service(), position);
        }
    }

    void add(FieldPath field, FieldValue.FoundValue found, long eventTime, long now) {
        FieldValue previous = valuesByField.get(field.toString());
        if (previous == null || previous.isReplacedBy(eventTime, now)) {
            valuesByField.put(field.toString(), FieldValue.of(found, eventTime, previous));
        }
    }

    void add(SourceOutage entry) {
        outages.compute(entry.connector() + " " + entry.machine(), (_, _) -> entry.isOpen() ? entry : null);
    }

    /** Drops a microservice's latest kanban, and records a gap at this position. */
    void drop(String service, long position) {
        latestByService.remove(service);
        gapPosition = position;
    }

    /**
     * Drops the latest kanban of all microservices, after log entries were skipped. Field values stay, because pages
     * show each value with its age. The outages go, because others may have begun unseen.
     */
    void dropAll(long position) {
        latestByService.clear();
        outages.clear();
        gapPosition = position;
    }

    /** Erases the matching kanban and values. A value is tested as if it were a whole kanban. */
    void erase(Predicate<ShownKanban> shouldErase, Set<FieldPath> fields) {
        things.erase(shouldErase);
        latestByService.values().removeIf(latest -> shouldErase.test(latest.kanban()));
        for (FieldPath field : fields) {
            valuesByField.computeIfPresent(
                    field.toString(),
                    (_, value) -> shouldErase.test(new ShownKanban(field.service(), value.json(), value.at()))
                            ? null
                            : value);
        }
    }

    Optional<LatestKanban> latestKanban(String service) {
        return Optional.ofNullable(latestByService.get(service));
    }

    /** Returns whether a browser at this position may have missed a kanban that is no longer available. */
    boolean mayHaveMissed(String service, long position) {
        return position < gapPosition && !latestByService.containsKey(service);
    }

    Optional<FieldValue> value(FieldPath field) {
        return Optional.ofNullable(valuesByField.get(field.toString()));
    }

    private static int jsonLength(LatestKanban latest) {
        return latest.kanban().json().length();
    }
}
