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

    private static final int MAX_VALUE_LENGTH = 200;

    /**
     * The tags of one machine, sorted by name.
     *
     * @param now the server's current time in epoch milliseconds
     */
    record MachineTags(String machine, long now, List<TagValue> tags) {}

    /**
     * The newest value of a tag.
     *
     * @param value the value, truncated after 200 characters
     * @param at the time of the last reading that contained or confirmed the value, in epoch milliseconds
     * @param quality {@code good}, {@code uncertain}, {@code bad} or {@code offline}
     */
    record TagValue(String field, @Nullable Object value, long at, String quality) {}

    private final MachineReadings readings;
    private final BooleanSupplier hasTimeLeft;
    private final Map<String, TagValue> tags = new TreeMap<>();
    private long newestFullMillis;
    private long newestPartialMillis;

    TagScan(MachineReadings readings, BooleanSupplier hasTimeLeft) {
        this.readings = readings;
        this.hasTimeLeft = hasTimeLeft;
    }

    @Override
    public Scope scope() {
        return new Scope(readings.sectionKeys(), readings.searchTexts(), readings.services);
    }

    /**
     * Continues back to the newest full reading. If there are no partial readings, the scan goes one minute further
     * back, because a source that is not a machine may spread its fields over several kanban.
     */
    @Override
    public boolean shouldContinue(long timeMillis) {
        return hasTimeLeft.getAsBoolean()
                && timeMillis >= newestFullMillis - (newestPartialMillis > 0 ? 0 : LogSection.LATE_THRESHOLD_MILLIS);
    }

    @Override
    public void add(StoredKanban kanban) {
        if (!readings.accept(kanban)) {
            return;
        }
        long readingTime = MachineReadings.eventTimeMillis(kanban);
        if (Boolean.TRUE.equals(TagValues.valueAt(kanban.metadata(), "machine.partial"))) {
            newestPartialMillis = Math.max(newestPartialMillis, readingTime);
        } else {
            newestFullMillis = Math.max(newestFullMillis, readingTime);
        }
        Map<String, @Nullable Object> metadata = kanban.metadata();
        boolean isOffline = TagValues.valueAt(metadata, "machine.offline") != null;
        BiConsumer<Object, @Nullable Object> addTag = (field, value) -> {
            boolean isFaulty = TagValues.valueAt(metadata, "machine.faults." + field) != null;
            putTag(field.toString(), value, readingTime, isOffline ? "offline" : isFaulty ? "uncertain" : "good");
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
    private void putTag(String field, @Nullable Object value, long readingTime, String quality) {
        TagValue existing = tags.get(field);
        if (!TagValues.isTag(field) || (existing == null ? tags.size() >= MAX_TAGS : existing.at() >= readingTime)) {
            return;
        }
        switch (value) {
            case Map<?, ?> members ->
                members.forEach((name, memberValue) -> putTag(field + "." + name, memberValue, readingTime, quality));
            case null ->
                tags.put(field, new TagValue(field, null, readingTime, quality.equals("offline") ? quality : "bad"));
            default -> {
                String text = value.toString();
                Object displayValue =
                        text.length() > MAX_VALUE_LENGTH ? text.substring(0, MAX_VALUE_LENGTH) + "…" : value;
                tags.put(field, new TagValue(field, displayValue, readingTime, quality));
            }
        }
    }

    /**
     * Returns the collected tags. The newest partial reading confirms each tag that is at least as new as the last full
     * reading, and so advances its timestamp.
     */
    MachineTags result(long now) {
        tags.replaceAll((field, tag) -> tag.at() < newestFullMillis
                ? tag
                : new TagValue(field, tag.value(), Math.max(tag.at(), newestPartialMillis), tag.quality()));
        return new MachineTags(readings.machine(), now, List.copyOf(tags.values()));
    }
}
