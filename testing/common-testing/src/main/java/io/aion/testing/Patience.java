package io.aion.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Configures Awaitility for tests. The timeout exceeds what the slowest machine needs, because only a failing test
 * waits that long. An assertion that fails during polling is retried.
 */
public final class Patience {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Patience() {}

    /** Starts a wait with these settings. */
    public static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).ignoreExceptionsMatching(AssertionError.class::isInstance);
    }
}
