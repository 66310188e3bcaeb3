package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests which microservices decide when a rule sends: its "timing sources". The pipeline is a PLC reader ("press")
 * followed by two rules ("first" and "second"). A filter passes only some readings, and a window sends on its own
 * clock.
 */
class TimingSourcesTest {

    private static final String CONVERT = "compute: {set: {w: kw * 1000}}";
    private static final String FILTER = "compute: {where: kw > 5}";
    private static final String WINDOW = "window: {every: 5s, fields: {kw: [max]}}";

    @Test
    void readerIsATimingSourceOnlyIfBothRulesForwardEachReading() {
        assertThat(sourcesBehind(CONVERT, CONVERT)).containsExactly("second", "first", "press");
        assertThat(sourcesBehind(CONVERT, FILTER)).containsExactly("second", "first");
        assertThat(sourcesBehind(FILTER, CONVERT)).containsExactly("second", "first");
        assertThat(sourcesBehind(WINDOW, CONVERT)).containsExactly("second", "first");
        assertThat(sourcesBehind(CONVERT, WINDOW)).containsExactly("second");
    }

    /** Returns the timing sources of the second rule, given the settings of both rules. */
    private static Stream<String> sourcesBehind(String first, String second) {
        ServicesFile file = ServicesParser.parse(
                        """
                microservices:
                  press:
                    readyMade: {modbus: {host: plc, onlyChanges: yes, read: {kw: 40001 INT}}}
                    nextService: {default: [{name: first}]}
                  first:
                    readyMade: {%s}
                    nextService: {default: [{name: second}]}
                  second:
                    readyMade: {%s}
                """.formatted(first, second).getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        return new SourceGraph(file)
                .timingSources(file.microservice("second").orElseThrow()).stream()
                        .map(Microservice::name);
    }
}
