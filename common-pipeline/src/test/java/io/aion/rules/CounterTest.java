package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CounterTest {

    @Test
    void aDipBooksNothing() {
        gives(1, "52000.5 52001.0 52000.9 52001.5");
        gives(2, "52000 52001 0 52002");
        gives(1, "52000 52001 0 0 0 52001");
        gives(2, "52000 52001 31000 52002");
        gives(2, "52000 52001 50000 52002");
        gives(2, "100 101 98 99 102");
    }

    @Test
    void aRestartAndAWrapCount() {
        gives(3, "40000 40001 0 1 2");
        gives(901, "40000 40001 900 900");
        gives(10_536, "60000 5000");
        gives(902, "40000 40001 900 901");
        gives(10, "65530 65535 0 4");
        gives(200, "0 50 100 0 50 100");
        gives(3, "0 1 0 1 0 1");
    }

    @Test
    void aWindowTakesBackAWrongReadingThatLookedRight() {
        assertThat(total("1h", "40000 40001 7 40002")).isEqualTo(2);
        assertThat(total("1h", "40000 40001 65535 40002")).isEqualTo(2);
    }

    private static void gives(double total, String values) {
        assertThat(total("1h", values)).as("%s in one window", values).isEqualTo(total);
        assertThat(total("1s", values)).as("%s in a window each", values).isEqualTo(total);
    }

    private static double total(String every, String values) {
        RuleBench bench =
                new RuleBench("window: {every: " + every + ", fields: {v: [increase]}, counterBits: {v: 16}}");
        long time = 0;
        for (String value : values.split(" ", -1)) {
            bench.live(time, "{v: " + value + "}");
            time += 1_000;
        }
        return bench.until(4_000_000).take("v.increase").stream()
                .mapToDouble(one -> ((Number) one).doubleValue())
                .sum();
    }
}
