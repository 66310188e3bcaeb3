package io.aion.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import io.aion.text.TimeSpans;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the spellings of durations in services.yml. The second argument of {@code tryParse} is the unit of a bare
 * number.
 */
class TimeSpansTest {

    /** Settings that take a duration in place of %s. Tests refer to them by index. */
    private static final List<String> KEYS = List.of(
            "interval: %s", // 0
            "cycle: %s", // 1
            "personalData: {keep: %s}", // 2
            "readyMade: {s7: {host: p, read: {a: MW0}, every: %s}}", // 3
            "readyMade: {alarm: {when: a > 1, for: %s}}", // 4
            "readyMade: {window: {every: %s, fields: {a: [mean]}}}", // 5
            "readyMade: {sql: {url: 'sqlite:a.db', table: t, keep: %s}}"); // 6

    @Test
    void everyKeyAcceptsEverySpelling() {
        for (String text :
                List.of("90s", "1.5m", "1,5 Minuten", "90000ms", "90000000us", "90 SECONDS", "1.5分", "0.025 hours")) {
            assertThat(TimeSpans.parse(text)).as(text).hasSeconds(90);
            KEYS.forEach(key -> assertThat(parse(key, text)).as(key, text).isPresent());
        }
    }

    @Test
    void aBareNumberNeedsTheUnitOfItsKey() {
        assertThat(TimeSpans.tryParse("1.5", "s")).contains(Duration.ofMillis(1_500));
        // Only 'interval' and the S7 connector's 'every' have a default unit.
        assertThat(KEYS).filteredOn(key -> parse(key, "90").isPresent()).containsExactly(KEYS.get(0), KEYS.get(3));
    }

    @Test
    void invalidOrAmbiguousDurationsAreRejected() {
        for (String text : List.of("", "s", "-1s", "1,500s", "1h30m", "1y", "1.s", "9999999999s")) {
            assertThat(TimeSpans.tryParse(text, "s")).as(text).isEmpty();
        }
        assertThat(parse(KEYS.get(2), "6M")).as("may mean months").isEmpty();
        assertThat(parse(KEYS.get(4), "500us")).as("rules count milliseconds").isEmpty();
        assertThat(parse(KEYS.get(6), "0s")).isEmpty();
    }

    @Test
    void connectorGetsADurationInSecondsUnlessItsSpellingIsPlain() {
        ReadyMade spelledOut =
                parse(KEYS.get(6), "1.5 days").orElseThrow().readyMade().orElseThrow();
        ReadyMade plain = parse(KEYS.get(6), "24h").orElseThrow().readyMade().orElseThrow();

        assertThat(spelledOut.toJson(spelledOut.scalarValues())).contains("\"keep\":\"129600s\"");
        assertThat(plain.toJson(plain.scalarValues())).contains("\"keep\":\"24h\"");
    }

    /** Returns a microservice with the text as the setting's duration, or empty if the parser rejects it. */
    private static Optional<Microservice> parse(String key, String text) {
        String yaml = "microservices: {a: {" + key.formatted("'" + text + "'") + "}}";
        return ServicesParser.parse(yaml.getBytes(UTF_8), "services.yml")
                .file()
                .flatMap(file -> file.microservice("a"));
    }
}
