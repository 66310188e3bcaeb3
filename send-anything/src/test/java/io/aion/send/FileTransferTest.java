package io.aion.send;

import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payload;
import io.aion.cache.PayloadPolicy;
import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.files.IncomingFileStore;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.LocalDevice;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Tests the transfer of a kanban's files from one device to another.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban (messages) on edge-1, {@code record} collects those that reach edge-2, and {@code fault} says why they are
 * waiting. RECORDER and BY_NAME are two queues to edge-2. {@code files.write(name, bytes)} creates a file on edge-1. A
 * payload is binary data that a kanban refers to, in Redis or in a file.
 */
class FileTransferTest extends FileTransferFixture {

    /** The sender has two receivers in services.yml, one of them on edge-2. */
    @Test
    void copyKeepsTheSendersReaderCountIfItMayBeMeantForThisDevice() throws Exception {
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.senders().update(DeviceParts.file("""
                    deviceName: edge-1
                    devices: {edge-2: {addr: 127.0.0.1, aionPort: %d}}
                    microservices:
                      sensor: {nextService: {default: [{name: recorder, device: edge-2}, {name: preview}]}}
                      preview: {}
                    """.formatted(devices.port)), "edge-1");

            assertThat(readersOfCopy(2, 0)).isEqualTo(1);
            assertThat(readersOfCopy(3, 0)).isEqualTo(3);
            assertThat(readersOfCopy(2, 2)).isEqualTo(2);
            assertThat(readersOfCopy(2, 3)).isEqualTo(3);
            assertThat(readersOfCopy(1, 2)).isEqualTo(1);
        }
    }

    /** Sends a payload to a program on edge-2 that has further receivers, and returns the reader count there. */
    private int readersOfCopy(int sentReaders, int furtherReceivers) throws Exception {
        Files.writeString(
                Files.createDirectories(devices.there.resolve(PayloadPolicy.FOLDER))
                        .resolve("recorder_1"),
                "{\"key:default\": " + furtherReceivers + "}");
        int count = arrived.size();
        try (Payloads payloads = new Payloads(
                "sensor_1", devices.here, Cache.at(CacheSettings.NONE), CacheSettings.NONE, DevicePair.CLOCK)) {
            Map<String, Payload> picture =
                    Map.of("picture", Payload.of(new byte[9]).forReaders(sentReaders));
            devices.put(
                    DevicePair.RECORDER,
                    "k" + count,
                    payloads.write(payloads.attach(Kanban.empty(), picture)).kanban());
        }
        soon().until(() -> arrived.size() > count);
        return Payloads.of(arrived.getLast().kanban(), "picture").readers();
    }

    @Test
    void filesFoldersAndPayloadsArriveBeforeTheirKanban() throws Exception {
        Path picture = files.write("2026/12/ü 1.jpg", 800_000);
        files.write("video/a/b/part", 10);
        Files.createDirectories(files.own.resolve("video/empty"));
        files.write("video/nothing", 0);
        // These pairs of names differ only in case or in Unicode normalization.
        for (String name : List.of("x", "X", "\u00FC", "u\u0308")) {
            files.write("names/" + name, 10);
        }
        URI redis = URI.create(TestRedis.get().url());
        CacheSettings settings = new CacheSettings(redis.getHost(), redis.getPort(), 1_000, Duration.ofHours(1));
        devices.use(settings);
        try (DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived);
                Cache cache = Cache.at(settings);
                Payloads payloads = new Payloads("sensor_1", devices.here, cache, settings, DevicePair.CLOCK);
                Payloads there = new Payloads(
                        "recorder_1",
                        devices.there,
                        Cache.at(CacheSettings.NONE),
                        CacheSettings.NONE,
                        DevicePair.CLOCK)) {
            Kanban sent = payloads.write(payloads.attach(
                            files.kanban(
                                    picture,
                                    files.own.resolve("video"),
                                    files.own.resolve("video/a"),
                                    files.own.resolve("names")),
                            Map.of(
                                    "small", Payload.of(new byte[] {1, 2}),
                                    "large", Payload.of(new byte[5_000]).in(Place.FILE))))
                    .kanban();
            devices.put(DevicePair.RECORDER, "k0", sent);
            devices.send();
            soon().until(() -> arrived.size() == 1);
            Kanban read = arrived.getFirst().kanban();
            assertThat(read.dataPath()).startsWith(devices.there + "/Data/recorder_1/");
            assertThat(read.fileList()).hasSize(4).allMatch(file -> file.startsWith(read.dataPath() + "/"));
            assertThat(Path.of(read.fileList().get(0)))
                    .endsWith(Path.of("2026/12/ü 1.jpg"))
                    .hasSameBinaryContentAs(picture);
            Path video = Path.of(read.fileList().get(1));
            assertThat(video.resolve("a/b/part")).hasSize(10);
            assertThat(video.resolve("empty")).isEmptyDirectory();
            assertThat(video.resolve("nothing")).isEmptyFile();
            assertThat(Path.of(read.fileList().get(2)).resolve("b/part")).hasSize(10);
            assertThat(files.below(read.fileList().get(3)))
                    .extracting(file -> file.getFileName().toString())
                    .containsExactlyInAnyOrder("x", "X", "\u00FC", "u\u0308");
            assertThat(there.read(read, "small")).containsExactly(1, 2);
            assertThat(there.read(read, "large")).hasSize(5_000);
            // The sender deletes the payload files, as a local receiver would have done.
            soon().until(() -> !Files.exists(files.own.resolve("payload"))
                    || files.below(files.own.resolve("payload").toString()).isEmpty());
            assertThat(picture).exists();
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void kanbanOfOtherQueuesDoNotWaitBehindALargeFile() throws Exception {
        Path large = files.write("large", 32 << 20);
        Path small = files.write("small", 1_000);
        devices.put(DevicePair.RECORDER, "k0", files.kanban(large));
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            // The large file stalls after 10 MiB.
            proxy.holdAfter = 10 << 20;
            devices.send(proxy.port);
            soon().until(() -> proxy.passed.get() > 9 << 20);
            devices.put(DevicePair.RECORDER, "behind", Kanban.of(Map.of("i", "behind")));
            devices.put(DevicePair.BY_NAME, "k1", files.kanban(small).withConnectionKey("alert"));
            devices.fill(DevicePair.BY_NAME, 2, 4);
            soon().until(() -> arrived.size() == 3);
            assertThat(arrived.getFirst().kanban().fileList().getFirst())
                    .startsWith(devices.there + "/Data/sensor_1/received/")
                    .endsWith("/small");
            proxy.released.countDown();
            soon().until(() -> arrived.size() == 5);
            // Kanban of the same queue stay in order.
            assertThat(arrived.get(3).trail().id()).isEqualTo("k0");
            assertThat(arrived.get(4).trail().id()).isEqualTo("behind");
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    /**
     * The data-sweeper does not know about received kanban that wait for space in their queue, and may delete their
     * files.
     */
    @Test
    void filesDeletedBeforeTheirKanbanIsQueuedAreTransferredAgain() throws Exception {
        List<String> ids = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();
        devices.receiver.policy(
                "small",
                "^" + Names.beforeQueue("recorder", 1) + "$",
                Map.of("max-length", 1, "overflow", "reject-publish"));
        devices.putAll(DevicePair.RECORDER, ids, files.kanban(files.write("file", 1_000)));
        LocalDevice strict = new LocalDevice("edge-2", DeviceParts.file("microservices: {recorder: {order: strict}}"));
        try (DeviceReceiver receiver =
                DeviceParts.receiver(devices.receiver.amqp(), devices.port, strict, devices.there, 0)) {
            receiver.start();
            devices.send();
            soon().until(() -> files.below("recorder_1/received").size() == ids.size());
            Path filesOfK15 = devices.there
                    .resolve("Data/recorder_1/received")
                    .resolve(IncomingFileStore.transferKey("edge-1", DevicePair.RECORDER, "k15"));
            FileSystemUtils.deleteRecursively(filesOfK15);
            try (KanbanReader recorder = devices.record(arrived)) {
                soon().until(() -> arrived.size() >= ids.size());
                assertThat(recorder.isReading()).isTrue();
            }
            assertThat(arrived.stream().map(each -> each.trail().id())).containsExactlyElementsOf(ids);
            assertThat(arrived)
                    .allSatisfy(
                            each -> assertThat(Path.of(each.kanban().fileList().getFirst()))
                                    .hasSize(1_000));
            assertThat(receiver.portError()).isEmpty();
        }
    }

    @Test
    void unsendableKanbanMoveToTheDeadLetterQueueAndLaterOnesArrive() throws Exception {
        Path good = files.write("good", 10);
        files.write("folder/present", 10);
        // Only files within files.own may be sent, so the file "token" is out of bounds.
        Path deep = files.own.resolve("deep");
        Path inside = deep;
        for (int i = 0; i < 120; i++) {
            inside = inside.resolve("d");
        }
        Files.createDirectories(inside);
        Files.createDirectories(files.own.resolve("linked"));
        Files.createSymbolicLink(files.own.resolve("linked/l"), good);
        Files.createSymbolicLink(files.own.resolve("out"), devices.here.resolve("token"));
        Files.writeString(devices.here.resolve("token"), "secret");
        // Each kanban, with a part of its expected dead-letter reason.
        List<Map.Entry<Kanban, String>> bad = List.of(
                Map.entry(files.kanban(files.own.resolve("gone")), "gone does not exist; write it again"),
                Map.entry(
                        files.kanban(files.own.resolve("folder"), files.own.resolve("folder/missing")),
                        "missing does not exist"),
                Map.entry(files.kanban(good, deep), "more than 100 folders deep"),
                Map.entry(files.kanban(files.own.resolve("linked")), "is a link"),
                Map.entry(files.kanban(files.own.resolve("out")), "only files in that folder can be sent"),
                Map.entry(files.kanban(devices.here.resolve("token")), "only files in that folder can be sent"),
                Map.entry(files.kanban(files.own.resolve("../../token")), "only files in that folder can be sent"),
                Map.entry(files.kanban(Path.of("/")), "is not a file path"));
        try (DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            for (int i = 0; i < bad.size(); i++) {
                devices.put(DevicePair.RECORDER, "bad" + i, bad.get(i).getKey());
                devices.put(DevicePair.RECORDER, "good" + i, files.kanban(good));
            }
            devices.send();
            List<String> reasons = new ArrayList<>();
            for (int i = 0; i < bad.size(); i++) {
                reasons.add(devices.dead().reason());
            }
            assertThat(reasons).allMatch(reason -> reason.startsWith("not forwarded to device 'edge-2': "));
            for (Map.Entry<Kanban, String> each : bad) {
                assertThat(reasons).anyMatch(reason -> reason.contains(each.getValue()));
            }
            soon().until(() -> arrived.size() == bad.size());
            assertThat(devices.fault()).isEmpty();
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void fileListMatchesNamesThatMacOsStoredInDecomposedForm() throws Exception {
        files.write("Pru\u0308fung/gru\u0308n.jpg", 10);
        Path folder = files.own.resolve("Pr\u00FCfung");
        Path file = folder.resolve("gr\u00FCn.jpg");
        devices.put(DevicePair.RECORDER, "alone", files.kanban(file));
        devices.put(DevicePair.RECORDER, "with its folder", files.kanban(file, folder));
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() == 2);
        }
        assertThat(arrived)
                .allSatisfy(each -> assertThat(Path.of(each.kanban().fileList().getFirst()))
                        .hasFileName("gr\u00FCn.jpg")
                        .hasSize(10));
    }

    /** Sends 200 kanban with one file each. The sender does not wait for a reply to each. */
    @Test
    void manyKanbanWithFilesArriveInOrder() throws Exception {
        Path file = files.write("file", 20_000);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            ids.add("k" + i);
        }
        devices.putAll(DevicePair.RECORDER, ids, files.kanban(file));
        try (DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() == ids.size());
            assertThat(arrived.stream().map(each -> each.trail().id())).containsExactlyElementsOf(ids);
            assertThat(arrived.stream()
                            .map(each -> each.kanban().fileList().getFirst())
                            .distinct()
                            .map(Path::of))
                    .hasSize(ids.size())
                    .allSatisfy(each -> assertThat(each).hasSize(20_000));
            assertThat(KanbanCodec.fromJson(arrived.getFirst().body()).dataPath())
                    .startsWith(devices.there.toString());
            assertThat(receiver.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }
}
