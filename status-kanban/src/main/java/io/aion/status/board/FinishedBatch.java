package io.aion.status.board;

import io.aion.messaging.message.BatchSummary;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The kanban of a batch or a receipt that has a summary. The board opens it only where the summary does not do. */
public final class FinishedBatch {

    private final BatchSummary summary;
    private final Finished last;
    private final Supplier<List<Finished>> reader;
    private @Nullable List<Finished> opened;

    /**
     * @param last its last kanban. All have the same instance and key
     * @param reader reads all of them from the message
     */
    public FinishedBatch(BatchSummary summary, Finished last, Supplier<List<Finished>> reader) {
        this.summary = summary;
        this.last = last;
        this.reader = reader;
    }

    BatchSummary summary() {
        return summary;
    }

    Finished last() {
        return last;
    }

    /** One for each row of the summary, unless the message is damaged. */
    List<Finished> open() {
        if (opened == null) {
            opened = reader.get();
        }
        return opened;
    }
}
