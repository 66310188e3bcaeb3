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
 * Remembers field values from one kanban to the next for a {@code compute} rule. The setting {@code keep} maps each
 * kept field to its initial value. This class stores the field's last value, and adds it to later kanban that lack the
 * field. It never modifies the state, but returns the changes as a {@link Step}.
 *
 * <p>The setting {@code by} names a field that groups the kanban into series, such as one per machine. Each series has
 * a state entry. A parameter named {@code group} maps the {@code by} field to its value for a series.
 *
 * <p>An entry stores only the fields that differ from their initial values, so a series whose fields are all reset uses
 * no space. A kanban that changes no field only renews the expiry.
 *
 * <p>A <em>reading</em> is a kanban with a machine's values, which are called tags. A full reading has all tags, and a
 * partial one has only those that changed.
 */
final class FieldKeeper {

    private static final String FIELDS_KEY = "fields";
    /** The entry key for a map that records, for each field, the sender and machine that last supplied the field. */
    private static final String SUPPLIERS_KEY = "read";

    /** The reason why a kept value is bad is kept beside it, under the field's name with this prefix. */
    private static final String FAULT_PREFIX = "machine.faults.";

    /** The entry key for the time at which a field last changed. */
    private static final String CHANGED_AT_KEY = "changed";

    /**
     * Marks the name of a backup entry. A backup holds the fields that were removed from {@code keep}, so that they can
     * be restored if that change is undone within the retention period.
     *
     * <p>The name of an active entry has three lines: the {@code by} field, an empty line and the field's value. In the
     * name of its backup, this marker replaces the empty line.
     */
    private static final String BACKUP_MARKER = "\naside\n";

    private static final long BACKUP_RETENTION_MILLIS =
            Duration.ofDays(RuleState.UNUSED_RETENTION_DAYS).toMillis();

    final SeriesGrouping series;
    final MixingDetector mixingDetector;
    private final RuleSources sources;
    private final Expiry expiry;
    private final Set<String> computedFields;
    private final Map<String, @Nullable Object> initialValues = new LinkedHashMap<>();

    FieldKeeper(RuleSettings settings) {
        series = SeriesGrouping.of(settings);
        sources = settings.context.sources();
        mixingDetector = settings.createMixingDetector(Set.of());
        expiry = Expiry.of(settings);
        computedFields = settings.getObject("set").keySet();
        // Convert each initial value from its type in the settings to the type that a kanban uses.
        settings.getObject("keep")
                .forEach((field, value) -> initialValues.put(
                        field,
                        value instanceof BigDecimal decimal
                                ? Decimals.toNumber(decimal)
                                : value instanceof NullSetting ? null : value));
        if (settings.has("keep") && initialValues.isEmpty()) {
            settings.addError("'keep' names no field", "as in: {order: null}", "keep");
        }
        if (initialValues.containsKey(series.by())) {
            settings.addError(
                    "'" + series.by()
                            + "' is the 'by' field, which every kanban must contain, so it can't be in 'keep'",
                    "remove it from 'keep'",
                    "keep",
                    series.by());
        }
    }

    private boolean isKept(String field) {
        return initialValues.containsKey(field.replace(FAULT_PREFIX, ""));
    }

    boolean keepsNothing() {
        return initialValues.isEmpty();
    }

    /**
     * Moves the fields that the settings no longer keep to backup entries, and restores the fields that they keep
     * again.
     */
    Step start(RuleState state, long now) {
        Map<String, StateEntry> newEntries = new HashMap<>();
        state.entries().keySet().stream()
                .map(FieldKeeper::activeName)
                .distinct()
                .filter(name -> name.startsWith(series.entryPrefix()))
                .forEach(name -> {
                    Map<String, @Nullable Object> merged = mergeWithBackup(state, name);
                    Object expiryValue = expiry.adjustedValue(merged, now);
                    Map<String, @Nullable Object> backup = retainFields(merged, (field, _) -> !isKept(field));
                    // An unchanged backup keeps its deletion time. Unlike the active entry, a backup is evictable: it
                    // may be deleted earlier if the state is full.
                    boolean isBackupUnchanged = Objects.equals(
                            backup.get(FIELDS_KEY),
                            state.value(backupName(name)).get(FIELDS_KEY));
                    newEntries.put(
                            name,
                            new StateEntry(
                                    withExpiry(retainFields(merged, (field, _) -> isKept(field)), expiryValue),
                                    StateEntry.NEVER,
                                    false));
                    newEntries.put(
                            backupName(name),
                            new StateEntry(
                                    withExpiry(backup, expiryValue),
                                    isBackupUnchanged ? state.dueTime(backupName(name)) : now + BACKUP_RETENTION_MILLIS,
                                    true));
                });
        newEntries.values().removeIf(entry -> entry.value().isEmpty());
        Set<String> removed = new HashSet<>(state.entries().keySet());
        removed.removeAll(newEntries.keySet());
        // Write only the entries that differ from the stored ones.
        newEntries.entrySet().removeAll(state.entries().entrySet());
        return new Step(List.of(), newEntries, removed);
    }

    /**
     * Erases personal data. The filter sees an entry's fields together, because they belong together like a badge and a
     * name. It can spare those of other senders.
     */
    Step erase(RuleState state, ErasureFilter erasure) {
        return state.planRewrite((name, entry) -> {
            Map<String, @Nullable Object> merged = mergeWithBackup(state, activeName(name));
            Map<String, @Nullable Object> values = new LinkedHashMap<>(Metadata.asObject(merged.get(FIELDS_KEY)));
            values.putAll(SeriesGrouping.groupOfEntry(name));
            Map<String, @Nullable Object> nested = Metadata.nest(values);
            return retainFields(entry, (field, _) -> {
                Map<String, @Nullable Object> change = Metadata.asObject(
                        Metadata.asObject(entry.get(RuleState.SENDERS_KEY)).get(field));
                return !(change.get("sender") instanceof String sender
                        ? erasure.sentBy(sender).matches(nested, Metadata.getLong(change, "at"))
                        : erasure.matches(nested, Metadata.getLong(entry, CHANGED_AT_KEY)));
            });
        });
    }

    Step forget(RuleState state, OperatorAction action) {
        return state.planRewrite((name, entry) -> action.forgets(SeriesGrouping.groupOfEntry(name)) ? Map.of() : entry);
    }

    List<KeptFields> list(RuleState state) {
        return state.entries().keySet().stream()
                .filter(name -> name.equals(activeName(name)))
                .sorted()
                .map(name -> new KeptFields(
                        SeriesGrouping.groupOfEntry(name),
                        currentValues(state.value(name)),
                        RuleTimeFormat.format(Metadata.getLong(state.value(name), CHANGED_AT_KEY))))
                .toList();
    }

    /**
     * Returns the entry name of a series. 7 and "7" are the same series, because different senders may use different
     * types for the same value.
     */
    private String entryName(Map<String, Object> group) {
        return series.entryName(
                group.get(series.by()) instanceof Object value ? Map.of(series.by(), Metadata.toText(value)) : group);
    }

    /** Returns all kept fields: the values stored in the entry, and the initial values of the others. */
    private Map<String, @Nullable Object> currentValues(Map<String, @Nullable Object> entry) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(initialValues);
        fields.putAll(Metadata.asObject(entry.get(FIELDS_KEY)));
        return fields;
    }

    private static String backupName(String name) {
        return name.replaceFirst("\n\n", BACKUP_MARKER);
    }

    private static String activeName(String name) {
        return name.startsWith(BACKUP_MARKER, name.indexOf('\n')) ? name.replaceFirst(BACKUP_MARKER, "\n\n") : name;
    }

    /** Returns an active entry merged with the fields of its backup. */
    private static Map<String, @Nullable Object> mergeWithBackup(RuleState state, String name) {
        Map<String, @Nullable Object> entry = new HashMap<>(state.value(backupName(name)));
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Metadata.asObject(entry.get(FIELDS_KEY)));
        fields.putAll(Metadata.asObject(state.value(name).get(FIELDS_KEY)));
        entry.putAll(state.value(name));
        entry.put(FIELDS_KEY, fields);
        return entry;
    }

    /** Returns the entry with only the matching fields, or an empty map if none match. */
    private static Map<String, @Nullable Object> retainFields(
            Map<String, @Nullable Object> entry, BiPredicate<String, @Nullable Object> filter) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Metadata.asObject(entry.get(FIELDS_KEY)));
        fields.entrySet().removeIf(field -> !filter.test(field.getKey(), field.getValue()));
        return fields.isEmpty() ? Map.of() : Metadata.with(entry, FIELDS_KEY, fields);
    }

    private static Map<String, @Nullable Object> withExpiry(
            Map<String, @Nullable Object> entry, @Nullable Object expiryValue) {
        Map<String, @Nullable Object> copy = new HashMap<>(entry);
        copy.compute(Expiry.KEY, (_, _) -> entry.isEmpty() ? null : expiryValue);
        return copy;
    }

    /**
     * The state changes caused by one kanban. With {@code split}, each element sees the changes of the earlier ones.
     */
    final class Changes {

        private final RuleState state;
        /** The kept fields of each series that the kanban affects, by entry name. */
        private final Map<String, Map<String, @Nullable Object>> valuesByEntry = new HashMap<>();

        private final Map<String, Map<String, @Nullable Object>> suppliersByEntry = new HashMap<>();

        Changes(RuleState state) {
            this.state = state;
        }

        /**
         * Works like {@link #merge}, but also tracks which machine supplies each field. If a full reading of that
         * machine lacks the field, the field becomes null, so that no outdated value remains.
         */
        Map<String, @Nullable Object> mergeReading(
                Map<String, Object> group, Map<String, @Nullable Object> metadata, String sender) {
            if (initialValues.isEmpty() || !MachineId.isReading(metadata)) {
                return merge(group, metadata);
            }
            Map<String, @Nullable Object> suppliers = suppliersByEntry.computeIfAbsent(
                    entryName(group),
                    name -> new HashMap<>(Metadata.asObject(state.value(name).get(SUPPLIERS_KEY))));
            String supplier = sender + " " + MachineId.sourceOf(metadata, "") + " " + MachineId.of(metadata, "");
            // Trust a reading to be full only if its sender reports at a known interval. That excludes user programs,
            // which may add a field to only some readings.
            boolean isFull = PartialReadings.isFull(metadata)
                    && sources.maxGapMillisBySender().containsKey(sender);
            // Include the changes that were too small for the connector to report as ordinary fields.
            Map<String, @Nullable Object> allValues = PartialReadings.withMinorChanges(metadata);
            Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
            for (String field : initialValues.keySet()) {
                if (Metadata.has(allValues, field)) {
                    suppliers.put(field, supplier);
                    String tag = allValues.containsKey(field) ? field : PartialReadings.rootField(field);
                    copy.put(tag, allValues.get(tag));
                } else if (isFull && suppliers.remove(field, supplier)) {
                    Metadata.put(copy, field, null);
                }
            }
            return merge(group, copy);
        }

        /** Stores the kept fields that the metadata contains, and returns the metadata with the missing ones added. */
        private Map<String, @Nullable Object> merge(Map<String, Object> group, Map<String, @Nullable Object> metadata) {
            Map<String, @Nullable Object> keptValues = keptValuesOf(group);
            Map<String, @Nullable Object> merged = initialValues.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
            for (String field : initialValues.keySet()) {
                if (Metadata.has(metadata, field)) {
                    keptValues.put(field, Metadata.get(metadata, field));
                    keptValues.compute(FAULT_PREFIX + field, (_, _) -> BadValues.reasonOf(metadata, field));
                } else {
                    Metadata.put(merged, field, keptValues.get(field));
                    if (keptValues.get(FAULT_PREFIX + field) instanceof Object reason) {
                        BadValues.record(merged, field, reason);
                    }
                }
            }
            return merged;
        }

        /**
         * Stores the kept fields of an output.
         *
         * @param hasFailed whether an expression has failed on an unreadable value. A computed null is then not stored,
         *     because a total could never recover from it
         */
        void storeResults(Map<String, Object> group, Map<String, @Nullable Object> output, boolean hasFailed) {
            Map<String, @Nullable Object> keptValues = keptValuesOf(group);
            for (String field : initialValues.keySet()) {
                Object reason = BadValues.reasonOf(output, field);
                if (Metadata.has(output, field)
                        && !(hasFailed && reason != null && Metadata.get(output, field) == null)) {
                    keptValues.put(field, Metadata.get(output, field));
                    // A total that 'set' computes from its own last value would stay bad forever.
                    keptValues.compute(FAULT_PREFIX + field, (_, _) -> computedFields.contains(field) ? null : reason);
                }
            }
        }

        private Map<String, @Nullable Object> keptValuesOf(Map<String, Object> group) {
            return valuesByEntry.computeIfAbsent(entryName(group), name -> currentValues(state.value(name)));
        }

        /**
         * Tells the {@link MixingDetector} which fields the input has set or changed. The detector warns if the values
         * of two machines get mixed. This applies only to a rule without {@code by}. A field that an expression has
         * reset to its initial value is not reported.
         */
        void recordOrigin(RuleInput input) {
            if (!initialValues.isEmpty()
                    && valuesByEntry.get(series.entryPrefix()) instanceof Map<String, @Nullable Object> keptValues) {
                Map<String, @Nullable Object> previousValues = currentValues(state.value(series.entryPrefix()));
                List<String> changedFields = initialValues.keySet().stream()
                        .filter(field -> Metadata.has(input.metadata(), field)
                                || !(Objects.equals(keptValues.get(field), previousValues.get(field))
                                        || Objects.equals(keptValues.get(field), initialValues.get(field))))
                        .toList();
                mixingDetector.record("", changedFields, input);
            }
        }

        /** Returns the sender and time of the last change of each field. */
        private Map<String, @Nullable Object> changes(
                Map<String, @Nullable Object> previousEntry,
                Map<String, @Nullable Object> keptValues,
                RuleInput input) {
            Map<String, @Nullable Object> changes =
                    new HashMap<>(Metadata.asObject(previousEntry.get(RuleState.SENDERS_KEY)));
            currentValues(previousEntry).forEach((field, value) -> {
                if (!Objects.equals(value, keptValues.get(field))) {
                    changes.put(field, Map.of("sender", input.sender(), "at", input.time()));
                }
            });
            return changes;
        }

        // Returns the outputs together with the entries that changed. An entry is removed if all its fields have their
        // initial values.
        Step toStep(List<RuleOutput> outputs, RuleInput input, long now) {
            Map<String, StateEntry> written = new HashMap<>();
            Set<String> removed = new HashSet<>();
            valuesByEntry.forEach((name, keptValues) -> {
                Map<String, @Nullable Object> previousEntry = state.value(name);
                Map<String, @Nullable Object> updated = keptValues.equals(currentValues(previousEntry))
                        ? previousEntry
                        : retainFields(
                                Map.of(
                                        FIELDS_KEY,
                                        keptValues,
                                        CHANGED_AT_KEY,
                                        input.time(),
                                        RuleState.SENDERS_KEY,
                                        changes(previousEntry, keptValues, input)),
                                (field, value) -> !Objects.equals(value, initialValues.get(field)));
                Map<String, @Nullable Object> entry = withExpiry(updated, expiry.renewedValue(now));
                // Keep the field suppliers only in an entry that has fields. They stay as stored unless a reading
                // updated them.
                entry.compute(
                        SUPPLIERS_KEY,
                        (_, _) -> updated.isEmpty()
                                ? null
                                : suppliersByEntry.containsKey(name)
                                        ? suppliersByEntry.get(name)
                                        : previousEntry.get(SUPPLIERS_KEY));
                if (entry.equals(previousEntry)) {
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
