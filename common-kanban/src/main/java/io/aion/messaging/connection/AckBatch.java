package io.aion.messaging.connection;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defers acknowledgements until the current thread has processed a batch of confirms. RabbitMQ confirms many kanban at
 * once, so the resulting acknowledgements can be combined.
 */
public final class AckBatch {

    private static final ThreadLocal<@Nullable AckBatch> CURRENT = new ThreadLocal<>();

    private final Set<Runnable> deferredTasks = new LinkedHashSet<>();

    private AckBatch() {}

    /** Runs the action as one batch on this thread, and then runs the tasks that the action has deferred. */
    public static void run(Runnable action) {
        AckBatch batch = new AckBatch();
        CURRENT.set(batch);
        try {
            action.run();
        } finally {
            CURRENT.remove();
            batch.deferredTasks.forEach(Runnable::run);
        }
    }

    /**
     * Runs the task once at the end of this thread's batch, however often it is added. Outside a batch, runs it
     * immediately.
     */
    public static void runAtEnd(Runnable task) {
        AckBatch batch = CURRENT.get();
        if (batch == null) {
            task.run();
        } else {
            batch.deferredTasks.add(task);
        }
    }
}
