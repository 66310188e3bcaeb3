package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.status.gateway.Wires;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how rules (built-in processing steps) behind a camera save the picture of an alarm, and delete each frame's
 * file once all its readers are done. {@code host.follow} applies a services.yml, {@code put} queues a kanban (message)
 * with a timestamp in ms, and {@code take} waits for that many messages in a queue from {@code wires.tap}, which
 * collects a rule's outputs by routing key.
 */
@OnRabbitMq
class AlarmPictureTest extends HostedRules {

    @Test
    void onlyTheFrameThatRaisedTheAlarmIsSavedAndGoesToItsCamerasFolder() throws Exception {
        try (Wires wires = new Wires("zone");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("zone", "raised.1");
            String cleared = wires.tap("zone", "cleared.1");
            // A person is in the frames 1 and 2. The alarm is due at 2.5 s, when frame 2 is the latest.
            for (int second = 0; second < 5; second++) {
                put(wires, "zone", second * 1_000L, frame(second, second == 1 || second == 2, 1));
            }
            host.follow("""
                      gate: {readyMade: {camera: {url: a.mp4}}, personalData: {keep: 1h}, nextService: {default: [{name: zone}]}}
                      zone: {readyMade: {alarm: {when: person, for: 1500ms}}}
                    """);

            // "gate" has personalData, so the picture goes to its folder, where that retention applies.
            Kanban alarm = take(wires, raised, 1).getFirst().kanban();
            Path picture = Path.of(alarm.fileList().getFirst());
            assertThat(picture).hasBinaryContent(jpeg(2)).startsWith(home.resolve("Data/gate_1/received"));
            // The alarm no longer refers to the frame, and its clearing names the same picture.
            assertThat(alarm.metadata()).containsOnlyKeys("camera", "machine", "person", "alarm");
            assertThat(take(wires, cleared, 1).getFirst().kanban().fileList()).isEqualTo(alarm.fileList());
            // All five frames are deleted.
            await().atMost(SOON).ignoreExceptions().until(this::files, List.of(picture)::equals);

            // An outage that the camera reports becomes a health alert of the alarm rule.
            StuckQueue frozen = new StuckQueue("gate", 1, 0, 0, 0, 0, "", "", "it is frozen");
            assertThat(host.host.troubles(List.of(frozen)).all())
                    .extracting(RuleTrouble::service)
                    .containsExactly("zone");
        }
    }

    @Test
    void frameIsDeletedOnceBothBranchesOfAForkAreDone() throws Exception {
        checkForkedFrame(1);
    }

    @Test
    void forkKeepsTheFrameUntilTheCamerasOtherReaderIsDone() throws Exception {
        checkForkedFrame(2);
    }

    /** Sends a frame to "fork", which feeds two rules. With 2 readers, "beside" must also handle the frame. */
    private void checkForkedFrame(int readers) throws Exception {
        try (Wires wires = new Wires("fork", "zone", "end", "beside");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("zone", "raised.1");
            host.follow("""
                      fork: {readyMade: {compute: {where: person}}, nextService: {default: [{name: end}, {name: zone}]}}
                      zone: {readyMade: {alarm: {when: person}}}
                      end: {readyMade: {compute: {where: person}}}
                      beside: {readyMade: {compute: {where: person}}}
                    """);
            Map<String, ?> frame = frame(7, true, readers);
            put(wires, "fork", 0, frame);
            Path picture = Path.of(
                    take(wires, raised, 1).getFirst().kanban().fileList().getFirst());
            assertThat(picture).hasBinaryContent(jpeg(7)).startsWith(home.resolve("Data/zone_1"));
            if (readers == 2) {
                // The picture, the frame, and the note that one of its readers is done.
                await().atMost(SOON).ignoreExceptions().until(() -> files().size() == 3);
                put(wires, "beside", 0, frame);
            }
            await().atMost(SOON).ignoreExceptions().until(this::files, List.of(picture)::equals);
        }
    }

    @Test
    void alarmHasNoPictureIfTheFrameIsMissingOrTheSenderSuppliesThePath() throws Exception {
        try (Wires wires = new Wires("zone");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("zone", "raised.1");
            put(wires, "zone", 0, frame(0, true, 1));
            Files.delete(files().getFirst());
            // Clears the first alarm. The second names an arbitrary file as its saved picture, which must be ignored.
            put(wires, "zone", 1, Map.of("person", false));
            put(
                    wires,
                    "zone",
                    2,
                    Map.of(
                            "person",
                            true,
                            "aion-snapshot",
                            Files.writeString(home.resolve("other"), "x").toString()));
            host.follow("  zone: {readyMade: {alarm: {when: person}}}\n");
            assertThat(take(wires, raised, 2))
                    .allMatch(one -> one.kanban().fileList().isEmpty());
        }
    }

    /** Writes a frame's file, and returns the metadata that refers to it. {@code readers} services must release it. */
    private Map<String, ?> frame(int number, boolean person, int readers) throws IOException {
        String key = KanbanId.newFlowId(at(number));
        Files.write(Files.createDirectories(home.resolve("Data/gate_1/payload")).resolve(key), jpeg(number));
        Map<String, ?> reference = Map.of("in", "file", "of", "gate_1", "key", key, "bytes", 3, "readers", readers);
        return Map.of("camera", "gate-1", "person", person, "aion-payloads", Map.of("frame", reference));
    }

    private static byte[] jpeg(int number) {
        return new byte[] {(byte) 0xFF, (byte) 0xD8, (byte) number};
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("Data"))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
