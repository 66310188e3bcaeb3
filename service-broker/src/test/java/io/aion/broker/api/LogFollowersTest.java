package io.aion.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the limit on the number of clients that follow a log, here 2. The clock counts nanoseconds. */
class LogFollowersTest {

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 2); // it may overflow
    private final LogFollowers followers = new LogFollowers(2, now::get);

    /** Otherwise disconnected clients could occupy all slots, because only a write reveals a disconnect. */
    @Test
    void longestIdleFollowerIsEvictedForANewOne() {
        LogFollowers.Follower first = followers.register();
        now.incrementAndGet();
        LogFollowers.Follower second = followers.register();
        now.addAndGet(5);
        first.markWritten();
        now.incrementAndGet();
        LogFollowers.Follower third = followers.register();
        assertThat(second.isClosed()).isTrue();
        assertThat(first.isClosed()).isFalse();
        assertThat(third.isClosed()).isFalse();
        assertThat(first.idleNanos()).isEqualTo(1);
    }

    @Test
    void closedFollowerFreesItsSlot() {
        LogFollowers.Follower first = followers.register();
        followers.register().close();
        followers.register();
        assertThat(first.isClosed()).isFalse();
    }
}
