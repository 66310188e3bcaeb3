package io.aion.send.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.message.TrailHeaders;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KanbanLocalizerTest {

    private static final long HOUR = 3_600_000_000L;

    /**
     * Otherwise a flow that returns from a device with a different clock has hops that last hours, or end before they
     * start.
     */
    @Test
    void clockOffsetOfTheSenderChangesNoDuration() {
        long now = 100 * HOUR;
        for (long ahead : new long[] {-9 * HOUR, 0, 9 * HOUR}) {
            Map<String, Object> there = Map.of(
                    TrailHeaders.ENTERED, now + ahead - 50,
                    TrailHeaders.LEFT, now + ahead - 20,
                    TrailHeaders.SENT, now + ahead - 10,
                    TrailHeaders.INSTANCE_NUMBER, 2);
            assertThat(KanbanLocalizer.localizeHeaders(there, now))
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
