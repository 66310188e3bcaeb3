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

import io.aion.rules.SourceOutage;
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
                      idle:
                        readyMade: {modbus: {machines: plcs.csv, onlyChanges: yes, read: {bar: 40001}}}
                        nextService: {default: [{name: scaled}, {name: joined}, {name: unnamed}]}
                      scaled: {readyMade: {compute: {set: {psi: bar * 14.5}}}}
                      joined: {readyMade: {compute: {combine: yes, keep: {bar: null}}}}
                      unnamed: {readyMade: {compute: {drop: [machine]}}}
                      states: {readyMade: {mqtt: {url: "mqtt://h", subscribe: [a], onlyChanges: yes}}}
                      sensors: {readyMade: {mqtt: {url: "mqtt://h", subscribe: [a]}}}
                      means: {readyMade: {window: {every: 10s, by: machine.name, fields: {bar: [mean]}}}}
                    """.getBytes(StandardCharsets.UTF_8), "")
            .file()
            .orElseThrow();

    private static DeviceTrouble alert(PipelineTrouble kind, String subject) {
        return kind.createAlert(subject, "")
                .withStart(Instant.ofEpochMilli(ALERT).toString());
    }

    private SourceHealth health(DeviceTrouble... troubles) {
        Map<String, Long> starts =
                Map.of("plc", START, "plcs", START, "idle", START, "states", START, "sensors", START);
        return new SourceHealth(new SourceGraph(file), List.of(troubles), starts, Path.of(""));
    }

    @Test
    void anOutageMakesTheValuesBehindItsSourceUnknown() {
        SourceHealth health = health(alert(OUTAGE, "plc"));

        assertThat(health.validityOf("plc", List.of()).lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("psi", List.of()).lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("count", List.of()).lostUntil()).isEqualTo(Long.MAX_VALUE);
        assertThat(health.validityOf("plcs", List.of()).lostUntil()).isNegative();
    }

    @Test
    void machinesThatStillSendKeepTheirValuesDuringAnothersOutage() {
        SourceHealth health = health(alert(OUTAGE, "plcs"));

        assertThat(health.validityOf("plcs", List.of()).lostUntil()).isEqualTo(ALERT);
        assertThat(health.validityOf("means", List.of()).lostUntil()).isEqualTo(ALERT);
    }

    @Test
    void oneMachinesOutageHidesNoSteadyValueOfTheOthers() {
        assertThat(List.of("plc", "plcs", "idle"))
                .filteredOn(name ->
                        health(alert(OUTAGE, name)).validityOf(name, List.of()).isLost(START, ""))
                .containsExactly("plc", "plcs");
    }

    @Test
    void aRecordedOutageHidesOnlyItsMachineAndTheOthersStayCurrent() {
        List<SourceOutage> recorded = List.of(new SourceOutage("idle", "press-2", ALERT, true));
        for (String service : List.of("idle", "scaled")) {
            SourceHealth.Validity validity = health(alert(OUTAGE, "idle")).validityOf(service, recorded);

            assertThat(List.of("press-1", "press-2"))
                    .filteredOn(machine -> validity.isLost(START, machine))
                    .containsExactly("press-2");
            assertThat(validity.isLost(ALERT + 1, "press-2")).isFalse();
            assertThat(validity.lostUntil()).isNegative();
            assertThat(validity.holdsSince()).isEqualTo(START);
        }
    }

    @Test
    void noValueStaysCurrentDuringAnOutageIfItsMachineIsUncertain() {
        List<SourceOutage> recorded = List.of(new SourceOutage("idle", "press-2", ALERT, true));

        assertThat(List.of("joined", "unnamed"))
                .map(service -> health(alert(OUTAGE, "idle")).validityOf(service, recorded))
                .allMatch(validity -> validity.lostUntil() == ALERT && validity.holdsSince() == Long.MAX_VALUE);
        assertThat(health(alert(DOWN, "idle")).validityOf("idle", recorded).lostUntil())
                .isEqualTo(ALERT);
    }

    @Test
    void valuesOfMqttHoldOnlyIfTheFileSaysSo() {
        assertThat(List.of("states", "sensors"))
                .filteredOn(name -> health().validityOf(name, List.of()).holdsSince() == START)
                .containsExactly("states");
    }

    @Test
    void aSavedListCountsAsANewStartOfItsConnector(@TempDir Path dir) throws IOException {
        Files.setLastModifiedTime(Files.createFile(dir.resolve("plcs.csv")), FileTime.fromMillis(ALERT));
        SourceHealth health = new SourceHealth(new SourceGraph(file), List.of(), Map.of("idle", START), dir);

        assertThat(health.validityOf("idle", List.of()).holdsSince()).isEqualTo(ALERT);
    }

    @Test
    void deadLettersOfAnUnknownOwnerConcernAScreenBehindARule() {
        assertThat(health().concerns(alert(DEAD, ""), List.of("psi", "plc"))).isTrue();
    }

    @Test
    void aSenderOfCommandsIsNoSource() {
        assertThat(health(alert(DOWN, "recipes")).validityOf("plc", List.of()).lostUntil())
                .isNegative();
        assertThat(health(alert(DOWN, "recipes")).validityOf("psi", List.of()).lostUntil())
                .isNegative();
    }

    @Test
    void aValueHoldsFromItsConnectorsStartIfEveryChangeWouldArrive() {
        assertThat(List.of("plc", "psi", "high", "count", "store", "plcs"))
                .filteredOn(service -> health().validityOf(service, List.of()).holdsSince() == START)
                .containsExactly("plc", "psi");
        assertThat(List.of(alert(LOG_BEHIND, ""), alert(FULL, "store"), alert(DEAD, "psi"), alert(DEAD, "")))
                .allMatch(
                        trouble -> health(trouble).validityOf("psi", List.of()).holdsSince() == Long.MAX_VALUE);
        assertThat(List.of(alert(DEAD, "plc"), alert(DOWN, "store"), alert(OUTAGE, "plcs")))
                .allMatch(
                        trouble -> health(trouble).validityOf("psi", List.of()).holdsSince() == START);
    }

    @Test
    void noValueHoldsWhileTheHealthIsUnknown() {
        SourceHealth health = new SourceHealth(new SourceGraph(file), List.of(), Map.of(), Path.of(""));

        assertThat(health.validityOf("plc", List.of()).holdsSince()).isEqualTo(Long.MAX_VALUE);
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
                        alert(PipelineTrouble.STUCK, "removed"),
                        alert(DEAD, "")))
                .noneMatch(trouble -> health().concerns(trouble, List.of("plcs")));
    }
}
