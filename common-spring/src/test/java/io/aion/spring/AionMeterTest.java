package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.spring.AionMeter.Kind;
import io.aion.spring.AionMeter.Tag;
import io.aion.testing.Generated;
import io.aion.topology.Names.Instance;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the catalog of AION's Micrometer metrics, and the limit on the number of instances that have metrics. */
class AionMeterTest {

    private final MeterRegistry registry = new SimpleMeterRegistry();

    /** Compares docs/reference/metrics.md with {@link AionMeter}. {@code -Daion.update=true} regenerates it. */
    @Test
    void everyMeterIsInTheDocs() throws IOException {
        PrometheusNamingConvention naming = new PrometheusNamingConvention();
        StringBuilder table = new StringBuilder("| Prometheus | kind | tags | meaning |\n|---|---|---|---|\n");
        for (AionMeter meter : AionMeter.values()) {
            Meter.Type type = switch (meter.kind()) {
                case COUNTER -> Meter.Type.COUNTER;
                case GAUGE -> Meter.Type.GAUGE;
                case TIMER -> Meter.Type.TIMER;
                case SUMMARY -> Meter.Type.DISTRIBUTION_SUMMARY;
            };
            String name = naming.name(meter.meterName(), type, meter.unit().isEmpty() ? null : meter.unit());
            boolean measured = meter.kind() == Kind.TIMER || meter.kind() == Kind.SUMMARY;
            boolean counted = meter.kind() == Kind.COUNTER && !name.endsWith("_total");
            table.append("| `%s%s` | %s | %s | %s |%n"
                    .formatted(
                            name,
                            measured ? "{_count,_sum,_max}" : counted ? "_total" : "",
                            meter.kind().name().toLowerCase(Locale.ROOT),
                            meter.tags().stream().map(Tag::key).collect(Collectors.joining(", ")),
                            meter.description()));
        }
        Generated.part(Path.of("../docs/reference/metrics.md"), "meters", table.toString());
    }

    /** Relies on the test above, which checks the table in the docs against the code. */
    @Test
    void alertsAndDashboardUseOnlyMetersThatExist() throws IOException {
        String table = Files.readString(Path.of("../docs/reference/metrics.md"));
        for (String file : List.of("prometheus-rules.yml", "grafana-dashboard.json")) {
            assertThat(Pattern.compile("aion_\\w+")
                            .matcher(Files.readString(Path.of("../config/monitoring", file)))
                            .results()
                            .map(MatchResult::group))
                    .as(file)
                    .isNotEmpty()
                    .allMatch(name -> table.contains("\n| `" + name + "` |"));
        }
    }

    @Test
    void namesAreUniqueAndStartWithAion() {
        assertThat(AionMeter.values()).extracting(AionMeter::meterName).doesNotHaveDuplicates();
        assertThat(AionMeter.values()).allMatch(meter -> meter.meterName().startsWith("aion."));
    }

    @Test
    void meterRejectsOtherTagsOrKindThanDeclared() {
        // IN is declared with more than one tag, and LOST as a gauge.
        assertThatThrownBy(() -> AionMeter.IN.counter(registry, "a")).hasMessageContaining("aion.kanban.in");
        assertThatThrownBy(() -> AionMeter.LOST.counter(registry)).hasMessageContaining("GAUGE");
    }

    @Test
    void boundedMetersFollowTheInstancesUpToTheLimit() {
        // At most 3 instances get a gauge. The gauge aion.meters.hidden counts the others.
        BoundedMeters<Instance> meters = new BoundedMeters<>(
                registry,
                "test",
                3,
                of -> List.of(AionMeter.RUNNING.gauge(registry, () -> 1, of.service(), "" + of.number())));
        meters.update(instances(1, 2));
        assertThat(instanceNumbersWithAGauge()).containsExactly("1", "2");
        meters.update(instances(0, 1, 2, 3, 4));
        // Existing meters stay, so that new instances do not interrupt a time series.
        assertThat(instanceNumbersWithAGauge()).containsExactly("0", "1", "2");
        assertThat(registry.get("aion.meters.hidden").gauge().value()).isEqualTo(2);
        meters.update(instances(2, 3));
        assertThat(instanceNumbersWithAGauge()).containsExactly("2", "3");
        assertThat(registry.get("aion.meters.hidden").gauge().value()).isZero();
        meters.update(List.of());
        assertThat(instanceNumbersWithAGauge()).isEmpty();
    }

    private static List<Instance> instances(int... numbers) {
        List<Instance> all = new ArrayList<>();
        for (int number : numbers) {
            all.add(new Instance("camera", number));
        }
        return all;
    }

    private List<String> instanceNumbersWithAGauge() {
        return registry.getMeters().stream()
                .filter(meter -> meter.getId().getName().equals("aion.instance.running"))
                .map(meter -> meter.getId().getTag("number"))
                .sorted()
                .toList();
    }
}
