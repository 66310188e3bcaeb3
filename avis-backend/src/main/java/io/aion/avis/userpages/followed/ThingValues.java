package io.aion.avis.userpages.followed;

import io.aion.services.ShowItem;
import io.aion.services.ShowItem.FieldPath;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Holds the latest values of each {@link Thing}: the item, such as a machine, that a tile or row of a dashboard
 * represents. Not thread-safe.
 */
public final class ThingValues {

    /** The maximum number of things per field. It is limited because a browser receives all things with each update. */
    public static final int MAX_THINGS = 500;

    /** At the limit, a new thing replaces a thing that has been silent this long, such as a finished order. */
    private static final Duration MIN_SILENCE_TO_EVICT = Duration.ofHours(1);

    /**
     * The entries of each field, by thing name in order of arrival. Only the earliest things get a chart (see
     * {@link #curveKeys}). The order keeps a new thing from taking the chart of an older thing.
     */
    private final Map<ThingField, Map<String, Entry>> byField = new HashMap<>();

    /** The newest value of one thing. */
    public record Entry(Thing thing, FieldValue value) {}

    record Stored(ThingField field, List<Entry> entries) {}

    ThingValues(List<Stored> stored) {
        stored.forEach(storedField -> storedField
                .entries()
                .forEach(entry -> entries(storedField.field()).put(entry.thing().name(), entry)));
    }

    List<Stored> toStored() {
        return byField.entrySet().stream()
                .map(entry ->
                        new Stored(entry.getKey(), List.copyOf(entry.getValue().values())))
                .toList();
    }

    void keepOnly(Set<ThingField> fields) {
        byField.keySet().retainAll(fields);
    }

    /**
     * Stores a value, unless it is outdated or the limit leaves no space for its thing. Returns whether a new thing was
     * added. Times are in epoch milliseconds.
     */
    boolean add(ThingField field, Thing thing, FieldValue.FoundValue found, long eventTime, long now) {
        Map<String, Entry> entries = entries(field);
        Entry existing = entries.get(thing.name());
        // A new thing needs a free slot. A known thing takes the value only if the value is not outdated.
        if (existing == null ? !ensureFreeSlot(entries, now) : !existing.value().isReplacedBy(eventTime, now)) {
            return false;
        }
        FieldValue previousValue = existing == null ? null : existing.value();
        entries.put(
                thing.name(),
                new Entry(thing, FieldValue.of(found, eventTime, previousValue).withSmoothedPause(previousValue)));
        return existing == null;
    }

    Optional<FieldValue> value(ThingField field, Thing thing) {
        return Optional.ofNullable(entries(field).get(thing.name())).map(Entry::value);
    }

    Map<String, Entry> snapshot(ThingField field) {
        return new HashMap<>(entries(field));
    }

    /**
     * Returns the keys of the charts to record. Each field gets an equal share of the maximum number of charts, and
     * uses it for its earliest things.
     */
    Set<FieldPath> curveKeys(Set<ThingField> fields) {
        return fields.stream()
                .flatMap(field -> entries(field).keySet().stream()
                        .limit(ShowItem.Repeat.MAX_CURVES / fields.size())
                        .map(field::curveKey))
                .collect(Collectors.toSet());
    }

    void forget(Collection<ThingField> fields, String thingName) {
        fields.forEach(field -> entries(field).remove(thingName));
    }

    /**
     * Erases the values that match a request to erase personal data. Each value is tested as a kanban that consists of
     * the value and its thing's name.
     */
    void erase(Predicate<ShownKanban> shouldErase) {
        byField.forEach((field, entries) -> entries.values().removeIf(entry -> {
            String json = "[" + entry.thing().json() + "," + entry.value().json() + "]";
            return shouldErase.test(
                    new ShownKanban(field.field().service(), json, entry.value().at()));
        }));
    }

    private Map<String, Entry> entries(ThingField field) {
        return byField.computeIfAbsent(field, _ -> new LinkedHashMap<>());
    }

    /** Evicts a long-silent thing if the limit is reached, and returns whether another thing fits. */
    private static boolean ensureFreeSlot(Map<String, Entry> entries, long now) {
        if (entries.size() >= MAX_THINGS) {
            Entry oldest = Collections.min(
                    entries.values(),
                    Comparator.comparingLong(entry -> entry.value().at()));
            if (now - oldest.value().at() > MIN_SILENCE_TO_EVICT.toMillis()) {
                entries.remove(oldest.thing().name());
            }
        }
        return entries.size() < MAX_THINGS;
    }
}
