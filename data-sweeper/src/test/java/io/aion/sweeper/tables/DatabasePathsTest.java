package io.aion.sweeper.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.waiting.FileReferences;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which files a value in a user's database table protects from deletion: those whose absolute path contains the
 * value. Containers may mount the folder {@code Data} under another prefix.
 */
class DatabasePathsTest {

    private static final FileReferences DATA =
            new FileReferences(List.of(Path.of("/mnt/Data/aion/Data"), Path.of("/media/large/files")));

    private static final Path HOME = Path.of("/mnt/Data/aion");

    /** Returns the protected paths of a table that holds this value and an unrelated one. */
    private static DatabasePaths pathsListing(String value) {
        DatabasePaths.Builder found = new DatabasePaths.Builder(10, HOME, DATA);
        assertThat(found.add("other/thing")).isTrue();
        assertThat(found.add(value)).isTrue();
        return found.build();
    }

    /** Returns whether the table value protects the file with this name in the folder. */
    private static boolean keeps(String value, String folder, String name) {
        DatabasePaths listed = pathsListing(value);
        return listed.protectsFolder(folder) || listed.protectsFile(folder, name);
    }

    @Test
    void aValueMayBeAPathOrAPartOfOne() {
        for (String value : List.of(
                "/var/lib/aion/Data/camera_1/video/a.jpg",
                "/var/lib/aion/prj/Data/camera_1//video/./a.jpg",
                "Data/camera_1/video/a.jpg",
                "./camera_1/video/a.jpg",
                "video/a.jpg",
                "a.jpg",
                "a",
                "video/a",
                "/var/lib/aion/Data/camera_1/video/",
                "camera_1",
                "/camera_1/video",
                "/var/lib/aion/Data",
                "/mnt/Data/aion/Data/camera_1/video/a.jpg",
                "/media/large/files/camera_1/video/a.jpg")) {
            assertThat(keeps(value, "Data/camera_1/video", "a.jpg")).as(value).isTrue();
        }
    }

    /** The original aion-core tests {@code strings.Contains(path, value)}. */
    @Test
    void everyPartOfAPathKeepsTheFile() {
        String path = HOME + "/Data/camera_1/2026-12-19/order-4711_front.jpg";
        for (int begin = 0; begin < path.length(); begin++) {
            for (int end = begin + 1; end <= path.length(); end++) {
                String value = path.substring(begin, end);
                assertThat(keeps(value, "Data/camera_1/2026-12-19", "order-4711_front.jpg"))
                        .as(value)
                        .isTrue();
            }
        }
    }

    @Test
    void namesMatchInEitherUnicodeForm() {
        assertThat(keeps("Pr\u00FCfung", "Data/camera_1", "Pru\u0308fung-7.jpg"))
                .isTrue();
        assertThat(keeps("Pru\u0308fung", "Data/camera_1/Pr\u00FCfung", "7.jpg"))
                .isTrue();
    }

    @Test
    void valueThatIsNotPartOfThePathDoesNotProtectTheFile() {
        for (String value : List.of(
                "",
                "b.jpg",
                "camera_1/a.jpg",
                "camera/",
                "/var/lib/aion/Data/camera/",
                "a.jpg.tmp",
                "/Data/camera_2/video")) {
            assertThat(keeps(value, "Data/camera_1/video", "a.jpg")).as(value).isFalse();
        }
    }

    @Test
    void builderRejectsValuesBeyondItsCapacity() {
        DatabasePaths.Builder found = new DatabasePaths.Builder(10_000, HOME, DATA);
        for (int i = 0; i < 10_000; i++) {
            assertThat(found.add("f" + i)).isTrue();
        }
        assertThat(found.add("more")).isFalse();
        assertThat(found.build().protectsFile("Data", "f9999")).isTrue();
    }
}
