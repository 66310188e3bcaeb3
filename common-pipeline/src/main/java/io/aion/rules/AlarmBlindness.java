package io.aion.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records for which series an alarm with {@code when} or {@code silence} is blind. Each finding has a state entry of its
 * own, which looks like that of a normal series. An earlier release therefore drops it without an output.
 */
final class AlarmBlindness {

    final BlindFields findings;
    private final AlarmSettings settings;
    /** Changes with the fields that the alarm needs, because an earlier finding then says nothing. */
    private final String prefix;

    AlarmBlindness(AlarmSettings settings, RuleSources sources) {
        this.settings = settings;
        findings = new BlindFields(sources);
        prefix = BlindFields.KEY + settings.neededPaths.hashCode() + "\n" + settings.series.entryPrefix() + '"';
    }

    /** Restores the finding in a state entry. Returns false for any other entry, and for an outdated finding. */
    boolean restore(RuleState state, String name, long now) {
        return name.startsWith(prefix) && findings.restore(state.value(name), now);
    }

    /** Records whether a reading was evaluated, and returns the given step together with the resulting state change. */
    Step record(Step step, RuleState state, AlarmSeries.Match match, boolean isRejected, long now) {
        Map<String, @Nullable Object> metadata = match.input().metadata();
        if (!isRejected && findings.isEmpty() && BadValues.all(metadata).isEmpty()) {
            return step;
        }
        List<String> bad = settings.neededPaths.stream()
                .filter(path -> BadValues.reasonOf(metadata, path) != null)
                .toList();
        String subject = subjectOf(match.group());
        long expiresAt = findings.expiryOf(match.input(), settings.expiry);
        Object finding = findings.record(subject, expiresAt, bad, isRejected, path -> Metadata.has(metadata, path));
        String name = prefix + subject;
        boolean isStored = !state.value(name).isEmpty();
        Step combined = Step.mutable();
        combined.merge(step);
        // Findings leave room for the alarms, which could otherwise be refused.
        if (finding != null && (isStored || state.entries().size() < RuleState.MAX_ENTRIES / 2)) {
            AlarmEntry entry = new AlarmEntry(Map.of());
            entry.expiry = settings.expiry.renewedValue(now);
            var value = Metadata.with(entry.toStoredValue(), BlindFields.KEY, finding);
            combined.written().put(name, new StateEntry(value, StateEntry.NEVER, true));
        } else if (isStored) {
            combined.removed().add(name);
        }
        return combined;
    }

    /** Forgets a series' finding, and returns the name of its entry. */
    String forget(Map<String, Object> group) {
        findings.record(subjectOf(group), 0, List.of(), false, _ -> true);
        return prefix + subjectOf(group);
    }

    private static String subjectOf(Map<String, Object> group) {
        return group.values().stream().map(Metadata::toText).collect(Collectors.joining(", "));
    }
}
