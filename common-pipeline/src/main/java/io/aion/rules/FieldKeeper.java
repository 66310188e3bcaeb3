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

    static final String FIELDS_KEY = "fields";

    /** The reason why a kept value is bad is kept beside it, under the field's name with this prefix. */
    static final String FAULT_PREFIX = "machine.faults.";

    /** The failed paths of a kept value are kept in the same way. */
    static final String FAILED_PREFIX = FailedFields.MARK + ".";

    /** The entry key for the time at which a field last changed. */
    static final String CHANGED_AT_KEY = "changed";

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
    final RuleSources sources;
    final Expiry expiry;
    final Set<String> computedFields;
    final FieldDependencies dependencies;
    final Map<String, @Nullable Object> initialValues = new LinkedHashMap<>();

    FieldKeeper(RuleSettings settings, FieldDependencies dependencies) {
        this.dependencies = dependencies;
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
        return initialValues.containsKey(field.replace(FAULT_PREFIX, "").replace(FAILED_PREFIX, ""));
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
    String entryName(Map<String, Object> group) {
        return series.entryName(
                group.get(series.by()) instanceof Object value ? Map.of(series.by(), Metadata.toText(value)) : group);
    }

    /** Returns all kept fields: the values stored in the entry, and the initial values of the others. */
    Map<String, @Nullable Object> currentValues(Map<String, @Nullable Object> entry) {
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
    static Map<String, @Nullable Object> retainFields(
            Map<String, @Nullable Object> entry, BiPredicate<String, @Nullable Object> filter) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Metadata.asObject(entry.get(FIELDS_KEY)));
        fields.entrySet().removeIf(field -> !filter.test(field.getKey(), field.getValue()));
        return fields.isEmpty() ? Map.of() : Metadata.with(entry, FIELDS_KEY, fields);
    }

    static Map<String, @Nullable Object> withExpiry(Map<String, @Nullable Object> entry, @Nullable Object expiryValue) {
        Map<String, @Nullable Object> copy = new HashMap<>(entry);
        copy.compute(Expiry.KEY, (_, _) -> entry.isEmpty() ? null : expiryValue);
        return copy;
    }
}
