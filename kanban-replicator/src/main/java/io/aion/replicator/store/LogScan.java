package io.aion.replicator.store;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Receives the kanban of a time range of the log, roughly from newest to oldest. */
public interface LogScan {

    /**
     * The kanban that a scan needs.
     *
     * @param sectionKeys the keys of the index partitions ({@link LogSection}) to read, or an empty list for all. A late
     *     kanban was measured within the time range, but sent after it. Late kanban are read from the same partitions
     * @param searchTexts strings for prefiltering. Kanban that contain none of them need not be decoded
     * @param services the microservices that sent the kanban
     */
    record Scope(List<String> sectionKeys, List<String> searchTexts, Collection<String> services) {}

    /** Returns which kanban the scan needs. */
    Scope scope();

    /**
     * Returns whether the scan should continue. The scan has already received all kanban that are newer than the given
     * time (epoch milliseconds).
     */
    boolean shouldContinue(long timeMillis);

    /** Processes one kanban. */
    void add(StoredKanban kanban);

    /** Returns the keys of the summaries that together can replace the buckets of the scan's sections, if any. */
    default List<String> summaryKeys() {
        return List.of();
    }

    /**
     * Decodes a period's summary. It may run on another thread, and must not change the scan.
     *
     * @return the action that adds the summary to the scan, or empty if the scan needs the period's kanban instead
     */
    default Optional<Runnable> readSummary(byte[] summary) {
        return Optional.empty();
    }
}
