package io.aion.rules;

import static io.aion.rules.FieldKeeper.FAILED_PREFIX;
import static io.aion.rules.FieldKeeper.FAULT_PREFIX;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one kanban causes in the state of a {@link FieldKeeper}. With {@code split}, each element sees
 * the changes of the earlier ones.
 */
final class KeptChanges {

    /** The entry key for a map that records, for each field, the sender and machine that last supplied the field. */
    private static final String SUPPLIERS_KEY = "read";

    private final FieldKeeper keeper;
    private final RuleState state;
    /** The kept fields of each series that the kanban affects, by entry name. */
    private final Map<String, Map<String, @Nullable Object>> valuesByEntry = new HashMap<>();

    private final Map<String, Map<String, @Nullable Object>> suppliersByEntry = new HashMap<>();

    KeptChanges(FieldKeeper keeper, RuleState state) {
        this.keeper = keeper;
        this.state = state;
    }

    /**
     * Works like {@link #merge}, but also tracks which machine supplies each field. If a full reading of that
     * machine lacks the field, the field becomes null, so that no outdated value remains.
     */
    Map<String, @Nullable Object> mergeReading(
            Map<String, Object> group, Map<String, @Nullable Object> metadata, String sender, FailedFields failed) {
        if (keeper.initialValues.isEmpty() || !MachineId.isReading(metadata)) {
            return merge(group, metadata, failed);
        }
        Map<String, @Nullable Object> suppliers = suppliersByEntry.computeIfAbsent(
                keeper.entryName(group),
                name -> new HashMap<>(Metadata.asObject(state.value(name).get(SUPPLIERS_KEY))));
        String supplier = sender + " " + MachineId.sourceOf(metadata, "") + " " + MachineId.of(metadata, "");
        // Trust a reading to be full only if its sender reports at a known interval. That excludes user programs,
        // which may add a field to only some readings.
        boolean isFull = PartialReadings.isFull(metadata)
                && keeper.sources.maxGapMillisBySender().containsKey(sender);
        // Include the changes that were too small for the connector to report as ordinary fields.
        Map<String, @Nullable Object> allValues = PartialReadings.withMinorChanges(metadata);
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
        for (String field : keeper.initialValues.keySet()) {
            if (Metadata.has(allValues, field)) {
                suppliers.put(field, supplier);
                String tag = allValues.containsKey(field) ? field : PartialReadings.rootField(field);
                copy.put(tag, allValues.get(tag));
            } else if (isFull && suppliers.remove(field, supplier)) {
                Metadata.put(copy, field, null);
            }
        }
        return merge(group, copy, failed);
    }

    /**
     * Stores the kept fields that the metadata contains, and returns the metadata with the missing ones added.
     *
     * @param failed the failed fields of the metadata, to which this adds those that are kept
     */
    private Map<String, @Nullable Object> merge(
            Map<String, Object> group, Map<String, @Nullable Object> metadata, FailedFields failed) {
        Map<String, @Nullable Object> keptValues = keptValuesOf(group);
        Map<String, @Nullable Object> merged =
                keeper.initialValues.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
        for (String field : keeper.initialValues.keySet()) {
            if (Metadata.has(metadata, field)) {
                store(keptValues, field, metadata, BadValues.reasonOf(metadata, field), failed);
            } else {
                Metadata.put(merged, field, keptValues.get(field));
                Object reason = keptValues.get(FAULT_PREFIX + field);
                if (reason != null) {
                    BadValues.record(merged, field, reason);
                }
                Metadata.asList(keptValues.get(FAILED_PREFIX + field))
                        .forEach(path -> failed.add(path.toString(), reason));
            }
        }
        return merged;
    }

    /**
     * Stores the kept fields of an output. A result that an unreadable value has spoilt is skipped, because a total
     * could never recover from it. The fields that belong with a failed one are held back, so that a mean stays right.
     *
     * @param brokenFields see {@link FieldEdits#setFields}
     * @return the fields that are held back
     */
    Set<String> storeResults(
            Map<String, Object> group,
            Map<String, @Nullable Object> output,
            FailedFields failed,
            Set<String> brokenFields) {
        Map<String, @Nullable Object> keptValues = keptValuesOf(group);
        List<String> present = keeper.initialValues.keySet().stream()
                .filter(field -> Metadata.has(output, field))
                .toList();
        Map<Boolean, List<String>> computed = present.stream()
                .filter(field -> !failed.paths().isEmpty() && keeper.dependencies.isComputed(field))
                .collect(Collectors.partitioningBy(failed::contains));
        List<String> spoilt = computed.getOrDefault(true, List.of());
        List<String> others = computed.getOrDefault(false, List.of());
        List<String> candidates = others.stream()
                .filter(field -> !(Metadata.get(output, field) instanceof Boolean))
                .filter(field -> !isReset(field, Metadata.get(output, field)))
                .toList();
        Set<String> heldBack = spoilt.isEmpty() ? Set.of() : keeper.dependencies.heldBackBy(spoilt, others, candidates);
        for (String field : present) {
            Object reason = BadValues.reasonOf(output, field);
            boolean isCopiedNull = !brokenFields.isEmpty() && reason != null && Metadata.get(output, field) == null;
            if (spoilt.contains(field) && !brokenFields.contains(field)) {
                storeGoodMembers(keptValues, field, output, failed.within(field));
            } else if (!spoilt.contains(field) && !heldBack.contains(field) && !isCopiedNull) {
                // A total that 'set' computes from its own last value would stay bad forever. A copied null needs its
                // reason, or a calculation with it would reject every later kanban.
                boolean isGood = keeper.computedFields.contains(field)
                        && (Metadata.get(output, field) != null || keeper.dependencies.readsItself(field));
                store(keptValues, field, output, isGood ? null : reason, failed);
            }
        }
        return heldBack;
    }

    /** Stores an object with the last values of its failed members. Stores nothing if a member has no last value. */
    private static void storeGoodMembers(
            Map<String, @Nullable Object> keptValues,
            String field,
            Map<String, @Nullable Object> output,
            List<String> failedPaths) {
        Map<String, @Nullable Object> previous = Metadata.with(Map.of(), field, keptValues.get(field));
        if (failedPaths.stream().allMatch(path -> Metadata.has(previous, path))) {
            Map<String, @Nullable Object> merged = Metadata.with(Map.of(), field, Metadata.get(output, field));
            failedPaths.forEach(path -> Metadata.put(merged, path, Metadata.get(previous, path)));
            keptValues.put(field, Metadata.get(merged, field));
        }
    }

    /**
     * Undoes the changes to totals and previous values, except to booleans, resets, and fields that the input has.
     * Undoes no total if a peak or a lockout has changed: that may be a trip, and the totals must stay in step with it.
     */
    void undoCounting(RuleInput input) {
        FieldDependencies dependencies = keeper.dependencies;
        valuesByEntry.forEach((name, keptValues) -> {
            Map<String, @Nullable Object> previous = keeper.currentValues(state.value(name));
            boolean keepsTotals = keeper.initialValues.keySet().stream()
                    .anyMatch(field -> keptValues.get(field) instanceof Number value
                            && dependencies.isDecidingTotal(field)
                            && !value.equals(previous.get(field)));
            // With sum + count - last, an undone previous value would add the same difference again.
            if (keepsTotals && dependencies.hasTotalOfPreviousValue(keeper.initialValues.keySet())) {
                return;
            }
            for (String field : keeper.initialValues.keySet()) {
                Object value = keptValues.get(field);
                boolean isUndone = dependencies.readsItself(field)
                        ? !keepsTotals
                                && value instanceof Number
                                && dependencies.isTotal(field)
                                && !isReset(field, value)
                        : dependencies.isComputed(field) && !(value instanceof Boolean);
                if (isUndone && !Metadata.has(input.metadata(), field)) {
                    keptValues.put(field, previous.get(field));
                    keptValues.compute(FAULT_PREFIX + field, (key, _) -> previous.get(key));
                }
            }
        });
    }

    /** Returns whether a total is at 0 or its initial value. A reset is always stored, because it may be a stop command. */
    private boolean isReset(String field, @Nullable Object value) {
        return keeper.dependencies.isTotal(field)
                && List.of("0", String.valueOf(keeper.initialValues.get(field))).contains(String.valueOf(value));
    }

    private static void store(
            Map<String, @Nullable Object> keptValues,
            String field,
            Map<String, @Nullable Object> metadata,
            @Nullable Object reason,
            FailedFields failed) {
        Object value = Metadata.get(metadata, field);
        keptValues.put(field, value);
        keptValues.compute(FAULT_PREFIX + field, (_, _) -> reason);
        List<String> failedPaths = failed.within(field);
        keptValues.compute(
                FAILED_PREFIX + field,
                (_, _) -> !failedPaths.isEmpty() && BadValues.hasNull(value) ? failedPaths : null);
    }

    private Map<String, @Nullable Object> keptValuesOf(Map<String, Object> group) {
        return valuesByEntry.computeIfAbsent(keeper.entryName(group), name -> keeper.currentValues(state.value(name)));
    }

    /**
     * Tells the {@link MixingDetector} which fields the input has set or changed. The detector warns if the values
     * of two machines get mixed. This applies only to a rule without {@code by}. A field that an expression has
     * reset to its initial value is not reported.
     */
    void recordOrigin(RuleInput input) {
        if (!keeper.initialValues.isEmpty()
                && valuesByEntry.get(keeper.series.entryPrefix()) instanceof Map<String, @Nullable Object> keptValues) {
            Map<String, @Nullable Object> previousValues =
                    keeper.currentValues(state.value(keeper.series.entryPrefix()));
            List<String> changedFields = keeper.initialValues.keySet().stream()
                    .filter(field -> Metadata.has(input.metadata(), field)
                            || !(Objects.equals(keptValues.get(field), previousValues.get(field))
                                    || Objects.equals(keptValues.get(field), keeper.initialValues.get(field))))
                    .toList();
            keeper.mixingDetector.record("", changedFields, input);
        }
    }

    /** Returns the sender and time of the last change of each field. */
    private Map<String, @Nullable Object> changes(
            Map<String, @Nullable Object> previousEntry, Map<String, @Nullable Object> keptValues, RuleInput input) {
        Map<String, @Nullable Object> changes =
                new HashMap<>(Metadata.asObject(previousEntry.get(RuleState.SENDERS_KEY)));
        keeper.currentValues(previousEntry).forEach((field, value) -> {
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
            Map<String, @Nullable Object> updated = keptValues.equals(keeper.currentValues(previousEntry))
                    ? previousEntry
                    : FieldKeeper.retainFields(
                            Map.of(
                                    FieldKeeper.FIELDS_KEY,
                                    keptValues,
                                    FieldKeeper.CHANGED_AT_KEY,
                                    input.time(),
                                    RuleState.SENDERS_KEY,
                                    changes(previousEntry, keptValues, input)),
                            (field, value) -> !Objects.equals(value, keeper.initialValues.get(field)));
            Map<String, @Nullable Object> entry = FieldKeeper.withExpiry(updated, keeper.expiry.renewedValue(now));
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
        written.keySet().forEach(state::requireBudgetFor);
        return state.withEvictions(new Step(outputs, written, removed));
    }
}
