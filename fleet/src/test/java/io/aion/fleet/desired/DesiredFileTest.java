package io.aion.fleet.desired;

import static io.aion.testing.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.master.FleetStore;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.spring.ServicesView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how services.yml, the desired state of a device, is watched, validated and replaced. Each valid text is stored
 * as a revision, and an invalid one leaves the last valid one in effect. Faults are errors and warnings.
 */
class DesiredFileTest {

    private static final String ONLY_A = "microservices:\n  a:\n    command: [sleep, '9']\n    always: yes\n";
    private static final String WITH_B = ONLY_A + "  b:\n    command: [sleep, '9']\n    always: yes\n";
    private static final String INVALID = "microservices:\n  a:\n    scale: none\n";

    @TempDir
    private Path folder;

    private final List<ServicesFile> notified = new CopyOnWriteArrayList<>();
    private final List<DesiredFile> open = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        open.forEach(DesiredFile::close);
    }

    /** Opens the folder's services.yml. Each valid text that is applied gets these warnings. */
    private DesiredFile open(List<Fault> warnings) throws IOException {
        // At most 10,000 bytes and 20 revisions, polled every 500 ms.
        DesiredSettings settings = new DesiredSettings(folder, 10_000, 20, Duration.ofMillis(500));
        DesiredFile file = DesiredFile.open(
                settings.createFolderSource(),
                settings,
                new FleetStore(settings.folder()),
                services -> warnings,
                () -> true,
                Clock.systemUTC());
        file.onChange(notified::add);
        open.add(file);
        return file;
    }

    private void write(String content) throws IOException {
        Files.writeString(folder.resolve("services.yml"), content);
    }

    @Test
    void aRollbackOverTwoRenamesIsARenameAlsoAfterARestart() throws Exception {
        DesiredFile file = open(List.of());
        byte[] first = ONLY_A.getBytes(UTF_8);
        file.apply(first);
        file.apply(ONLY_A.replace("  a:", "  b:\n    renamedFrom: a").getBytes(UTF_8));
        file.apply(ONLY_A.replace("  a:", "  c:\n    renamedFrom: b").getBytes(UTF_8));

        ApplyResult back = file.apply(first);

        assertThat(back.changes().toString()).contains("a renamed from c");
        // endsEverything() would mean that every running microservice is removed.
        assertThat(back.endsEverything()).isFalse();
        assertThat(notified.getLast().formerNames("a")).containsExactly("c", "b");
        assertThat(open(List.of()).current().formerNames("a")).containsExactly("c", "b");
    }

    /** The listener throws for the first file, and the second file must still take effect. */
    @Test
    void failingListenerDoesNotStopTheWatch() throws Exception {
        DesiredFile file = open(List.of());
        file.onChange(services -> {
            if (services.microservices().size() == 1) {
                throw new IllegalStateException("a fault of a listener");
            }
        });
        write(ONLY_A);
        await().until(() -> file.current().microservices().containsKey("a"));
        write(WITH_B);
        await().until(() -> file.current().microservices().containsKey("b"));
        // The revision is written slightly later. Wait for it before JUnit deletes the folder.
        await().until(() -> file.revisions().size() == 2);
    }

    /** The other services follow the newest revision, so without it the file is only partly in effect. */
    @Test
    void anApplyFailsUntilItsRevisionCanBeWritten() throws Exception {
        // A file blocks the folder of the revisions, which fails like a full disk.
        Path inTheWay = Files.createFile(folder.resolve("revisions"));
        DesiredFile file = open(List.of());
        byte[] text = ONLY_A.getBytes(StandardCharsets.UTF_8);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> file.apply(text)).hasMessageContaining("Free space on that disk");
        }
        Files.delete(inTheWay);
        assertThat(file.apply(text).wasRejected()).isFalse();
        assertThat(file.revisions()).hasSize(1);
    }

    @Test
    void unreadableFileIsReported() throws Exception {
        write(ONLY_A);
        DesiredFile file = open(List.of());
        Files.delete(folder.resolve("services.yml"));
        Files.createDirectory(folder.resolve("services.yml"));
        await().untilAsserted(() -> assertThat(file.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.severity()).isEqualTo(Fault.Severity.ERROR);
            assertThat(fault.message()).contains("can't be read");
        }));
        assertThat(file.current().microservices()).containsKey("a");
        Files.delete(folder.resolve("services.yml"));
        write(ONLY_A);
        await().until(() -> file.faults().isEmpty());
    }

    @Test
    void manualEditIsAppliedAndAnInvalidOneIsReportedAndIgnored() throws Exception {
        DesiredFile file = open(List.of());
        assertThat(file.current()).isEqualTo(ServicesFile.empty());
        write(ONLY_A);
        await().until(() -> file.current().microservices().containsKey("a"));
        write(INVALID);
        // A check during the write finds an empty file, which is also an error.
        await().untilAsserted(() -> assertThat(file.faults()).anySatisfy(fault -> {
            assertThat(fault.line()).isEqualTo(3);
            assertThat(fault.severity()).isEqualTo(Fault.Severity.ERROR);
        }));
        assertThat(file.current().microservices()).containsOnlyKeys("a");
        assertThat(new String(file.validText(), StandardCharsets.UTF_8)).isEqualTo(ONLY_A);
        write(WITH_B);
        await().until(() -> file.current().microservices().containsKey("b"));
        assertThat(file.faults()).isEmpty();
        // The listener call and the revision both follow shortly after the file takes effect.
        await().until(() -> notified.size() == 2);
        await().until(() -> file.revisions().size() == 2);
    }

    /** A copy that has just started, or a copy to a full disk, leaves an empty file. */
    @Test
    void emptyFileStopsNoMicroservice() throws Exception {
        DesiredFile file = open(List.of());
        write(ONLY_A);
        await().until(() -> file.current().microservices().containsKey("a"));
        write("");
        await().until(() -> !file.faults().isEmpty());
        assertThat(file.faults().getFirst().toString()).contains("is empty", "microservices: {}");
        assertThat(file.current().microservices()).containsOnlyKeys("a");
        write(ONLY_A);
        await().until(() -> file.faults().isEmpty());
        assertThat(file.apply(new byte[0]).wasRejected()).isTrue();
        assertThat(file.current().microservices()).containsOnlyKeys("a");
    }

    /** The parameter is the file's content at the restart. The empty string stands for a deleted file. */
    @ParameterizedTest
    @ValueSource(strings = {INVALID, "microservices: [", ""})
    void lastValidFileStaysInEffectAfterARestart(String now) throws Exception {
        DesiredFile before = open(List.of());
        assertThat(before.apply(bytes(ONLY_A)).changed()).isTrue();
        before.close();
        Path path = folder.resolve("services.yml");
        if (now.isEmpty()) {
            Files.delete(path);
        } else {
            Files.writeString(path, now);
        }
        DesiredFile after = open(List.of());
        assertThat(after.current().microservices()).containsOnlyKeys("a");
        assertThat(after.faults()).isNotEmpty();
    }

    @Test
    void applyReplacesAndKeepsTwentyRevisions() throws Exception {
        DesiredFile file = open(List.of());
        for (int i = 0; i < 25; i++) {
            assertThat(file.apply(bytes(ONLY_A + "# " + i + "\n")).changed()).isTrue();
        }
        assertThat(file.revisions()).hasSize(20);
        // Revisions are listed newest first.
        assertThat(file.revisionText(file.revisions().get(1).id()).orElseThrow())
                .isEqualTo(bytes(ONLY_A + "# 23\n"));
        // An ID cannot reach outside the revisions.
        assertThat(file.revisionText("../services.yml")).isEmpty();
        assertThat(Files.readString(folder.resolve("services.yml"))).isEqualTo(ONLY_A + "# 24\n");
        assertThat(notified).hasSize(1); // comments change nothing
        // No temporary file remains.
        try (var files = Files.list(folder)) {
            assertThat(files.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("services.yml", "revisions");
        }
    }

    @Test
    void dryRunReportsTheChangesWithoutApplyingThem() throws Exception {
        DesiredFile file = open(List.of(new Fault(Fault.Severity.WARNING, "services.yml", 1, 1, "too much", "")));
        file.apply(bytes(ONLY_A));
        ApplyResult applied = file.preview(bytes(WITH_B));
        assertThat(applied.changed()).isTrue();
        assertThat(applied.changes())
                .anySatisfy(change -> assertThat(change.name()).isEqualTo("b"));
        assertThat(applied.faults()).extracting(Fault::message).containsExactly("too much");
        assertThat(file.current().microservices()).containsOnlyKeys("a");
        // The current text changes nothing (false), but gets the same warning.
        assertThat(file.preview(bytes(ONLY_A))).isEqualTo(new ApplyResult(false, applied.faults()));
    }

    @Test
    void invalidFileIsNotApplied() throws Exception {
        DesiredFile file = open(List.of());
        file.apply(bytes(ONLY_A));
        ApplyResult applied = file.apply(bytes(INVALID));
        assertThat(applied.wasRejected()).isTrue();
        assertThat(applied.changed()).isFalse();
        assertThat(Files.readString(folder.resolve("services.yml"))).isEqualTo(ONLY_A);
        // An oversized file is rejected too.
        assertThat(file.apply(new byte[20_000]).faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.message()).contains("10000"));
    }

    @Test
    void concurrentChangeIsNotSilentlyOverwritten() throws Exception {
        DesiredFile file = open(List.of());
        file.apply(bytes(ONLY_A));
        byte[] read = file.sourceText();
        write(INVALID);
        // The new text is returned immediately, before the watch has noticed it.
        assertThat(file.sourceText()).isEqualTo(bytes(INVALID));
        // The predicate is a precondition on the current text, as with If-Match.
        assertThatThrownBy(() -> file.apply(bytes(WITH_B), current -> Arrays.equals(current, read), Author.UNKNOWN))
                .isInstanceOf(ConcurrentChangeException.class)
                .hasMessageContaining("services.yml has changed since you read it");
        assertThat(folder.resolve("services.yml")).hasContent(INVALID);
        assertThat(file.apply(bytes(WITH_B), current -> Arrays.equals(current, bytes(INVALID)), Author.UNKNOWN)
                        .changed())
                .isTrue();

        // If the file is empty or too large, the last valid text is returned.
        write("");
        assertThat(file.sourceText()).isEqualTo(bytes(WITH_B));
        write("# " + "x".repeat(10_000));
        assertThat(file.sourceText()).isEqualTo(bytes(WITH_B));
    }

    @Test
    void previewHasThePipelineBeforeAndAfter() throws Exception {
        DesiredFile file = open(List.of());
        file.apply(bytes(ONLY_A));
        ApplyResult applied = file.preview(bytes(
                WITH_B + "    nextService: {default: [{name: a}, {name: c, device: far}]}\n" + "devices: {far: {}}\n"));
        // An entry has a microservice and its targets by routing key. "c@far" is c on the device "far".
        assertThat(applied.pipelineBefore()).containsExactly(new PipelineEntry("a", Map.of()));
        assertThat(applied.pipelineAfter())
                .containsExactly(
                        new PipelineEntry("a", Map.of()),
                        new PipelineEntry("b", Map.of("default", List.of("a", "c@far"))));
        // Without a change, the preview has no pipeline.
        assertThat(file.preview(bytes(ONLY_A + "# more\n")).pipelineAfter()).isEmpty();
    }

    /** Saving a masked text would overwrite the secrets. */
    @Test
    void maskedTextIsRejected() throws Exception {
        DesiredFile file = open(List.of());
        String secret = ONLY_A + "    env: {DB_PASSWORD: hunter2, URL: 'amqp://me:hunter3@far/'}\n";
        assertThat(file.apply(bytes(secret)).wasRejected()).isFalse();
        ApplyResult applied = file.apply(bytes(MaskedYaml.mask(bytes(secret))));
        assertThat(applied.wasRejected()).as("%s", applied.faults()).isTrue();
        assertThat(folder.resolve("services.yml")).hasContent(secret);
    }

    @Test
    void reapplyingTheValidTextRepairsTheFileOnDisk() throws Exception {
        DesiredFile file = open(List.of());
        file.apply(bytes(ONLY_A));
        write(INVALID);
        await().until(() -> !file.faults().isEmpty());
        file.apply(bytes(ONLY_A));
        assertThat(file.faults()).isEmpty();
        assertThat(Files.readString(folder.resolve("services.yml"))).isEqualTo(ONLY_A);
    }

    /** Masking must also find secrets in a file that was UTF-16, and that ends with a document marker (---). */
    @Test
    void aFileInUtf16IsKeptInUtf8AndItsSecretsStayHidden() throws Exception {
        String text = ONLY_A + "    env: {DB_PASSWORD: hunter2}\n---\n";
        Files.write(folder.resolve("services.yml"), ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
        DesiredFile file = open(List.of());
        assertThat(file.current().microservices()).containsOnlyKeys("a");
        assertThat(file.validText()).isEqualTo(bytes(text));
        assertThat(MaskedYaml.mask(file.validText())).isEqualTo(text.replace("hunter2", "***"));
        assertThat(file.apply((text + "# more\n").getBytes(StandardCharsets.UTF_16BE))
                        .changed())
                .isTrue();
        assertThat(folder.resolve("services.yml")).hasContent(text + "# more\n");
    }

    /** In aion-core, AION's predecessor, the file may also be named project.yml. */
    @Test
    void projectYmlIsAcceptedAsInTheOriginal() throws Exception {
        Files.writeString(folder.resolve("project.yml"), ONLY_A);
        assertThat(open(List.of()).current().microservices()).containsOnlyKeys("a");
    }

    /**
     * AION's other services use a {@code ServicesView}, which reads the revisions. Reading services.yml itself would
     * miss a ConfigMap and project.yml.
     */
    @Test
    void otherServicesFollowTheFileThatIsInEffect() throws Exception {
        ServicesView view = new ServicesView(folder.resolve("services.yml"));
        Files.writeString(folder.resolve("project.yml"), ONLY_A);
        view.reload();
        assertThat(view.isLoaded()).isFalse();
        DesiredFile file = open(List.of());
        view.reload();
        assertThat(view.current().microservices()).containsOnlyKeys("a");
        file.apply(bytes("microservices: {b: {}}"));
        view.reload();
        assertThat(view.current().microservices()).containsOnlyKeys("b");
        file.apply(bytes(ONLY_A)); // as a rollback does
        view.reload();
        assertThat(view.current().microservices()).containsOnlyKeys("a");
        write(INVALID);
        view.reload();
        assertThat(view.current().microservices()).containsOnlyKeys("a");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
