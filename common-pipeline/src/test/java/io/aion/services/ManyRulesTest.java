package io.aion.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the static checks stay quick for a large file. It measures processor time, which other tests don't affect. */
class ManyRulesTest {

    private static final String LINK =
            "  r%1$d: {readyMade: {compute: {by: machine.name, keep: {k%1$d: 0}, set: {k%1$d: k%1$d + heat}}}, nextService: {default: [{name: r%2$d}]}}\n";

    @Test
    void chainOf300RulesIsCheckedToItsEndInSeconds() {
        String yaml = """
                microservices:
                  plc:
                    readyMade: {modbus: {machines: {a: {host: a}, b: {host: b}}, read: {heat: 40001}}}
                    nextService: {default: [{name: r0}]}
                  r300: {readyMade: {window: {every: 1m, fields: {heat: [mean]}}}}
                """
                + IntStream.range(0, 300)
                        .mapToObj(n -> LINK.formatted(n, n + 1))
                        .collect(Collectors.joining());
        long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();

        ParsedServices parsed = ServicesParser.parse(yaml.getBytes(UTF_8), "services.yml");
        new SourceGraph(parsed.file().orElseThrow()).badValueWarnings(_ -> List.of());

        assertThat(Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos))
                .isLessThan(Duration.ofSeconds(15));
        assertThat(parsed.faults())
                .singleElement()
                .asString()
                .contains("'r300' mixes kanban with different values of 'machine.name'");
    }
}
