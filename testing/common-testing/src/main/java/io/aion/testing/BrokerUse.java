package io.aion.testing;

import org.jspecify.annotations.Nullable;

/**
 * Holds that every test class which reaches a RabbitMQ is marked with {@link OnRabbitMq}: else it would run on one version
 * only, and nobody would know. Found by doing and not by reading the sources, so that no helper in between hides one.
 */
final class BrokerUse {

    private record Running(String testClass, boolean marked) {}

    /** Of the test's own thread and of those that it starts: classes run at the same time. */
    private static final InheritableThreadLocal<@Nullable Running> RUNNING = new InheritableThreadLocal<>();

    private BrokerUse() {}

    static void running(String testClass, boolean marked) {
        RUNNING.set(new Running(testClass, marked));
    }

    /**
     * The test class that runs in this thread reaches a RabbitMQ.
     *
     * @throws IllegalStateException if it is not marked
     */
    static void check() {
        Running running = RUNNING.get();
        if (running != null && !running.marked()) {
            throw new IllegalStateException(running.testClass()
                    + " uses a RabbitMQ: mark the class with @OnRabbitMq, so that it is tested on every version");
        }
    }
}
