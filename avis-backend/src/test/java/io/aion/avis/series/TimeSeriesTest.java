package io.aion.avis.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.series.Curve.Point;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the downsampled 7-day history behind charts. {@code add} takes a timestamp, a value and the current time. A
 * curve has one point per time bucket ("step"), with the start, minimum, mean, maximum, and whether a gap precedes it.
 */
class TimeSeriesTest {

    private static final long NOW = Duration.ofDays(20_000).toMillis();
    private static final long MINUTE = 60_000;
    private static final List<Duration> SPANS =
            List.of(Duration.ofHours(1), Duration.ofHours(8), Duration.ofDays(1), Duration.ofDays(7));

    private final TimeSeries series = new TimeSeries();

    @Test
    void singlePeakShowsInEveryTimeRangeAndOldDaysExpire() {
        // The value is 100, except for one peak of 240, and 999 on the oldest day, which must expire.
        for (long at = NOW - Duration.ofDays(9).toMillis(); at < NOW; at += 2_500) {
            series.add(
                    at,
                    at == NOW - 10 * MINUTE
                            ? 240
                            : at < NOW - Duration.ofDays(8).toMillis() ? 999 : 100,
                    at);
        }
        for (Duration span : SPANS) {
            Curve curve = TimeSeries.parse(series.encodeAll()).curve(span, NOW);
            assertThat(curve).isEqualTo(series.curve(span, NOW));
            assertThat(curve.points())
                    .hasSize((int) (span.toMillis() / curve.step()))
                    .noneMatch(Point::gap);
            assertThat(curve.points())
                    .filteredOn(point -> point.max() > 100)
                    .singleElement()
                    .satisfies(point -> assertThat(point.min()).isEqualTo(100))
                    .satisfies(point -> assertThat(point.max()).isEqualTo(240));
        }
    }

    @Test
    void lateValueGoesIntoItsOwnBucketAndOverwritesNoNewerValues() {
        series.add(NOW, 1, NOW);
        series.add(NOW, 2, NOW);
        series.add(NOW, 6, NOW);
        // This late value is just outside the last hour. The 8-hour curve has it in the bucket of its minute.
        series.add(NOW - 60 * MINUTE - 5_000, 7, NOW);
        assertThat(series.curve(Duration.ofHours(1), NOW).points()).containsExactly(new Point(NOW, 1, 3, 6, false));
        assertThat(series.curve(Duration.ofHours(8), NOW).points())
                .extracting(Point::at)
                .containsExactly(NOW - 61 * MINUTE, NOW);
    }

    @Test
    void outageIsAGapButThePauseOfASlowSourceIsNot() {
        for (long every : List.of(1_000L, 7_000L, MINUTE)) {
            TimeSeries sampled = new TimeSeries();
            for (long ago = 50 * MINUTE; ago > 0; ago -= every) {
                // The outage lasts from 25 to 20 minutes ago.
                if (ago > 25 * MINUTE || ago < 20 * MINUTE) {
                    sampled.add(NOW - ago, 1, NOW);
                }
            }
            for (Duration span : SPANS.subList(0, 3)) {
                assertThat(sampled.curve(span, NOW).points())
                        .as("a value every %d ms in %s", every, span)
                        .filteredOn(Point::gap)
                        .hasSize(1);
            }
        }
    }
}
