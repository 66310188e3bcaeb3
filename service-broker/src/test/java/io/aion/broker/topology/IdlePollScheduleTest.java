package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdlePollScheduleTest {

    private static final Duration RESYNC = Duration.ofSeconds(2);

    @Test
    void routesAreReadTwiceAMinuteUntilThereIsWork() {
        IdlePollSchedule pace = new IdlePollSchedule();
        List<Long> routesRead = new ArrayList<>();
        for (long second = 0; second < 120; second += pace.nextDelay(RESYNC).toSeconds()) {
            if (!pace.canSkipRoutes()) {
                routesRead.add(second);
            }
            pace.recordPoll(true);
        }
        assertThat(routesRead).startsWith(0L, 2L).endsWith(26L, 28L, 56L, 84L, 112L);

        pace.recordPoll(false);
        assertThat(pace.canSkipRoutes()).isFalse();
        assertThat(pace.nextDelay(RESYNC)).isEqualTo(RESYNC);
    }
}
