package io.aion.sweeper.sweep;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the reasons why data could not be erased yet. No reason names a file or a person. Not thread-safe. */
public final class RetryReasons {

    /** Limits the distinct reasons to a readable number. */
    private static final int MAX_REASONS = 20;

    private static final String OVERFLOW_REASON = "further reasons";

    private final Map<String, Long> countsByReason = new LinkedHashMap<>();
    private long totalCount;

    /** Counts one occurrence of a reason. Ignores an empty reason. */
    public void add(String reason) {
        if (!reason.isEmpty()) {
            totalCount++;
            countsByReason.merge(
                    countsByReason.containsKey(reason) || countsByReason.size() < MAX_REASONS
                            ? reason
                            : OVERFLOW_REASON,
                    1L,
                    Long::sum);
        }
    }

    /** An erasure step that may fail. */
    public interface Step {
        /**
         * Runs the step.
         *
         * @throws IOException if the step fails. The message must contain no personal data
         */
        void run() throws IOException;
    }

    /** Runs a step, and records a failure as a reason. */
    public void attempt(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            add(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the number of occurrences of all reasons. */
    public long count() {
        return totalCount;
    }

    /** Returns the reasons. A reason that occurred more than once includes its count. */
    public List<String> messages() {
        return countsByReason.entrySet().stream()
                .map(entry ->
                        entry.getValue() == 1 ? entry.getKey() : entry.getKey() + " (" + entry.getValue() + " times)")
                .toList();
    }
}
