package io.aion.fleet.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aion.programs.ContentHash;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a worker device builds the folder of a program version from its manifest (a list of files) and a
 * content-addressed store.
 */
class ProgramUnpackerTest {

    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);
    private static final String MODEL = "m".repeat(1 << 20);

    @TempDir
    private Path home;

    @Test
    void newVersionReusesTheEarlierEnvironmentAndUnchangedFiles() throws IOException {
        Path oldVersion = unpack(Map.of("requirements.txt", "numpy", "app/main.py", "one", "model", MODEL), "");
        Files.setLastModifiedTime(oldVersion.resolve("requirements.txt"), LONG_AGO);
        Files.setLastModifiedTime(oldVersion.resolve("app/main.py"), LONG_AGO);
        Path bin = Files.createDirectories(oldVersion.resolve(".venv/bin"));
        Files.writeString(bin.resolve("tool"), "#!" + bin.resolve("python"));
        Files.createSymbolicLink(bin.resolve("python"), Path.of("python3"));
        Files.writeString(oldVersion.resolve(".venv/made"), "");
        Files.writeString(
                Files.createDirectories(oldVersion.resolve("app/node_modules")).resolve("index.js"), "js");

        Path newVersion = unpack(
                Map.of("requirements.txt", "numpy", "app/main.py", "two", "model", MODEL),
                String.valueOf(oldVersion.getFileName()));

        assertThat(Files.getLastModifiedTime(newVersion.resolve("requirements.txt")))
                .isEqualTo(LONG_AGO);
        assertThat(Files.getLastModifiedTime(newVersion.resolve("app/main.py"))).isGreaterThan(LONG_AGO);
        assertThat(newVersion.resolve(".venv/bin/tool")).hasContent("#!" + newVersion.resolve(".venv/bin/python"));
        assertThat(newVersion.resolve(".venv/bin/python")).isSymbolicLink();
        for (String shared : List.of(".venv/made", "app/node_modules/index.js", "model")) {
            assertThat(Files.isSameFile(oldVersion.resolve(shared), newVersion.resolve(shared)))
                    .as(shared)
                    .isTrue();
        }
        assertThat(oldVersion.resolve("app/main.py")).hasContent("one");
        assertThat(bin.resolve("tool")).hasContent("#!" + bin.resolve("python"));
    }

    @Test
    void partiallyUnpackedVersionIsDiscardedAfterAKill() throws IOException {
        Map<String, String> program = Map.of("main.py", "whole");
        Path version = unpack(program, "");
        Path partial = Files.move(version, ProgramStore.partialPath(version));
        Files.writeString(partial.resolve("main.py"), "wh");

        assertThat(unpack(program, "").resolve("main.py")).hasContent("whole");
        assertThat(partial).doesNotExist();
    }

    @Test
    void manifestRejectsPathsOutsideItsFolder() {
        for (String path : List.of("../token", "a/../../token", "/token", "a//b", ".")) {
            byte[] text = new ProgramManifest(List.of(new ProgramFile(path, "0".repeat(64), 1, false))).toBytes();
            assertThatIOException().as(path).isThrownBy(() -> ProgramManifest.parse(text));
        }
    }

    @Test
    void aVersionThatIsTooLargeForTheDiskLeavesNoFolder() throws IOException {
        ProgramStore store = new ProgramStore(home);
        ProgramManifest huge =
                new ProgramManifest(List.of(new ProgramFile("run", "0".repeat(64), 99_000_000_000_000L, true)));
        store.add(huge);

        assertThatIOException()
                .isThrownBy(() -> new ProgramUnpacker(store).unpack(huge, ""))
                .withMessageContaining("is too full: the files need 99000000 MB");
        assertThat(store.versionPath(huge.id())).doesNotExist();
    }

    /** Stores and unpacks files, given as text by path, and returns their folder. The previous ID may be empty. */
    private Path unpack(Map<String, String> contents, String previousVersionId) throws IOException {
        ProgramStore store = new ProgramStore(home);
        List<ProgramFile> files = new ArrayList<>();
        contents.forEach((path, text) -> files.add(
                new ProgramFile(path, ContentHash.of(text.getBytes(StandardCharsets.UTF_8)), text.length(), false)));
        ProgramManifest manifest = new ProgramManifest(files);
        store.add(manifest);
        for (ProgramFile file : files) {
            if (!store.hasContent(file)) {
                Files.writeString(ProgramStore.partialPath(store.contentPath(file.hash())), contents.get(file.path()));
                assertThat(store.verifyAndCommit(file)).isTrue();
            }
        }
        new ProgramUnpacker(store).unpack(manifest, previousVersionId);
        return store.versionPath(manifest.id());
    }
}
