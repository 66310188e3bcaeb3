package io.aion.replicator.store;

import java.util.List;

/** Receives the kanban of a time range of the log, roughly from newest to oldest. */
public interface LogScan {

    /**
     * Returns the keys of the index partitions ({@link LogSection}) to read, or an empty list for all. A late kanban
     * was measured within the time range, but sent after it. Late kanban are read only from the first partition in the
     * list.
     */
    List<String> sectionKeys();

    /** Returns strings for prefiltering. Kanban that contain none of them need not be decoded. */
    List<String> searchTexts();

    /** Returns whether the scan needs the kanban of this microservice. */
    boolean acceptsService(String service);

    /**
     * Returns whether the scan should continue. The scan has already received all kanban that are newer than the given
     * time (epoch milliseconds).
     */
    boolean shouldContinue(long timeMillis);

    /** Processes one kanban. */
    void add(StoredKanban kanban);
}
