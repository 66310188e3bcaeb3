package io.aion.testing;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a server to a test class that is not marked for it. Without {@link OnServers}, {@code mvn test} would need that server.
 * Without {@link OnRabbitMq}, the class would run on one version only. The check runs at each use, so that no helper class hides one.
 */
final class ServerUse {

    private record Running(String testClass, Set<String> tags) {}

    /** Holds the test class for its thread and that thread's children, because classes run in parallel. */
    private static final InheritableThreadLocal<@Nullable Running> RUNNING = new InheritableThreadLocal<>();

    private ServerUse() {}

    static void running(String testClass, Set<String> tags) {
        RUNNING.set(new Running(testClass, tags));
    }

    /** Throws {@link IllegalStateException} unless the test class of this thread has {@link OnRabbitMq}. */
    static void checkRabbitMq() {
        require(
                OnRabbitMq.TAG,
                "uses a RabbitMQ: mark the class with @OnRabbitMq, so that it is tested on every version");
    }

    /** Throws {@link IllegalStateException} unless the test class of this thread has {@link OnServers}. */
    static void checkServer() {
        require(OnServers.TAG, "uses a server: mark the class with @OnServers, so that `mvn test` needs none");
    }

    private static void require(String tag, String advice) {
        Running running = RUNNING.get();
        if (running != null && !running.tags().contains(tag)) {
            throw new IllegalStateException(running.testClass() + " " + advice);
        }
    }
}
