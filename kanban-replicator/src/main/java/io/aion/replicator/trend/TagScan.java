package io.aion.replicator.trend;

import io.aion.replicator.store.LogScan;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.TagValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the newest value of each tag (a measured field) of one machine. A full reading contains all tags. A partial
 * reading contains only the changed ones, which confirms that the others still have their values.
 */
final class TagScan implements LogScan {

    /** The maximum number of tags to collect, which equals the maximum size of a tag list. */
    private static final int MAX_TAGS = 5_000;

    private static final int MAX_TEXT = 200;

    /** The tags of one machine, sorted by name. */
    record MachineTags(String machine, long now, List<TagValue> tags) {}

    /**
     * The newest value of a tag.
     *
     * @param value the value, truncated after 200 characters
     * @param at when a reading last contained or confirmed the value, in epoch milliseconds
     * @param quality {@code good}, {@code uncertain}, {@code bad} or {@code offline}
     */
    record TagValue(String field, @Nullable Object value, long at, String quality) {}

    private final MachineReadings readings;
    private final BooleanSupplier hasTimeLeft;
    private final Map<String, TagValue> tags = new TreeMap<>();
    private long newestFull;
    private long newestPartial;

    TagScan(MachineReadings readings, BooleanSupplier hasTimeLeft) {
        this.readings = readings;
        this.hasTimeLeft = hasTimeLeft;
    }

    @Override
    public List<String> sections() {
        return readings.sections();
    }

    @Override
    public List<String> texts() {
        return List.of(readings.searchText);
    }

    @Override
    public boolean wants(String service) {
        return service.equals(readings.service);
    }

    /**
     * Continues back to the newest full reading. If there are no partial readings, the scan goes one minute further
     * back, because a source that is not a machine may spread its fields over several kanban.
     */
    @Override
    public boolean continuesAt(long time) {
        return hasTimeLeft.getAsBoolean() && time >= newestFull - (newestPartial > 0 ? 0 : LogSection.MARGIN);
    }

    @Override
    public void add(StoredKanban kanban) {
        if (!readings.accepts(kanban)) {
            return;
        }
        long at = MachineReadings.time(kanban);
        if (Boolean.TRUE.equals(TagValues.valueAt(kanban.metadata(), "machine.partial"))) {
            newestPartial = Math.max(newestPartial, at);
        } else {
            newestFull = Math.max(newestFull, at);
        }
        Map<String, @Nullable Object> metadata = kanban.metadata();
        boolean offline = TagValues.valueAt(metadata, "machine.offline") != null;
        BiConsumer<Object, @Nullable Object> addTag = (field, value) -> {
            boolean faulty = TagValues.valueAt(metadata, "machine.faults." + field) != null;
            add(field.toString(), value, at, offline ? "offline" : faulty ? "uncertain" : "good");
        };
        metadata.forEach(addTag);
        // "machine.minor" holds the values that changed by less than their deadband.
        if (TagValues.valueAt(metadata, "machine.minor") instanceof Map<?, ?> withinDeadband) {
            withinDeadband.forEach(addTag);
        }
    }

    /**
     * Stores a value unless a newer one is known. A nested object becomes one tag per member, such as
     * {@code motor.speed}.
     */
    private void add(String field, @Nullable Object value, long at, String quality) {
        TagValue known = tags.get(field);
        if (!TagValues.isTag(field) || (known == null ? tags.size() >= MAX_TAGS : known.at() >= at)) {
            return;
        }
        switch (value) {
            case Map<?, ?> members -> members.forEach((name, inner) -> add(field + "." + name, inner, at, quality));
            case null -> tags.put(field, new TagValue(field, null, at, quality.equals("offline") ? quality : "bad"));
            default -> {
                String text = value.toString();
                Object shown = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : value;
                tags.put(field, new TagValue(field, shown, at, quality));
            }
        }
    }

    /**
     * Returns the collected tags. The newest partial reading confirms each tag that is at least as new as the last full
     * reading, and so advances its timestamp.
     */
    MachineTags result(long now) {
        tags.replaceAll((field, tag) -> tag.at() < newestFull
                ? tag
                : new TagValue(field, tag.value(), Math.max(tag.at(), newestPartial), tag.quality()));
        return new MachineTags(readings.machine(), now, List.copyOf(tags.values()));
    }
}
