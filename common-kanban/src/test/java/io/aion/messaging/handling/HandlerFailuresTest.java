package io.aion.messaging.handling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the one-line description of a message handler's exception, and the hints for fixing it. The second argument of
 * {@code describe} is the class that called the handler.
 */
class HandlerFailuresTest {

    @Test
    void descriptionNamesApplicationFramesAndSkipsLibraryFrames() {
        Throwable failure = thrownThrough(
                "no",
                "java.lang.Integer",
                "com.fasterxml.jackson.Parser",
                "com.example.rows.Row",
                "com.example.watch.Watch",
                "org.springframework.aop.Advice",
                "com.example.watch.Watch$$SpringCGLIB$$0",
                "jdk.internal.reflect.Accessor",
                "io.aion.spring.client.ListenerMethod",
                "io.aion.client.MicroserviceClient",
                KanbanReceiver.class.getName(),
                "com.rabbitmq.client.Dispatcher");

        assertThat(HandlerFailures.describe(failure, KanbanReceiver.class))
                .isEqualTo("java.lang.IllegalStateException: no at com.example.rows.Row.run(A.java:7),"
                        + " from com.example.watch.Watch.run(A.java:7)");
    }

    @Test
    void longMessageIsShortenedAndKeepsTheSourceLine() {
        Throwable failure = thrownThrough("x".repeat(9_000), "java.lang.Integer", "Watch");

        assertThat(HandlerFailures.describe(failure, KanbanReceiver.class))
                .hasSizeLessThan(3_900)
                .endsWith("x ... at Watch.run(A.java:7)");
    }

    @Test
    void descriptionNamesTheRootCauseAndItsLine() {
        Throwable root = thrownThrough("locked", "org.postgresql.Driver", "shop.Table", "shop.Stock");
        Throwable failure = thrownThrough("no", "shop.Stock", "io.github.Retry", "shop.Stock$$SpringCGLIB$$0")
                .initCause(new RuntimeException("between", root));

        assertThat(HandlerFailures.describe(failure, KanbanReceiver.class))
                .isEqualTo("java.lang.IllegalStateException: no at shop.Stock.run(A.java:7);"
                        + " caused by java.lang.IllegalStateException: locked at shop.Table.run(A.java:7)");
    }

    @Test
    void anObservationBehindAnInterfaceProxyIsNotTheHandler() {
        Throwable failure = thrownThrough(
                "no", "shop.Stock", "io.micrometer.observation.aop.ObservedAspect", "jdk.proxy2.$Proxy71");

        assertThat(HandlerFailures.describe(failure, KanbanReceiver.class)).endsWith("no at shop.Stock.run(A.java:7)");
    }

    @Test
    void aFailedCommitNamesTheProxiedMethod() {
        Throwable failure = thrownThrough("duplicate", "org.hibernate.Session", "shop.Stock$$SpringCGLIB$$0");

        assertThat(HandlerFailures.describe(failure, KanbanReceiver.class)).contains(" at shop.Stock$$");
    }

    @Test
    void hintsNameTheSettingThatHelps() {
        assertThat(HandlerFailures.hint(new RuntimeException(new java.net.ConnectException())))
                .contains("java.net.ConnectException", "aion.microservice.outage-exceptions");
        assertThat(HandlerFailures.hint(new OutOfMemoryError())).contains("-Xmx", "JAVA_HEAP");
        assertThat(HandlerFailures.hint(new IllegalStateException())).isEmpty();
    }

    /** Returns an exception with one frame, {@code run(A.java:7)}, for each class. The innermost class comes first. */
    private static Throwable thrownThrough(String message, String... classes) {
        Throwable failure = new IllegalStateException(message);
        failure.setStackTrace(Stream.of(classes)
                .map(name -> new StackTraceElement(name, "run", "A.java", 7))
                .toArray(StackTraceElement[]::new));
        return failure;
    }
}
