package io.aion.rules;

import io.aion.catalog.NullSetting;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements the settings {@code by} and {@code keep} of {@code compute}: it remembers the last value of each kept
 * field, and adds it to later kanban that lack it. Each series (one value of {@code by}) has a state entry. A
 * {@code group} is the {@code by} field with that value. {@code keep} maps each field to its initial value.
 *
 * <p>An entry stores only the fields that differ from their initial values. A kanban that changes nothing therefore
 * writes only the expiry, and a series whose fields are all reset uses no space.
 *
 * <p>A <em>reading</em> is a kanban with a machine's values, which are called tags. A full reading has all tags, and a
 * partial one has only those that changed. This class never modifies the state. It returns the changes as a {@link
 * Step}.
 */
final class FieldKeeper {

    private static final String FIELDS = "fields";
    /** The key of a map in the entry, which records for each field the sender and machine that last supplied it. */
    private static final String READ_FROM = "read";

    /** The entry key for the time at which a field last changed. */
    private static final String CHANGED = "changed";

    /**
     * Marks the name of a backup entry. A backup holds the fields that were removed from {@code keep}, in case that
     * change is undone within some days. The name of an active entry has three lines: {@code by}, an empty line and the
     * value. In the name of its backup, this marker fills the empty line.
     */
    private static final String ASIDE = "\naside\n";

    private static final long ASIDE_MILLIS =
            Duration.ofDays(RuleState.KEPT_DAYS).toMillis();

    final Series series;
    final OriginWatch origins;
    private final Sources sources;
    private final Expiry expiry;
    private final Map<String, @Nullable Object> initial = new LinkedHashMap<>();

    FieldKeeper(RuleSettings settings) {
        series = Series.of(settings);
        sources = settings.context.sources();
        origins = new OriginWatch(settings);
        expiry = Expiry.of(settings);
        // Convert each initial value from its type in the settings to the type that a kanban uses.
        settings.object("keep")
                .forEach((field, value) -> initial.put(
                        field,
                        value instanceof BigDecimal decimal
                                ? Decimals.number(decimal)
                                : value instanceof NullSetting ? null : value));
        if (settings.has("keep") && initial.isEmpty()) {
            settings.fault("'keep' names no field", "as in: {order: null}", "keep");
        }
        if (initial.containsKey(series.by())) {
            settings.fault(
                    "each kanban needs '" + series.by() + "' for 'by', so it can't be kept",
                    "remove it from 'keep'",
                    "keep",
                    series.by());
        }
    }

    boolean isEmpty() {
        return initial.isEmpty();
    }

    /**
     * Moves the fields that the settings no longer keep to backup entries, and restores the fields that they keep
     * again.
     */
    Step start(RuleState state, long now) {
        Map<String, StateEntry> wanted = new HashMap<>();
        state.entries().keySet().stream()
                .map(FieldKeeper::activeName)
                .distinct()
                .filter(name -> name.startsWith(series.prefix()))
                .forEach(name -> {
                    Map<String, @Nullable Object> merged = merged(state, name);
                    Object expires = expiry.adjusted(merged, now);
                    Map<String, @Nullable Object> rest = retain(merged, (field, _) -> !initial.containsKey(field));
                    // An unchanged backup keeps its deletion time. Unlike the active entry, a backup is evictable: it
                    // may be deleted earlier if the state is full.
                    boolean same = Objects.equals(
                            rest.get(FIELDS), state.value(asideName(name)).get(FIELDS));
                    wanted.put(
                            name,
                            new StateEntry(
                                    withExpiry(retain(merged, (field, _) -> initial.containsKey(field)), expires),
                                    StateEntry.NEVER,
                                    false));
                    wanted.put(
                            asideName(name),
                            new StateEntry(
                                    withExpiry(rest, expires),
                                    same ? state.due(asideName(name)) : now + ASIDE_MILLIS,
                                    true));
                });
        wanted.values().removeIf(entry -> entry.value().isEmpty());
        Set<String> removed = new HashSet<>(state.entries().keySet());
        removed.removeAll(wanted.keySet());
        // Write only the entries that differ from the stored ones.
        wanted.entrySet().removeAll(state.entries().entrySet());
        return new Step(List.of(), wanted, removed);
    }

    /**
     * Erases a person's data. Matching entries are removed whole, because their fields belong together, like a badge
     * and a name.
     */
    Step erase(RuleState state, Erasure erasure) {
        return state.rewrite((name, entry) -> {
            Map<String, @Nullable Object> all = new LinkedHashMap<>(
                    Metadata.object(merged(state, activeName(name)).get(FIELDS)));
            all.putAll(Series.groupOf(name));
            return erasure.covers(Metadata.nested(all), Metadata.getLong(entry, CHANGED)) ? Map.of() : entry;
        });
    }

    Step forget(RuleState state, OperatorAction action) {
        return state.rewrite((name, entry) -> action.forgets(Series.groupOf(name)) ? Map.of() : entry);
    }

    List<KeptFields> list(RuleState state) {
        return state.entries().keySet().stream()
                .filter(name -> name.equals(activeName(name)))
                .sorted()
                .map(name -> new KeptFields(
                        Series.groupOf(name),
                        fields(state.value(name)),
                        Times.text(Metadata.getLong(state.value(name), CHANGED))))
                .toList();
    }

    /**
     * Returns the entry name of a series. 7 and "7" are the same series, because different senders may use different
     * types for the same value.
     */
    private String name(Map<String, Object> group) {
        return series.name(
                group.get(series.by()) instanceof Object value ? Map.of(series.by(), Metadata.text(value)) : group);
    }

    /** Returns all kept fields: the values stored in the entry, and the initial values of the others. */
    private Map<String, @Nullable Object> fields(Map<String, @Nullable Object> entry) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(initial);
        fields.putAll(Metadata.object(entry.get(FIELDS)));
        return fields;
    }

    private static String asideName(String name) {
        return name.replaceFirst("\n\n", ASIDE);
    }

    private static String activeName(String name) {
        return name.startsWith(ASIDE, name.indexOf('\n')) ? name.replaceFirst(ASIDE, "\n\n") : name;
    }

    /** Returns an active entry merged with the fields of its backup. */
    private static Map<String, @Nullable Object> merged(RuleState state, String name) {
        Map<String, @Nullable Object> entry = new HashMap<>(state.value(asideName(name)));
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Metadata.object(entry.get(FIELDS)));
        fields.putAll(Metadata.object(state.value(name).get(FIELDS)));
        entry.putAll(state.value(name));
        entry.put(FIELDS, fields);
        return entry;
    }

    /** Returns the entry with only the matching fields, or an empty map if none match. */
    private static Map<String, @Nullable Object> retain(
            Map<String, @Nullable Object> entry, BiPredicate<String, @Nullable Object> filter) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Metadata.object(entry.get(FIELDS)));
        fields.entrySet().removeIf(field -> !filter.test(field.getKey(), field.getValue()));
        return fields.isEmpty() ? Map.of() : Metadata.with(entry, FIELDS, fields);
    }

    private static Map<String, @Nullable Object> withExpiry(
            Map<String, @Nullable Object> entry, @Nullable Object expiry) {
        Map<String, @Nullable Object> copy = new HashMap<>(entry);
        copy.compute(Expiry.KEY, (_, _) -> entry.isEmpty() ? null : expiry);
        return copy;
    }

    /**
     * The state changes caused by one kanban. With {@code split}, each element sees the changes of the earlier ones.
     */
    final class Changes {

        private final RuleState state;
        /** The kept fields of each series that the kanban affects, by entry name. */
        private final Map<String, Map<String, @Nullable Object>> byName = new HashMap<>();
        private final Map<String, Map<String, @Nullable Object>> readFrom = new HashMap<>();

        Changes(RuleState state) {
            this.state = state;
        }

        /**
         * Works like {@link #join}, but also tracks which machine supplies each field. If a full reading of that
         * machine lacks the field, the field becomes null, so that no outdated value remains.
         */
        Map<String, @Nullable Object> read(
                Map<String, Object> group, Map<String, @Nullable Object> metadata, String sender) {
            if (initial.isEmpty() || !MachineId.isReading(metadata)) {
                return join(group, metadata);
            }
            Map<String, @Nullable Object> from = readFrom.computeIfAbsent(
                    name(group),
                    name -> new HashMap<>(Metadata.object(state.value(name).get(READ_FROM))));
            String reader = sender + " " + MachineId.source(metadata, "") + " " + MachineId.of(metadata, "");
            // Trust a reading to be full only if its sender reports at a known interval. That excludes user programs,
            // which may add a field to only some readings.
            boolean full = PartialReadings.isFull(metadata) && sources.maxGaps().containsKey(sender);
            // Include the changes that were too small for the connector to report as ordinary fields.
            Map<String, @Nullable Object> exact = PartialReadings.withMinor(metadata);
            Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
            for (String field : initial.keySet()) {
                if (Metadata.has(exact, field)) {
                    from.put(field, reader);
                    String tag = exact.containsKey(field) ? field : PartialReadings.tag(field);
                    copy.put(tag, exact.get(tag));
                } else if (full && from.remove(field, reader)) {
                    Metadata.put(copy, field, null);
                }
            }
            return join(group, copy);
        }

        /** Stores the kept fields that the metadata contains, and returns the metadata with the missing ones added. */
        Map<String, @Nullable Object> join(Map<String, Object> group, Map<String, @Nullable Object> metadata) {
            Map<String, @Nullable Object> kept = byName.computeIfAbsent(name(group), name -> fields(state.value(name)));
            Map<String, @Nullable Object> joined = initial.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
            for (String field : initial.keySet()) {
                if (Metadata.has(metadata, field)) {
                    kept.put(field, Metadata.get(metadata, field));
                } else {
                    Metadata.put(joined, field, kept.get(field));
                }
            }
            return joined;
        }

        /**
         * Reports the fields that the input set or changed to the {@link OriginWatch}, which warns if the values of two
         * machines get mixed. This applies only to a rule without {@code by}. A field that an expression has reset to
         * its initial value is not reported.
         */
        void recordOrigin(RuleInput input) {
            if (!initial.isEmpty() && byName.get(series.prefix()) instanceof Map<String, @Nullable Object> kept) {
                Map<String, @Nullable Object> before = fields(state.value(series.prefix()));
                List<String> changed = initial.keySet().stream()
                        .filter(field -> Metadata.has(input.metadata(), field)
                                || !(Objects.equals(kept.get(field), before.get(field))
                                        || Objects.equals(kept.get(field), initial.get(field))))
                        .toList();
                origins.record("", changed, input);
            }
        }

        // Returns the outputs together with the entries that changed. An entry is removed if all its fields have their
        // initial values.
        Step step(List<Output> outputs, long time, long now) {
            Map<String, StateEntry> written = new HashMap<>();
            Set<String> removed = new HashSet<>();
            byName.forEach((name, kept) -> {
                Map<String, @Nullable Object> before = state.value(name);
                Map<String, @Nullable Object> changed = kept.equals(fields(before))
                        ? before
                        : retain(
                                Map.of(FIELDS, kept, CHANGED, time),
                                (field, value) -> !Objects.equals(value, initial.get(field)));
                Map<String, @Nullable Object> entry = withExpiry(changed, expiry.renewed(now));
                // Keep the field suppliers only in an entry that has fields. They stay as stored unless a reading
                // updated them.
                entry.compute(
                        READ_FROM,
                        (_, _) -> changed.isEmpty()
                                ? null
                                : readFrom.containsKey(name) ? readFrom.get(name) : before.get(READ_FROM));
                if (entry.equals(before)) {
                    return;
                }
                if (entry.isEmpty()) {
                    removed.add(name);
                } else {
                    written.put(name, new StateEntry(entry, StateEntry.NEVER, false));
                }
            });
            return state.withEvictions(new Step(outputs, written, removed));
        }
    }
}
