package io.aion.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks for each machine or other subject which fields a rule lacks because of a {@linkplain BadValues bad value},
 * or that an alarm has rejected its last reading. This affects no output. An alarm also keeps the findings in its
 * state, because the next reading may be far away.
 */
final class BlindFields {

    /** How long a finding lasts without a further kanban, at least. Its subject may have ended, as a batch does. */
    private static final long MIN_LIFETIME_MILLIS = 600_000;

    /** The key of a finding in a state entry. */
    static final String KEY = "blind";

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

    /** Returns when a finding from this kanban ends: when its sender's next one is overdue, or its subject is forgotten. */
    long expiryOf(RuleInput input, Expiry forgetting) {
        long gap = Math.max(MIN_LIFETIME_MILLIS, sources.maxGapMillisBySender().getOrDefault(input.sender(), 0L));
        return input.arrivedAt() + (forgetting.afterMillis() > 0 ? Math.min(gap, forgetting.afterMillis()) : gap);
    }

    /**
     * Updates a subject's finding, and returns it in the form to store under {@link #KEY}. Returns null if there is none.
     *
     * @param isRejected whether the rule has rejected the kanban, which is a finding even without bad fields
     * @param isCovered tests whether the kanban says anything about a field. A partial reading may not
     */
    synchronized @Nullable Object record(
            String subject,
            long expiresAt,
            Collection<String> badFields,
            boolean isRejected,
            Predicate<String> isCovered) {
        SortedSet<String> fields = new TreeSet<>(badFields);
        if (findingBySubject.remove(subject) instanceof Finding previous) {
            previous.fields.stream().filter(isCovered.negate()).forEach(fields::add);
        }
        if ((fields.isEmpty() && !isRejected) || findingBySubject.size() >= RuleState.MAX_ENTRIES) {
            return null;
        }
        findingBySubject.put(subject, new Finding(fields, expiresAt));
        return Map.of("subject", subject, "fields", List.copyOf(fields), "until", expiresAt);
    }

    /** Restores the finding in a state entry, and returns whether it is still valid. */
    boolean restore(Map<String, @Nullable Object> entry, long now) {
        Map<String, @Nullable Object> stored = Metadata.asObject(entry.get(KEY));
        List<String> fields = Metadata.asList(stored.get("fields")).stream()
                .map(Object::toString)
                .toList();
        long expiresAt = Metadata.getLong(stored, "until", 0);
        return expiresAt > now
                && record(String.valueOf(stored.get("subject")), expiresAt, fields, true, _ -> true) != null;
    }

    /** Forgets all subjects, because their names may be personal data. */
    synchronized void clear() {
        findingBySubject.clear();
    }

    /** Returns one blind spot for each subject with a finding. */
    synchronized List<Coverage.BlindSpot> list(long now) {
        findingBySubject.values().removeIf(finding -> finding.expiresAt <= now);
        List<Coverage.BlindSpot> spots = new ArrayList<>();
        findingBySubject.forEach((subject, finding) -> spots.add(new Coverage.BlindSpot(
                subject, String.join(", ", finding.fields), 1, "invalid", "no valid value", false)));
        return spots;
    }
}
