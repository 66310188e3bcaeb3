package io.aion.avis.userpages.pipeline;

import static io.aion.spring.PipelineTrouble.DEAD;
import static io.aion.spring.PipelineTrouble.DISK_LOW;
import static io.aion.spring.PipelineTrouble.DOWN;
import static io.aion.spring.PipelineTrouble.FULL;
import static io.aion.spring.PipelineTrouble.LOG_BEHIND;
import static io.aion.spring.PipelineTrouble.OUTAGE;
import static io.aion.spring.PipelineTrouble.PAGE;
import static io.aion.spring.PipelineTrouble.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what health alerts mean for a screen. The connectors start at {@link #START}, and alerts at {@link #ALERT}. */
class SourceHealthTest {

    private static final long START = 1_000;
    private static final long ALERT = 5_000;

    private final ServicesFile file = ServicesParser.parse("""
                    microservices:
                      recipes: {always: yes, nextService: {default: [{name: plc}]}}
                      plc:
                        readyMade: {modbus: {host: h, onlyChanges: yes, read: {bar: 40001}, write: {speed: 40002}}}
                        nextService: {default: [{name: psi}, {name: high}, {name: count}, {name: store}]}
                      psi: {readyMade: {compute: {set: {psi: bar * 14.5}}}}
                      high: {readyMade: {compute: {where: bar > 100}}}
                      count: {readyMade: {window: {every: 10s, empty: yes, fields: {bar: [count]}}}}
                      store: {always: yes}
                      plcs:
                        readyMade: {modbus: {machines: plcs.csv, read: {bar: 40001}}}
                        nextService: {default: [{name: means}]}
                      idle: {readyMade: {modbus: {machines: plcs.csv, onlyChanges: yes, read: {bar: 40001}}}}
                      means: {readyMade: {window: {every: 10s, by: machine.name, fields: {bar: [mean]}}}}
                    """.getBytes(StandardCharsets.UTF_8), "")
            .file()
            .orElseThrow();

    private static DeviceTrouble alert(PipelineTrouble kind, String subject) {
        return kind.createAlert(subject, "")
                .withStart(Instant.ofEpochMilli(ALERT).toString());
    }

    private SourceHealth health(DeviceTrouble... troubles) {
        Map<String, Long> starts = Map.of("plc", START, "plcs", START);
        return new SourceHealth(new SourceGraph(file), List.of(troubles), starts, Path.of(""));
    }

    @Test
    void anOutageMakesTheValuesBehindItsSourceUnknown() {
        SourceHealth health = health(alert(OUTAGE, "plc"));

        assertThat(health.validityOf("plc").lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("psi").lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("count").lostUntil()).isEqualTo(Long.MAX_VALUE);
        assertThat(health.validityOf("plcs").lostUntil()).isNegative();
    }

    @Test
    void machinesThatStillSendKeepTheirValuesDuringAnothersOutage() {
        SourceHealth health = health(alert(OUTAGE, "plcs"));

        assertThat(health.validityOf("plcs").lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("means").lostUntil()).isEqualTo(ALERT);
    }

    @Test
    void oneMachinesOutageHidesNoSteadyValueOfTheOthers() {
        assertThat(List.of("plc", "plcs", "idle"))
                .filteredOn(name -> health(alert(OUTAGE, name)).validityOf(name).isLost(START))
                .containsExactly("plc", "plcs");
    }

    @Test
    void aSavedListCountsAsANewStartOfItsConnector(@TempDir Path dir) throws IOException {
        Files.setLastModifiedTime(Files.createFile(dir.resolve("plcs.csv")), FileTime.fromMillis(ALERT));
        SourceHealth health = new SourceHealth(new SourceGraph(file), List.of(), Map.of("idle", START), dir);

        assertThat(health.validityOf("idle").holdsSince()).isEqualTo(ALERT);
    }

    @Test
    void deadLettersOfAnUnknownOwnerConcernAScreenBehindARule() {
        assertThat(health().concerns(alert(DEAD, ""), List.of("psi", "plc"))).isTrue();
    }

    @Test
    void aSenderOfCommandsIsNoSource() {
        assertThat(health(alert(DOWN, "recipes")).validityOf("plc").lostUntil()).isNegative();
        assertThat(health(alert(DOWN, "recipes")).validityOf("psi").lostUntil()).isNegative();
    }

    @Test
    void aValueHoldsFromItsConnectorsStartIfEveryChangeWouldArrive() {
        assertThat(List.of("plc", "psi", "high", "count", "store", "plcs"))
                .filteredOn(service -> health().validityOf(service).holdsSince() == START)
                .containsExactly("plc", "psi");
        assertThat(List.of(alert(LOG_BEHIND, ""), alert(FULL, "store"), alert(DEAD, "psi"), alert(DEAD, "")))
                .allMatch(trouble -> health(trouble).validityOf("psi").holdsSince() == Long.MAX_VALUE);
        assertThat(List.of(alert(DEAD, "plc"), alert(DOWN, "store"), alert(OUTAGE, "plcs")))
                .allMatch(trouble -> health(trouble).validityOf("psi").holdsSince() == START);
    }

    @Test
    void noValueHoldsWhileTheHealthIsUnknown() {
        SourceHealth health = new SourceHealth(new SourceGraph(file), List.of(), Map.of(), Path.of(""));

        assertThat(health.validityOf("plc").holdsSince()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void anAlertConcernsOnlyItsMicroserviceOrTheWholeDevice() {
        assertThat(List.of(
                        alert(OUTAGE, "plcs"),
                        alert(DEAD, "plcs"),
                        alert(FULL, "store"),
                        alert(UNKNOWN, "Redis"),
                        alert(DISK_LOW, "")))
                .allMatch(trouble -> health().concerns(trouble, List.of("plcs")));
        assertThat(List.of(
                        alert(DOWN, "plc"),
                        alert(PAGE, "page wall"),
                        alert(DEAD, "plc"),
                        alert(DEAD, "removed"),
                        alert(DEAD, "")))
                .noneMatch(trouble -> health().concerns(trouble, List.of("plcs")));
    }
}
