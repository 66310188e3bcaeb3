package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests windows with {@code every: 1d} in a time zone. The bench starts on 2 March 2026 at 8:00 UTC. */
class DailyWindowTest {

    private static final long HOUR = 3_600_000;
    private static final String DAILY = "window: {every: 1d, fields: {parts: [sum]}}";
    private static final String TOKYO = "\ntimeZone: Asia/Tokyo";

    private static long at(String time) {
        return OffsetDateTime.parse(time).toInstant().toEpochMilli() - RuleBench.ZERO;
    }

    /** Returns the day, the length in hours, and the sum of each result. */
    private static List<String> days(RuleBench bench) {
        return bench.take().stream()
                .map(RuleOutput::metadata)
                .map(result -> Metadata.get(result, "window.day") + " " + number(result, "window.seconds") / 3_600
                        + "h " + number(result, "parts.sum"))
                .toList();
    }

    private static long number(Map<String, Object> result, String path) {
        return Metadata.get(result, path) instanceof Number number ? number.longValue() : 0;
    }

    private static RuleBench morningInTokyo(String file) {
        return new RuleBench(file)
                .live(at("2026-03-03T08:00+09:00"), "{parts: 100}")
                .live(at("2026-03-03T10:00+09:00"), "{parts: 7}")
                .until(72 * HOUR);
    }

    @Test
    void aDayStartsAtLocalMidnight() {
        for (String file : List.of(
                DAILY + TOKYO,
                DAILY.replace("1d", "24h") + TOKYO,
                DAILY.replace("1d", "1d, timeZone: Asia/Tokyo"),
                DAILY.replace("every: 1d", "cron: '0 0 * * *', timeZone: Asia/Tokyo") + "\ntimeZone: Europe/Berlin")) {
            assertThat(days(morningInTokyo(file))).as(file).containsExactly("2026-03-03 24h 107");
            assertThat(RuleBench.parse(file).faults()).isEmpty();
        }
    }

    @Test
    void checkWarnsOfHoursThatSpanLocalMidnight() {
        String file = DAILY + "\n  hours: {readyMade: {" + DAILY.replace("1d", "1h")
                + "}, nextService: {default: [{name: a}]}}";

        assertThat(RuleBench.parse(file + "\ntimeZone: Asia/Kolkata").faults())
                .asString()
                .contains("'hours' spans midnight");
        assertThat(RuleBench.parse(file + TOKYO).faults()).isEmpty();
    }

    @Test
    void aWindowCanKeepUtcDays() {
        String file = DAILY.replace("1d", "1d, timeZone: UTC") + TOKYO;

        assertThat(days(morningInTokyo(file))).containsExactly("2026-03-02 24h 100", "2026-03-03 24h 7");
        assertThat(RuleBench.parse(file.replace("1d", "8h")).faults()).isEmpty();
        assertThat(RuleBench.parse(file.replace("UTC", "Mars")).faults().toString())
                .contains("is not a time zone");
    }

    @Test
    void otherLengthsStayAlignedToUtc() {
        for (String length : List.of("12h", "2d")) {
            String file = DAILY.replace("1d", length) + TOKYO;

            assertThat(morningInTokyo(file).until(96 * HOUR).take("window.start"))
                    .isNotEmpty()
                    .allMatch(start -> start.toString().matches(".*T(00|12):00:00.000Z"));
            assertThat(RuleBench.parse(file).faults().toString()).contains("midnight in UTC");
        }
    }

    @Test
    void aDayHas23Or25HoursWhenTheClocksChange() {
        RuleBench bench = new RuleBench(DAILY + "\ntimeZone: Europe/Berlin")
                .live(at("2026-03-29T23:30+02:00"), "{parts: 1}")
                .live(at("2026-10-25T00:00+02:00"), "{parts: 2}")
                .live(at("2026-10-25T23:30+01:00"), "{parts: 3}")
                .until(at("2026-10-27T00:00Z"));

        assertThat(days(bench)).containsExactly("2026-03-29 23h 1", "2026-10-25 25h 5");
    }

    @Test
    void anOpenUtcDayContinuesAndNoDayIsReportedTwice() {
        Map.of(
                        "Asia/Tokyo", List.of("2026-03-02 24h 16", "2026-03-03 15h 15", "2026-03-04 24h 24"),
                        "America/New_York", List.of("2026-03-01 24h 16", "2026-03-02 5h 5", "2026-03-03 24h 24"))
                .forEach((zone, expected) -> {
                    for (String window : List.of(DAILY, DAILY.replace("1d", "1d, empty: yes"))) {
                        RuleBench bench = new RuleBench(window);
                        for (int hour = 0; hour < 60; hour++) {
                            bench.live(hour * HOUR, "{parts: 1}");
                            if (hour % 20 == 4) {
                                bench.change(window + "\ntimeZone: " + zone);
                            }
                        }

                        assertThat(days(bench)).as(zone).isEqualTo(expected);
                    }
                });
    }

    @Test
    void countersAndDurationsAddUpAcrossAnUpgradeAndARollback() {
        String window = "window: {every: 1d, empty: yes, fields: {parts: [increase], state: [seconds]}}";
        for (int hoursPerChange : List.of(5, 17, 30)) {
            RuleBench bench = new RuleBench(window);
            for (int hour = 0; hour <= 100; hour++) {
                bench.live(hour * HOUR, "{parts: " + hour + ", state: " + (hour < 100 ? "run" : "stop") + "}");
                if (hour % hoursPerChange == 0) {
                    bench.change(hour / hoursPerChange % 2 == 0 ? window + TOKYO : window);
                }
            }
            List<Map<String, Object>> results = bench.until(200 * HOUR).take().stream()
                    .map(RuleOutput::metadata)
                    .toList();

            assertThat(total(results, "parts.increase")).isEqualTo(100);
            assertThat(total(results, "state.seconds.run")).isEqualTo(100 * 3_600);
        }
    }

    @Test
    void aDailyWindowCountsEachResultOfAnotherOnce() {
        for (String first : List.of(DAILY, DAILY.replace("1d", "1h"))) {
            String second = "window: {every: 1d, wait: 1m, fields: {parts.sum: [sum]}}";
            RuleBench upstream = new RuleBench(first);
            RuleBench downstream = new RuleBench(second);
            for (int hour = 0; hour < 150; hour++) {
                if (hour < 80) {
                    upstream.live(hour * HOUR, "{parts: 1}");
                }
                if (hour == 30) {
                    upstream.change(first + TOKYO);
                    downstream.change(second + TOKYO);
                }
                downstream.until(hour * HOUR + 1_000);
                upstream.until(hour * HOUR + 1_000)
                        .take()
                        .forEach(result -> downstream.old(result.time() - RuleBench.ZERO, result.kanban()));
            }

            assertThat(total(
                            downstream.take().stream().map(RuleOutput::metadata).toList(), "parts.sum.sum"))
                    .isEqualTo(80);
        }
    }

    private static long total(List<Map<String, Object>> results, String path) {
        return results.stream()
                .filter(result -> Metadata.has(result, path))
                .mapToLong(result -> number(result, path))
                .sum();
    }
}
