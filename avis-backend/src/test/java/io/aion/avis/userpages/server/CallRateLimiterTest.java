package io.aion.avis.userpages.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the token bucket that limits calls, here to 2 per second. */
class CallRateLimiterTest {

    @Test
    void idleTimeAllowsABurstOfAtMostOneSecondsCalls() {
        AtomicLong nanos = new AtomicLong();
        CallRateLimiter rate = new CallRateLimiter(2, nanos::get);
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(List.of(rate.tryAcquire(), rate.tryAcquire(), rate.tryAcquire()))
                .containsExactly(true, true, false);
        nanos.addAndGet(Duration.ofMillis(500).toNanos());
        assertThat(List.of(rate.tryAcquire(), rate.tryAcquire())).containsExactly(true, false);
    }
}
