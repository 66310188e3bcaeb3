package io.aion.status.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests that handled kanban (messages) are acknowledged to RabbitMQ only after Redis has synced their commit to disk. A
 * commit counts as synced once two later polls, over a second apart, find no sync running, or after 60 s at the latest.
 */
class UnackedKanbanTest {

    private final UnackedKanban unacked = new UnackedKanban();
    private final RedisSyncTracker sync = new RedisSyncTracker();
    private int acknowledged;
    private long now;

    @Test
    void whileTheDiskStallsNothingIsAcknowledgedAlsoUnderLoad() {
        commit(1);
        advance(3_000, true);
        // With a healthy disk, this many would be acknowledged early.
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

    /** Adds this many kanban of 100 bytes each, and commits them now. */
    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            unacked.add(() -> acknowledged++, 100);
        }
        unacked.markCommitted(now);
    }

    /** Advances the time while polling Redis. Each poll finds a sync running if {@code syncing} is true. */
    private void advance(long millis, boolean syncing) {
        for (long end = now + millis; now < end; ) {
            now += RedisSyncTracker.POLL_INTERVAL_MILLIS;
            sync.recordPoll(syncing, now, now);
            unacked.acknowledge(sync.syncedUntil(), sync.isStalled());
        }
    }
}
