package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that sweeps (passes that delete old files) spare the hidden files and folders directly in an instance's folder,
 * such as {@code Data/inspect_1/.taught}. They are written once, so any age limit would delete them. {@code scene} is a
 * temporary AION_HOME, which it sweeps with a clock that is 30 days ahead.
 */
@SuppressWarnings("NullAway.Init") // set before each test
class HiddenEntriesTest {

    private SweepScene scene;
    private Path fileInHiddenFolder;
    private Path hiddenFile;

    @BeforeEach
    void prepare(@TempDir Path home) throws IOException {
        scene = new SweepScene(home);
        fileInHiddenFolder = scene.file("Data/inspect_1/.taught/bad/crack.png");
        hiddenFile = scene.file("Data/inspect_1/.scene.png");
    }

    @Test
    void generalRuleKeepsHiddenEntries() throws Exception {
        for (String rules : List.of(
                "rules: [{folder: Data, olderThan: 7d}]",
                "rules: [{folder: Data/inspect_1, maxFiles: 0}]",
                "rules: [{service: inspect, pattern: '*.png', olderThan: 7d}]",
                "sweepTargets: [{name: pictures, fileExtention: [png], interval: 1}]")) {
            scene.rules(rules);
            // A dot file in an ordinary subfolder is not spared.
            Path reject = scene.file("Data/inspect_1/rejects/.17.png");
            assertThat(scene.plan().files())
                    .filteredOn(line -> line.reason().equals("no rule matches it"))
                    .singleElement()
                    .satisfies(line -> assertThat(line.files()).isEqualTo(2));
            assertThat(scene.sweep().files()).isEqualTo(1);
            assertThat(reject).doesNotExist();
        }
    }

    @Test
    void ruleThatNamesAHiddenEntryDeletesItEvenAfterAGeneralRule() throws Exception {
        scene.rules("rules: [{folder: Data, olderThan: 90d}, {folder: Data/inspect_1/.taught/bad, olderThan: 7d}]");
        assertThat(scene.sweep().files()).isEqualTo(1);
        assertThat(fileInHiddenFolder).doesNotExist();
        scene.rules("rules: [{folder: Data, olderThan: 90d}, {service: inspect, pattern: '.scene*', olderThan: 7d}]");
        assertThat(scene.sweep().files()).isEqualTo(1);
        assertThat(hiddenFile).doesNotExist();
    }

    @Test
    void ignoredMicroserviceKeepsHiddenEntriesEvenIfARuleNamesThem() throws Exception {
        scene.rules("""
                ignoreMicroservices: [{microservice: inspect}]
                rules: [{folder: Data/inspect_1/.taught, olderThan: 7d}, {pattern: '.*', olderThan: 7d}]
                """);
        assertThat(scene.sweep().files()).isZero();
    }

    @Test
    void erasureDeletesHiddenEntries() throws Exception {
        // Erases personal data. The folder "" is an instance's whole folder.
        scene.erasure().eraseFolders("inspect", List.of(""), entry -> true);
        assertThat(fileInHiddenFolder).doesNotExist();
        assertThat(hiddenFile).doesNotExist();
    }
}
