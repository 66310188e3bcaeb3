package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.OriginalListener;
import io.aion.send.outgoing.CancelResult;
import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests kanban (messages) from and to a device that runs the original AION, the Go implementation. A Python program,
 * written from the original's source, plays that device.
 *
 * <p>In the mode "send", the program sends a fixed series of valid and invalid kanban. In the mode "take", it receives
 * kanban. It prints one JSON line for each, in which a kanban's number {@code i} appears as a float, such as 3.0.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban on edge-1, {@code fault()} says why they wait, and {@code dead()} waits for the next dead letter.
 */
@OnRabbitMq
@Tag("more")
class OriginalDevicesTest {

    @Test
    void kanbanFromTheOriginalArriveWithTheirFilesAndInvalidOnesAreRefused() throws Exception {
        List<Delivery> arrived = arrivals();
        Path home = Files.createTempDirectory("original-");
        try (DevicePair devices = new DevicePair(false);
                DeviceReceiver receiver = devices.receive();
                OriginalListener port = new OriginalListener(receiver, "127.0.0.1", 0);
                KanbanReader recorder = devices.record(arrived)) {
            port.start();
            soon().until(() -> port.port() > 0);
            // A current AION that sends to the port for the original's protocol is told that the port is wrong.
            devices.send(port.port());
            soon().until(() -> devices.fault().contains("but not at its device-to-device port"));
            try (PythonDevice original = new PythonDevice("send", port.port(), home)) {
                // The series: no files, with files, a wrong hash, ".." in a folder name, ".." in a file name, a size
                // that is too small, a misspelt receiver, an early end, an aborted upload, and files with equal names.
                assertThat(original.awaitEnd())
                        .satisfiesExactly(
                                answer -> assertThat(answer).contains("\"alone\", \"status\": \"OK\""),
                                answer -> assertThat(answer).contains("\"files\", \"status\": \"OK\""),
                                answer -> assertThat(answer).contains("Failed", "picture.jpg is damaged: its MD5"),
                                answer -> assertThat(answer).contains("Failed", "'..' component"),
                                answer -> assertThat(answer).contains("Failed", "'..' component"),
                                answer -> assertThat(answer).contains("Failed", "received more bytes of file"),
                                answer -> assertThat(answer).contains("Failed", "has no microservice 'recoder'"),
                                answer -> assertThat(answer).contains("Failed", "ended before its last message"),
                                answer -> assertThat(answer)
                                        .contains("\"breaks\"")
                                        .doesNotContain("OK"),
                                answer -> assertThat(answer).contains("\"same names\", \"status\": \"OK\""));
            }
            soon().until(() -> arrived.size() == 3);
            assertThat(arrived.stream().map(each -> each.kanban().metadata().get("case")))
                    .containsExactly("alone", "files", "same names");
            Kanban files = arrived.get(1).kanban();
            Path received = devices.there.resolve("Data/recorder_1/received");
            assertThat(Path.of(files.dataPath())).hasParent(received);
            Path own = Path.of(files.dataPath());
            assertThat(files.fileList()).containsExactly(own + "/picture.jpg", own + "/empty", own + "/shots");
            assertThat(own.resolve("picture.jpg")).hasSameBinaryContentAs(home.resolve("Data/camera_1/picture.jpg"));
            assertThat(own.resolve("empty")).isEmptyFile();
            assertThat(own.resolve("shots/day/night/deep")).hasContent("deep");
            List<String> same = arrived.get(2).kanban().fileList();
            assertThat(Stream.of(same.get(0), same.get(1), same.get(2) + "/one", same.get(3) + "/one"))
                    .map(file -> Files.readString(Path.of(file)))
                    .containsExactly("deep", "another deep", "one", "another one");
            // Only the 4 files of "files" and the 5 of "same names" remain, once the aborted upload is cleaned up.
            soon().until(() -> files(devices.there).size() == 4 + 5);
            assertThat(devices.receiver.countMessages(Names.LOG_STREAM)).isEqualTo(3);
            assertThat(recorder.isReading()).isTrue();
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void originalDeviceGetsKanbanInItsOwnProtocolUntilItIsUpgraded() throws Exception {
        List<Delivery> arrived = arrivals();
        Path home = Files.createTempDirectory("original-");
        try (DevicePair devices = new DevicePair(false);
                KanbanReader recorder = devices.record(arrived)) {
            Path own = Files.createDirectories(devices.here.resolve("Data/sensor_1"));
            Files.createDirectories(own.resolve("many/deep/empty"));
            Files.write(own.resolve("large"), new byte[300_000]);
            Files.writeString(own.resolve("many/deep/small"), "small");
            Files.createFile(own.resolve("many/nothing"));
            for (String side : List.of("left", "right")) {
                Files.writeString(Files.createDirectory(own.resolve(side)).resolve("shot"), side);
            }
            Kanban files = Kanban.of(Map.of("i", "files"))
                    .withFiles(own.toString(), List.of("large", "many", "many/deep/small", "left/shot", "right/shot"));
            Path there = home.resolve("Data/recorder_1");
            // No file can be written in place of this folder.
            Files.createDirectories(there.resolve("blocked"));
            Files.createFile(own.resolve("blocked"));

            try (PythonDevice original = new PythonDevice("take", devices.port, home)) {
                devices.put(DevicePair.RECORDER, "k0", files);
                devices.put(
                        DevicePair.RECORDER,
                        "k1",
                        Kanban.of(Map.of("i", "fails")).withFiles("", List.of("blocked")));
                devices.put(
                        DevicePair.RECORDER,
                        "k2",
                        Kanban.of(Map.of("i", "gone")).withFiles("", List.of("large", "gone")));
                devices.fill(DevicePair.RECORDER, 3, 20);
                devices.send();
                assertThat(devices.dead().reason())
                        .contains("it reports a failure", "blocked", "may already have this kanban");
                assertThat(devices.dead().reason())
                        .endsWith("gone does not exist; write it again, or remove it from fileList");
                // k0, k1, and the 17 kanban numbered 3 to 19.
                soon().until(() -> original.lines.size() >= 19);
                assertThat(original.lines.get(1))
                        .as("the failed kanban is sent once, and the one with a missing file never")
                        .contains("fails", "Failed");
                for (int i = 3; i < 20; i++) {
                    assertThat(original.lines.get(i - 1)).contains("\"i\": " + i + ".0");
                }
                // The original lists folders first. Files with the same name get their folder's name as a prefix.
                assertThat(original.lines.getFirst())
                        .contains("\"device\": \"edge-2\"", "\"service\": \"recorder_1\"", "\"status\": \"OK\"")
                        .contains(Stream.of("many", "large", "small", "left_shot", "right_shot")
                                .map(name -> "\"" + there.resolve(name) + "\"")
                                .toList()
                                .toString());
                assertThat(there.resolve("large")).hasSize(300_000);
                assertThat(there.resolve("many/deep/small")).hasContent("small");
                assertThat(there.resolve("many/nothing")).isEmptyFile();
                assertThat(there.resolve("small")).hasContent("small");
                assertThat(there.resolve("left_shot")).hasContent("left");
                assertThat(there.resolve("right_shot")).hasContent("right");

                // BY_NAME holds kanban that name only a device. The sender's services.yml selects the microservice.
                // tell() puts a notice to erase data there. The original has no such notices, so it must be dropped.
                ErasuresTest.tell(devices);
                devices.fill(DevicePair.BY_NAME, 30, 31);
                soon().until(() -> original.lines.size() == 20);
                assertThat(devices.sender.countMessages(Names.DEAD))
                        .as("the erasure notice is not dead-lettered")
                        .isZero();
                assertThat(original.lines.getLast()).contains("recorder_1", "30.0");
                soon().until(() -> devices.sender.countMessages(DevicePair.RECORDER) == 0);
                assertThat(devices.fault()).isEmpty();
            }
            // The device is upgraded: a current AION now listens on the same port.
            devices.fill(DevicePair.RECORDER, 40, 42);
            try (DeviceReceiver updated = devices.receive()) {
                soon().until(() -> arrived.size() == 2);
                // Only the new protocol carries the kanban's ID.
                assertThat(arrived.getFirst().trail().id()).isEqualTo("k40");
                assertThat(updated.portError()).isEmpty();
            }
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void aPauseLetsTheCurrentUploadFinishAndACancelledOneIsNotRepeated() throws Exception {
        try (DevicePair devices = new DevicePair(false);
                PythonDevice original = new PythonDevice("take", devices.port, devices.there)) {
            SensorFiles files = new SensorFiles(devices);
            Kanban large = files.kanban(files.write("large", 4_000_000));
            devices.put(DevicePair.RECORDER, "paused", large);
            devices.put(DevicePair.RECORDER, "cancelled", large);
            devices.fill(DevicePair.RECORDER, 3, 4);
            // A low limit, in bytes per second, keeps an upload in progress until the test has acted.
            devices.sendAtMost("20K");
            awaitUpload(devices, "paused");

            assertThat(devices.senders().setPaused("edge-2", true)).isTrue();
            devices.sendAtMost("1000M");
            soon().until(() -> original.lines.size() == 1 && devices.sender.countMessages(DevicePair.RECORDER) == 2);
            assertThat(original.lines.getFirst()).contains("\"OK\"");
            assertThat(devices.fault()).startsWith("paused by an operator");

            devices.sendAtMost("100K");
            devices.senders().setPaused("edge-2", false);
            awaitUpload(devices, "cancelled");
            assertThat(devices.senders().cancel("edge-2", "cancelled")).isEqualTo(CancelResult.DONE);
            assertThat(devices.dead().reason()).contains("cancelled by an operator", "may already have this kanban");
            soon().until(() -> original.lines.stream().anyMatch(line -> line.contains("\"i\": 3.0")));
            // Only "paused" and kanban 3 were received successfully.
            assertThat(original.lines)
                    .filteredOn(line -> line.contains("\"OK\""))
                    .hasSize(2);
        }
    }

    private static void awaitUpload(DevicePair devices, String kanban) {
        DeviceTraffic traffic = devices.transfers.traffic("edge-2");
        soon().until(() -> traffic.findOutgoing(kanban)
                .filter(transfer -> transfer.transferredBytes() > 0)
                .isPresent());
    }

    @Test
    void abortedUploadMovesToTheDeadLetterQueueButKanbanForAVanishedDeviceWait() throws Exception {
        try (DevicePair devices = new DevicePair(false);
                PythonDevice original = new PythonDevice("take", devices.port, devices.there);
                DeviceProxy proxy = new DeviceProxy(devices.port)) {
            SensorFiles files = new SensorFiles(devices);
            devices.put(DevicePair.RECORDER, "breaks", files.kanban(files.write("large", 20_000_000)));
            devices.fill(DevicePair.RECORDER, 3, 4);
            // The proxy disconnects after 15 MB of the 20 MB.
            proxy.cutAt = 15_000_000;
            devices.send(proxy.port);
            assertThat(devices.dead().reason()).contains("may already have this kanban");
            soon().until(() -> original.lines.size() == 2);
            assertThat(original.lines)
                    .satisfiesExactlyInAnyOrder(
                            line -> assertThat(line).contains("Failed", "large"),
                            line -> assertThat(line).contains("OK", "3.0"));
            soon().until(() -> devices.senders().statuses().values().stream().noneMatch(DeviceSenderStatus::isBusy));

            // The device vanishes: the connection stays open, but no more data arrives.
            proxy.holdAfter = 0;
            devices.fill(DevicePair.RECORDER, 4, 5);
            soon().until(() -> !devices.fault().isEmpty());
            proxy.release();
            soon().until(() -> original.lines.size() == 3);
            assertThat(original.lines.getLast()).contains("OK", "4.0");
            assertThat(devices.sender.countMessages(Names.DEAD)).isZero();
        }
    }
}
