package io.aion.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks for each machine or other subject which fields a rule lacks because of a {@linkplain BadValues bad value},
 * or that an alarm has rejected its last reading. This affects no output, so it is not persisted: the next reading restores it.
 */
final class BlindFields {

    /** How long a finding lasts without a further kanban, at least. Its subject may have ended, as a batch does. */
    private static final long MIN_LIFETIME_MILLIS = 600_000;

    /** Stands for all fields of a reading that the rule has rejected, if none of them is known to be bad. */
    static final String WHOLE_READING = "";

    private record Finding(SortedSet<String> fields, long expiresAt) {}

    private final RuleSources sources;
    private final Map<String, Finding> findingBySubject = new TreeMap<>();

    BlindFields(RuleSources sources) {
        this.sources = sources;
    }

    /** Returns whether no finding is stored, so that a good kanban need not be recorded. */
    synchronized boolean isEmpty() {
        return findingBySubject.isEmpty();
    }

    /**
     * Updates a subject's finding.
     *
     * @param isCovered tests whether the kanban says anything about a field. A partial reading may not
     */
    synchronized void record(
            String subject, RuleInput input, Collection<String> badFields, Predicate<String> isCovered) {
        SortedSet<String> fields = new TreeSet<>(badFields);
        if (findingBySubject.remove(subject) instanceof Finding previous) {
            previous.fields.stream().filter(isCovered.negate()).forEach(fields::add);
        }
        if (!fields.isEmpty() && findingBySubject.size() < RuleState.MAX_ENTRIES) {
            long lifetime =
                    Math.max(MIN_LIFETIME_MILLIS, sources.maxGapMillisBySender().getOrDefault(input.sender(), 0L));
            findingBySubject.put(subject, new Finding(fields, input.arrivedAt() + lifetime));
        }
    }

    /** Forgets all subjects, because their names may be personal data. */
    synchronized void clear() {
        findingBySubject.clear();
    }

    /** Returns one blind spot for each subject with bad fields. */
    synchronized List<Coverage.BlindSpot> list(long now) {
        findingBySubject.values().removeIf(finding -> finding.expiresAt <= now);
        List<Coverage.BlindSpot> spots = new ArrayList<>();
        // WHOLE_READING sorts first, and is not a name to show.
        findingBySubject.forEach((subject, finding) -> spots.add(new Coverage.BlindSpot(
                subject, String.join(", ", finding.fields.tailSet(" ")), 1, "invalid", "no valid value", false)));
        return spots;
    }
}
