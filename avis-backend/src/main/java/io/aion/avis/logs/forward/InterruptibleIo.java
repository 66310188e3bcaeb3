package io.aion.avis.logs.forward;

import io.aion.threads.Threads.BlockingTask;
import java.io.InterruptedIOException;

/** Waits in code that may throw only I/O exceptions, such as a stream. */
final class InterruptibleIo {

    private InterruptibleIo() {}

    /** Runs a blocking task. If the caller is interrupted, throws with the interrupt status set. */
    static void await(BlockingTask task) throws InterruptedIOException {
        try {
            task.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
