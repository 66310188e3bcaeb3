package io.aion.send.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.message.TrailHeaders;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how the timestamps of a kanban (message) from another device are shifted to the local clock, so that SENT
 * becomes the time of arrival. ENTERED and LEFT are when the sending microservice started and finished its work. All
 * times are in microseconds.
 */
class KanbanLocalizerTest {

    private static final long HOUR = 3_600_000_000L;

    /**
     * Otherwise a flow that returns from a device with a different clock has hops that last hours, or end before they
     * start.
     */
    @Test
    void clockOffsetOfTheSenderChangesNoDuration() {
        long now = 100 * HOUR;
        for (long clockOffset : new long[] {-9 * HOUR, 0, 9 * HOUR}) {
            Map<String, Object> remoteHeaders = Map.of(
                    TrailHeaders.ENTERED, now + clockOffset - 50,
                    TrailHeaders.LEFT, now + clockOffset - 20,
                    TrailHeaders.SENT, now + clockOffset - 10,
                    TrailHeaders.INSTANCE_NUMBER, 2);
            assertThat(KanbanLocalizer.localizeHeaders(remoteHeaders, now))
                    .isEqualTo(Map.of(
                            TrailHeaders.ENTERED,
                            now - 40,
                            TrailHeaders.LEFT,
                            now - 10,
                            TrailHeaders.SENT,
                            now,
                            TrailHeaders.INSTANCE_NUMBER,
                            2));
        }
        assertThat(KanbanLocalizer.localizeHeaders(Map.of(), now)).isEqualTo(Map.of(TrailHeaders.SENT, now));
    }
}
