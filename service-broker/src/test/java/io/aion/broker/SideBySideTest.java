package io.aion.broker;

import io.aion.spring.ServiceProgram;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;

/** Test classes of one JVM start their services at the same moment, which Surefire's settings in the root pom allow. */
class SideBySideTest {

    /** Where each start sets Logback up anew, about one in 25 fails. */
    private static final int STARTS = 200;

    static class Empty {}

    @Test
    void servicesThatStartAtOnceAllStart() throws Exception {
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
