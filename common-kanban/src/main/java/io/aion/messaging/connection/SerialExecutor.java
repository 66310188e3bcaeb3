package io.aion.messaging.connection;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs its tasks in order, one at a time, on the threads of another executor. A task must not throw. */
final class SerialExecutor implements Executor {
    private final Executor delegate;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean running;

    SerialExecutor(Executor delegate) {
        this.delegate = delegate;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            tasks.add(task);
            if (running) {
                return;
            }
            running = true;
        }
        delegate.execute(this::runAll);
    }

    private void runAll() {
        for (Runnable task = pollNextTask(); task != null; task = pollNextTask()) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable pollNextTask() {
        running = !tasks.isEmpty();
        return tasks.poll();
    }
}
