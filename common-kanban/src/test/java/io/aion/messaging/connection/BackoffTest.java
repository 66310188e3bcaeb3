package io.aion.messaging.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the exponential backoff between retries. */
class BackoffTest {

    @Test
    void pausesGrowUpToTheLimitUntilReset() {
        // The first pause, the longest pause, and the growth factor.
        Backoff pauses = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10), 2);
        assertThat(pauses.next()).hasMillis(100);
        assertThat(pauses.next()).hasMillis(200);
        for (int i = 3; i < 7; i++) {
            pauses.next();
        }
        assertThat(pauses.next()).hasMillis(6_400); // the seventh pause: 100 ms * 2^6
        assertThat(pauses.next()).hasSeconds(10);
        for (int i = 0; i < 100; i++) {
            pauses.next();
        }
        assertThat(pauses.next()).hasSeconds(10);
        pauses.reset();
        assertThat(pauses.next()).hasMillis(100);
    }
}
