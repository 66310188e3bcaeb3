package io.aion.system;

import static io.aion.system.Sites.TIMEOUT_OPTION;
import static io.aion.system.Sites.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a real Prometheus, which knows only the master, gets the metrics of two workers and their programs. */
@Tag("more")
@OnRabbitMq
class FleetMetricsTest {

    private static final String FILE = """
            deviceName: office
            microservices:
              orders: {command: %s, nextService: {default: [{name: join}]}}
              join:
                command: [%s, -Xmx96m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "%s", dock.Join]
                always: yes
                startup: yes
                targetNode: dock-*
            """;

    private static final String PROMETHEUS = """
            global: {scrape_interval: 2s}
            scrape_configs:
              - job_name: aion
                http_sd_configs:
                  - {url: "http://127.0.0.1:%d/actuator/fleet", refresh_interval: 2s}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final int port = FreePorts.next();

    @Test
    void prometheusScrapesEveryWorkerThroughTheMaster() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":", -1))
                        .anyMatch(bin -> Files.exists(Path.of(bin, "prometheus"))),
                "prometheus is not installed");
        try (Sites sites = new Sites(folder)) {
            sites.start("dock-1", "dock-2");
            Device master = sites.master();
            master.apply(FILE.formatted(Programs.part("Middle"), Programs.java(), compileJoin()));
            sites.awaitCurrent();
            soon().until(() -> master.aionctl()
                            .run("send", "orders", "-m", "{}", TIMEOUT_OPTION)
                            .exit()
                    == 0);

            try (Part _ = prometheus(master)) {
                awaitSeries("dock_pallets_total{gate='東'}", "device", Map.of("dock-1", "1", "dock-2", "1"));
                awaitSeries(
                        "aion_microservice_listener_seconds_count{listener='dock.Join.onWeight'}",
                        "instance",
                        Map.of("dock-1/join_1", "1", "dock-2/join_1", "1"));
                awaitSeries(
                        "aion_broker_rabbitmq_reachable",
                        "device",
                        Map.of("office", "1", "dock-1", "1", "dock-2", "1"));
                assertThat(sites.worker(1).text("/api/audit")).doesNotContain("/api/metrics");
                assertThat(master.ask("/actuator/fleet/nobody/aion").status()).isEqualTo(404);

                sites.worker(2).allInOne().stop();
                awaitSeries("up{instance=~'.*/aion'}", "device", Map.of("office", "1", "dock-1", "1", "dock-2", "0"));
            }
        }
    }

    /** Compiles the Spring service against the starter, and returns its class path. */
    private String compileJoin() throws IOException {
        Path classes = Files.createDirectories(folder.resolve("join"));
        Path source = Files.copy(Path.of("src/test/resources/metrics/Join.java.txt"), classes.resolve("Join.java"));
        String classPath = String.join(
                ":",
                classes.toString(),
                Programs.root().resolve("clients/java/target/classes").toString(),
                System.getProperty("java.class.path"));
        String[] arguments = {"-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return classPath;
    }

    private Part prometheus(Device master) throws IOException {
        Path config = Files.writeString(folder.resolve("prometheus.yml"), PROMETHEUS.formatted(master.management()));
        List<String> command = List.of(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("tsdb"),
                "--web.listen-address=127.0.0.1:" + port);
        return new Part("prometheus", folder, command, Map.of());
    }

    /** Waits until a query has these values, by the value of a label. */
    private void awaitSeries(String query, String label, Map<String, String> expected) {
        URI url = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        soon().ignoreExceptions().untilAsserted(() -> {
            Map<String, String> values = new TreeMap<>();
            try (InputStream in = url.toURL().openStream()) {
                for (JsonNode series : JsonMapper.shared().readTree(in).at("/data/result")) {
                    values.put(
                            series.at("/metric/" + label).asString(),
                            series.at("/value/1").asString());
                }
            }
            assertThat(values).as(query).isEqualTo(expected);
        });
    }
}
