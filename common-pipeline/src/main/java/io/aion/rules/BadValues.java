package io.aion.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of a kanban that are unreadable or doubtful. Such a value, and any value computed from it, can't show
 * that an alarm is over. A {@code null} from a user's program is an ordinary value, because it often means "no error".
 */
final class BadValues {

    private static final String FAULTS = "faults";
    /** Replaces {@link #FAULTS} in a kanban that lacks it, which would otherwise count as a connector's reading. */
    private static final String DERIVED_FAULTS = "derivedFaults";

    /**
     * A bad value that an expression has read.
     *
     * @param path the path under which the value is marked
     * @param isOnlyTested whether the expression only tested it for null, so that the result does not depend on it
     * @param isUnreadable whether it is a null among readable values, as opposed to a doubtful value or an absent machine
     */
    record Read(String path, Object reason, boolean isOnlyTested, boolean isUnreadable) {}

    private BadValues() {}

    /** Returns the reasons that a connector or a rule has recorded, by path. */
    static Map<String, @Nullable Object> recorded(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> machine = MachineId.machineInfo(metadata);
        return Metadata.asObject(machine.getOrDefault(FAULTS, machine.get(DERIVED_FAULTS)));
    }

    /** Returns the recorded values that are merely unknown, such as those computed for an unreachable machine. */
    static Map<String, @Nullable Object> withoutReason(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> unknown = new HashMap<>(recorded(metadata));
        unknown.values().removeIf(reason -> !"".equals(reason));
        return unknown;
    }

    /** Returns the reason why a field or a part of it is bad, or null if the field is good. The reason may be empty. */
    static @Nullable Object reasonOf(Map<String, @Nullable Object> metadata, String field) {
        return all(metadata).entrySet().stream()
                .filter(bad -> Metadata.overlap(bad.getKey(), field))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElse(null);
    }

    /** Returns whether the path leads into an array or a structure that is null, because it can't be read as a whole. */
    static boolean isPartOfUnreadable(Map<String, @Nullable Object> metadata, String path) {
        return !Metadata.has(metadata, path)
                && recorded(metadata).containsKey(PartialReadings.rootField(path))
                && metadata.getOrDefault(PartialReadings.rootField(path), "") == null;
    }

    /** Records the reason in a map that the caller owns, unless {@code machine} is a field of the user. */
    static void record(Map<String, @Nullable Object> target, String field, Object reason) {
        if (target.getOrDefault("machine", Map.of()) instanceof Map<?, ?> machine) {
            Map<String, @Nullable Object> reasons = new LinkedHashMap<>(recorded(target));
            reasons.putIfAbsent(field, reason);
            Metadata.put(target, "machine." + (machine.containsKey(FAULTS) ? FAULTS : DERIVED_FAULTS), reasons);
        }
    }

    /** Marks a field as good again, in a map that the caller owns. */
    static void clear(Map<String, @Nullable Object> target, String field) {
        Stream.of(FAULTS, DERIVED_FAULTS).forEach(key -> Metadata.remove(target, "machine." + key + "." + field));
    }

    /**
     * Returns metadata for an {@link Expression} that tells the listener when a bad value is read.
     *
     * @param failed the reasons of the {@link FailedFields}, which are bad even if a rule has dropped {@code machine}
     * @param isInNullTest returns whether the expression is just testing a value for null
     */
    static Map<String, @Nullable Object> watch(
            Map<String, @Nullable Object> metadata,
            Map<String, Object> failed,
            BooleanSupplier isInNullTest,
            Consumer<Read> listener) {
        Map<String, @Nullable Object> bad = all(metadata);
        if (bad.isEmpty() && failed.isEmpty()) {
            return metadata;
        }
        // An object comes after its members, because no member can be put into a watched object.
        Map<String, @Nullable Object> reasons = new TreeMap<>(Comparator.reverseOrder());
        reasons.putAll(failed);
        reasons.putAll(bad);
        Map<String, @Nullable Object> watched = new LinkedHashMap<>(metadata);
        reasons.forEach((path, reason) -> {
            if (reason != null && Metadata.has(metadata, path)) {
                Metadata.put(watched, path, (Supplier<@Nullable Object>) () -> {
                    // Nobody knows whether the value of an absent machine is null.
                    boolean isAbsent = reason.equals("") && hasUnmarkedNulls(metadata) && !failed.containsKey(path);
                    Object value = Metadata.get(metadata, path);
                    listener.accept(new Read(
                            path, reason, !isAbsent && isInNullTest.getAsBoolean(), !isAbsent && hasNull(value)));
                    return value;
                });
            }
        });
        return watched;
    }

    /** Also returns the nulls without a reason: those of an unreachable machine, and of a machine's window without values. */
    static Map<String, @Nullable Object> all(Map<String, @Nullable Object> metadata) {
        if (!hasUnmarkedNulls(metadata)) {
            return recorded(metadata);
        }
        Map<String, @Nullable Object> reasons = new HashMap<>(recorded(metadata));
        addNulls("", metadata, reasons);
        return reasons;
    }

    /** In an array or a structure, only the broken part is null. */
    static boolean hasNull(@Nullable Object value) {
        return value == null
                || Stream.concat(Metadata.asList(value).stream(), Metadata.asObject(value).values().stream())
                        .anyMatch(BadValues::hasNull);
    }

    private static boolean hasUnmarkedNulls(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> machine = MachineId.machineInfo(metadata);
        return machine.containsKey("offline") || (!machine.isEmpty() && metadata.containsKey("window"));
    }

    private static void addNulls(
            String prefix, Map<String, @Nullable Object> object, Map<String, @Nullable Object> to) {
        object.forEach((name, value) -> {
            if (value == null) {
                to.putIfAbsent(prefix + name, "");
            }
            addNulls(prefix + name + ".", Metadata.asObject(value), to);
        });
    }
}
