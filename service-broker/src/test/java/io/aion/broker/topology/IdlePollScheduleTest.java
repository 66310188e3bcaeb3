package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code IdlePollSchedule} reduces the polling of RabbitMQ while there is no work. After 15 idle polls, the
 * interval doubles and only every seventh poll reads the routes.
 */
class IdlePollScheduleTest {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @Test
    void routesAreReadTwiceAMinuteUntilThereIsWork() {
        IdlePollSchedule schedule = new IdlePollSchedule();
        List<Long> routesReadAtSeconds = new ArrayList<>();
        for (long second = 0;
                second < 120;
                second += schedule.nextDelay(POLL_INTERVAL).toSeconds()) {
            if (!schedule.canSkipRoutes()) {
                routesReadAtSeconds.add(second);
            }
            schedule.recordPoll(true); // idle
        }
        assertThat(routesReadAtSeconds).startsWith(0L, 2L).endsWith(26L, 28L, 56L, 84L, 112L);

        schedule.recordPoll(false); // found work
        assertThat(schedule.canSkipRoutes()).isFalse();
        assertThat(schedule.nextDelay(POLL_INTERVAL)).isEqualTo(POLL_INTERVAL);
    }
}
