package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit on wrong passwords. {@code tryBegin(address, user)} returns whether an attempt is allowed, and counts
 * it as a failure unless {@code recordSuccess} follows. "a" to "d" are client addresses.
 */
class AttemptLimiterTest {

    private Instant now = Instant.EPOCH;
    /**
     * Allows 2 failures per address in 15 minutes, and three times as many per user. Tracks at most 8 addresses and
     * users in total.
     */
    private final AttemptLimiter attempts =
            new AttemptLimiter(new AttemptLimiter.AttemptLimits(2, Duration.ofMinutes(15), 8), () -> now);

    @Test
    void addressIsBlockedAfterTooManyWrongPasswords() {
        assertThat(attempts.tryBegin("a", "anna")).isTrue();
        assertThat(attempts.tryBegin("a", "otto")).isTrue();
        assertThat(attempts.tryBegin("a", "emil")).isFalse();
        assertThat(attempts.tryBegin("b", "anna")).isTrue();
        now = now.plus(Duration.ofMinutes(15));
        assertThat(attempts.tryBegin("a", "emil")).isTrue();
    }

    @Test
    void singleAddressCannotLockAUserOut() {
        for (String address : new String[] {"a", "a", "a", "b", "b", "b"}) {
            attempts.tryBegin(address, "anna");
        }
        assertThat(attempts.tryBegin("c", "anna")).isTrue();
        assertThat(attempts.tryBegin("c", "anna")).isTrue();
        assertThat(attempts.tryBegin("d", "anna")).as("three addresses do").isFalse();
    }

    @Test
    void withoutAnAddressOnlyTheUserIsBlocked() {
        for (int i = 0; i < 6; i++) {
            assertThat(attempts.tryBegin("", "anna")).isTrue();
        }
        assertThat(attempts.tryBegin("", "anna")).isFalse();
        assertThat(attempts.tryBegin("", "otto")).isTrue();
    }

    @Test
    void correctPasswordNeitherCountsNorResetsTheFailures() {
        for (int i = 0; i < 10; i++) {
            assertThat(attempts.tryBegin("a", "anna")).isTrue();
            attempts.recordSuccess("a", "anna");
        }
        attempts.tryBegin("a", "otto");
        attempts.tryBegin("a", "anna");
        attempts.recordSuccess("a", "anna");
        attempts.tryBegin("a", "otto");
        assertThat(attempts.tryBegin("a", "anna")).isFalse();
    }

    /** Invented names must not exhaust the memory. */
    @Test
    void numberOfTrackedNamesAndAddressesIsLimited() {
        attempts.tryBegin("a", "anna");
        attempts.tryBegin("a", "anna");
        for (int i = 0; i < 3; i++) {
            attempts.tryBegin("other " + i, "made up " + i);
        }
        assertThat(attempts.tryBegin("a", "anna")).isFalse();
        // All 8 entries are in use, so this evicts the oldest: "a" and "anna".
        attempts.tryBegin("one more", "made up");
        assertThat(attempts.tryBegin("a", "anna")).isTrue();
    }
}
