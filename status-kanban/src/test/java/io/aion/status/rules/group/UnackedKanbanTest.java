package io.aion.status.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnackedKanbanTest {

    private final UnackedKanban held = new UnackedKanban();
    private final RedisSyncTracker sync = new RedisSyncTracker();
    private int acknowledged;
    private long now;

    @Test
    void whileTheDiskStallsNothingIsAcknowledgedAlsoUnderLoad() {
        commit(1);
        advance(3_000, true);
        commit(500);
        advance(30_000, true);
        assertThat(acknowledged).isZero();

        advance(2_000, false);
        assertThat(acknowledged).isEqualTo(501);
    }

    @Test
    void syncThatMayHaveStartedBeforeTheCommitDoesNotAcknowledgeIt() {
        commit(1);
        advance(5_000, true);
        advance(RedisSyncTracker.POLL_INTERVAL_MILLIS, false);
        advance(5_000, true);

        assertThat(acknowledged).isZero();
    }

    @Test
    void aRedisThatIsNeverIdleDoesNotStopTheRulesForEver() {
        commit(1);
        advance(61_000, true);

        assertThat(acknowledged).isOne();
    }

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            held.add(() -> acknowledged++, 100);
        }
        held.markCommitted(now);
    }

    private void advance(long millis, boolean syncing) {
        for (long end = now + millis; now < end; ) {
            now += RedisSyncTracker.POLL_INTERVAL_MILLIS;
            sync.recordPoll(syncing, now, now);
            held.acknowledge(sync.syncedUntil(), sync.isStalled());
        }
    }
}
