package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.TopologyLimits;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.time.SteadyClock;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which queues are held responsible for the payload files of a scanner. */
class PayloadBacklogTest {

    private static final int BYTES = 1_000;

    @TempDir
    private Path home;

    private PayloadBacklog measure(String services, long freeBytes) throws IOException {
        Files.write(
                Files.createDirectories(home.resolve("Data/scanner_1/payload")).resolve("a"), new byte[BYTES]);
        Duration time = Duration.ofSeconds(1);
        TopologyLimits limits = new TopologyLimits(BYTES, BYTES, BYTES, time);
        PayloadBacklog backlog = new PayloadBacklog(
                new TopologySettings(
                        URI.create("http://127.0.0.1"), new AionHome(home), "", limits, BYTES, time, time, time, time),
                new SteadyClock(Clock.systemUTC()));
        backlog.measureIfDue(
                ServicesParser.parse(services.getBytes(StandardCharsets.UTF_8), "services.yml")
                        .file()
                        .orElseThrow(),
                freeBytes);
        return backlog;
    }

    @Test
    void queuesOfTriggersAndAlarmMessagesHoldNoPayloads() throws IOException {
        PayloadBacklog backlog = measure("""
                microservices:
                  scanner: {always: yes, nextService: {default: [{name: grade}, {name: hot}]}}
                  grade:
                    readyMade: {compute: {set: {good: temp < 80}}}
                    nextService: {default: [{name: archive}]}
                  hot:
                    readyMade: {alarm: {when: temp > 80}}
                    nextService: {default: [{name: mail}]}
                  archive: {always: yes}
                  mail: {always: yes}
                """, Long.MAX_VALUE);

        assertThat(Stream.of("scanner", "grade", "hot", "archive", "mail"))
                .filteredOn(service -> backlog.mayWaitIn("before." + service + ".001"))
                .containsExactly("grade", "hot", "archive");
    }

    @Test
    void onlyTheRoutesOfPayloadsToAnotherDeviceHoldThem() throws IOException {
        PayloadBacklog backlog = measure("""
                deviceName: here
                devices: {here: {addr: 127.0.0.1}, hall: {addr: 127.0.0.2}}
                microservices:
                  scanner: {always: yes, nextService: {default: [{name: archive, device: hall}]}}
                  sensor: {always: yes, nextService: {default: [{name: history, device: hall}]}}
                """, Long.MAX_VALUE);

        assertThat(Stream.of("device.hall", "device.hall.archive.001", "device.hall.history.001", "before.scanner.001"))
                .filteredOn(backlog::mayWaitIn)
                .containsExactly("device.hall", "device.hall.archive.001", "before.scanner.001");
    }

    @Test
    void filesOnALargerDiskTakeNothingFromTheBudget() throws IOException {
        String services = "microservices: {scanner: {always: yes}}";
        long free = home.toFile().getUsableSpace();

        assertThat(measure(services, free).bytes()).isEqualTo(BYTES);
        assertThat(measure(services, free / 10).bytes()).isZero();
    }
}
