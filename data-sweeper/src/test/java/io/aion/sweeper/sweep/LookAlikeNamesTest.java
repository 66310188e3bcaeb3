package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that deletion rules match names that a user types in composed Unicode form (NFC) and the disk stores in
 * decomposed form (NFD). {@code scene} is a temporary AION_HOME, which it sweeps with a clock that is 30 days ahead.
 * {@code files()} counts the deleted files.
 */
@EnabledIfSystemProperty(named = "sun.jnu.encoding", matches = "UTF-8")
class LookAlikeNamesTest {

    private static final String TYPED = "Pr\u00FCfung-\u30AC\u30B9";
    private static final String STORED = "Pru\u0308fung-\u30AB\u3099\u30B9";

    @Test
    void rulesMatchNamesInEitherUnicodeForm(@TempDir Path home) throws Exception {
        SweepScene scene = new SweepScene(home);
        scene.file("Data/camera_1/" + STORED + "-1.jpg");
        scene.file("Data/lidar_1/" + STORED + "/1.bin");
        scene.rules("rules: [{pattern: '%s*', olderThan: 7d}, {folder: Data/lidar_1/%s, olderThan: 7d}]"
                .formatted(TYPED, TYPED));
        assertThat(scene.sweep().files()).isEqualTo(2);
    }

    @Test
    void protectionMatchesNamesInEitherUnicodeForm(@TempDir Path home) throws Exception {
        SweepScene scene = new SweepScene(home);
        scene.file("Data/camera_1/" + STORED + ".jpg");
        scene.file("Data/camera_1/" + STORED + ".png");
        scene.file("Data/camera_1/" + STORED + "/1.jpg");
        scene.rules(
                "rules: [{service: camera, olderThan: 7d}]\nignoreMicroservices: [{fileName: [" + TYPED + ".png]}]");
        scene.kept().protect("Data/camera_1/" + TYPED + ".jpg");
        scene.kept().protect("Data/camera_1/" + TYPED);
        assertThat(scene.sweep().files()).isZero();

        scene.kept().unprotect("Data/camera_1/" + TYPED);
        assertThat(scene.sweep().files()).isEqualTo(1);
    }

    @Test
    void foldersOfPersonalDataAreErased(@TempDir Path home) throws Exception {
        SweepScene scene = new SweepScene(home);
        Path file = scene.file("Data/camera_1/" + STORED + "/1.jpg");
        scene.erasure().eraseFolders("camera", List.of(TYPED), entry -> true);
        assertThat(file).doesNotExist();
    }
}
