package io.aion.broker;

import io.aion.spring.ServiceProgram;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;

/** Checks that services can start concurrently in one JVM, because Surefire runs test classes in parallel. */
class SideBySideTest {

    /** If each start reinitializes Logback, about one start in 25 fails. */
    private static final int STARTS = 200;

    static class Empty {}

    @Test
    void concurrentStartsAllSucceed() throws Exception {
        Callable<Void> start = () -> {
            ServiceProgram.of(Empty.class, "service-broker")
                    .web(WebApplicationType.NONE)
                    .logStartupInfo(false)
                    .run()
                    .close();
            return null;
        };
        try (ExecutorService classes = Executors.newFixedThreadPool(4)) {
            for (Future<Void> started : classes.invokeAll(Collections.nCopies(STARTS, start))) {
                started.get();
            }
        }
    }
}
