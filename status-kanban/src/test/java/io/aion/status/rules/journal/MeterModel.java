package io.aion.status.rules.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates the readings of one meter, and checks the outputs that they must produce. The model is independent of the
 * rules' implementation. Times are in milliseconds.
 */
final class MeterModel {

    private record Reading(long number, long time, long counter, boolean hot) {}

    final String name;
    private final long lag;
    private final List<Reading> readings = new ArrayList<>();

    /** Creates a meter whose readings arrive {@code lag} milliseconds late. */
    MeterModel(String name, long lag) {
        this.name = name;
        this.lag = lag;
    }

    /** Returns the reading that arrives now. The last reading ends the running state and is never hot. */
    Map<String, ?> read(long now, Random random, boolean last) {
        Reading before = readings.isEmpty() ? new Reading(0, 0, 1_000, false) : readings.getLast();
        Reading next = new Reading(
                before.number() + 1,
                now - lag,
                before.counter() + random.nextInt(4),
                !last && before.hot() != (random.nextInt(4) == 0));
        readings.add(next);
        Map<String, @Nullable Object> metadata = new HashMap<>(Map.of(
                "m", name, "n", next.number(), "at", next.time(), "c", next.counter(), "raw", next.hot() ? 9 : 1));
        metadata.put("s", last ? null : "run");
        return metadata;
    }

    /** Checks the windows' rows. With {@code gapless}, every window has a row, even one without readings. */
    void checkRows(List<?> rows, boolean gapless) {
        List<Long> numbers = new ArrayList<>();
        long increase = 0;
        long millis = 0;
        for (Object row : rows) {
            long start = time(row, "window", "start");
            long end = time(row, "window", "end");
            for (Object number : (List<?>) at(row, "n", "list")) {
                numbers.add((Long) number);
                assertThat(readings.get(((Long) number).intValue() - 1).time())
                        .as("a reading of %s", row)
                        .isBetween(start, end - 1);
            }
            increase += at(row, "c", "increase") instanceof Long rise ? rise : 0;
            millis += at(row, "s", "seconds", "run") instanceof Number seconds
                    ? Math.round(seconds.doubleValue() * 1_000)
                    : 0;
        }
        numbers.sort(null);
        long lasted = readings.getLast().time() - readings.getFirst().time();
        assertThat(numbers)
                .as("each reading of %s counts once", name)
                .isEqualTo(readings.stream().map(Reading::number).toList());
        assertThat(increase)
                .as("each step of %s counts once", name)
                .isEqualTo(readings.getLast().counter() - readings.getFirst().counter());
        assertThat(millis).as("each second of %s counts once", name).isBetween(gapless ? lasted : 0, lasted);
    }

    /** Checks the alarms. A hot period of at least {@code certainMillis} must raise one with any settings. */
    void checkAlarms(List<?> alarms, long certainMillis) {
        Map<Long, Long> hotPeriods = new HashMap<>();
        long since = 0;
        boolean hot = false;
        for (Reading reading : readings) {
            if (hot) {
                hotPeriods.put(since, reading.time());
            } else {
                since = reading.time();
            }
            hot = reading.hot();
        }
        assertThat(alarms.size()).as("each alarm of %s is cleared", name).isEven();
        NavigableMap<Long, Long> raised = new TreeMap<>();
        for (int i = 0; i < alarms.size(); i += 2) {
            assertThat(at(alarms.get(i), "alarm", "state") + " " + at(alarms.get(i + 1), "alarm", "state"))
                    .isEqualTo("raised cleared");
            assertThat(raised.put(time(alarms.get(i), "alarm", "since"), (Long) at(alarms.get(i + 1), "at")))
                    .as("raised twice")
                    .isNull();
        }
        assertThat(raised.keySet()).as("each alarm of %s has a cause", name).isSubsetOf(hotPeriods.keySet());
        hotPeriods.forEach((from, until) -> {
            Map.Entry<Long, Long> alarm = raised.floorEntry(from);
            assertThat(until - from < certainMillis || (alarm != null && alarm.getValue() >= until))
                    .as("the heat of %s from %d is an alarm", name, from)
                    .isTrue();
        });
    }

    /** Returns the value at a path, or an empty string if there is none. */
    static Object at(Object json, String... path) {
        Object value = json;
        for (String key : path) {
            value = ((Map<?, ?>) value).get(key) instanceof Object found ? found : "";
        }
        return value;
    }

    private static long time(Object json, String... path) {
        return Instant.parse((String) at(json, path)).toEpochMilli();
    }
}
