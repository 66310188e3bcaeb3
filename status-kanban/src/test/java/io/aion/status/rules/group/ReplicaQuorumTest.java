package io.aion.status.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests how many Redis replicas must confirm a commit before the rules (built-in processing steps) continue.
 * {@code countToAwait} takes the number of replicas that Redis lists, and {@code accepts} takes the number that
 * confirmed and the time in ms. The quorum waits 5 s for one of several replicas, and 20 s for the last one.
 */
class ReplicaQuorumTest {

    /** A quorum without Sentinel. */
    private final ReplicaQuorum quorum = new ReplicaQuorum(false);

    @Test
    void singleRedisNeedsNoReplicaConfirmation() {
        assertThat(quorum.countToAwait(0)).isZero();
        assertThat(quorum.hasNoReplica()).isFalse();
    }

    @Test
    void withSentinelAReplicaIsRequiredBeforeOneWasSeen() {
        assertThat(new ReplicaQuorum(true).accepts(0, 0)).isFalse();
    }

    @Test
    void aSilentReplicaDelaysOneCommitAndCountsAgainOnceItConfirms() {
        assertThat(quorum.countToAwait(2)).isEqualTo(2);
        assertThat(quorum.accepts(1, 0)).isFalse();
        assertThat(quorum.accepts(1, 4_999)).isFalse();
        assertThat(quorum.accepts(1, 5_000)).isTrue();

        assertThat(quorum.countToAwait(2)).as("Redis still lists it").isEqualTo(2);
        assertThat(quorum.accepts(1, 6_000)).isTrue();
        assertThat(quorum.hasNoReplica()).isFalse();

        assertThat(quorum.accepts(2, 7_000)).isTrue();
        assertThat(quorum.accepts(1, 8_000)).isFalse();
    }

    @Test
    void afterTwentySecondsWithoutAnyReplicaTheRulesContinueWithAnAlert() {
        quorum.countToAwait(1);
        assertThat(quorum.accepts(0, 1_000)).isFalse();
        assertThat(quorum.accepts(0, 20_999)).isFalse();
        assertThat(quorum.hasNoReplica()).isFalse();
        assertThat(quorum.accepts(0, 21_000)).isTrue();
        assertThat(quorum.hasNoReplica()).isTrue();
        assertThat(quorum.countToAwait(0)).isZero();

        assertThat(quorum.accepts(quorum.countToAwait(1), 30_000)).isTrue();
        assertThat(quorum.hasNoReplica()).isFalse();
    }
}
