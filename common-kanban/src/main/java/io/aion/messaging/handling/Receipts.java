package io.aion.messaging.handling;

import java.time.Duration;

/**
 * When a receiver reports and acknowledges the kanban that were handled without an output.
 *
 * @param gather how long a receipt waits for more kanban
 * @param commit stores the effect of all kanban that the handler has had so far; called before each receipt
 */
public record Receipts(Duration gather, Commit commit) {

    /** For a handler that has stored everything when it returns. */
    public static Receipts after(Duration gather) {
        return new Receipts(gather, () -> {});
    }

    /** Lets a handler store once for many kanban. */
    public interface Commit {

        /** May block. If it throws, the kanban come again. */
        void run() throws InterruptedException;
    }
}
