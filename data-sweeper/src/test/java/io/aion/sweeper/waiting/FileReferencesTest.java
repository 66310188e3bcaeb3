package io.aion.sweeper.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests which paths in the folder {@code Data} a message (kanban) refers to. A kanban has a base folder (its data path)
 * and a list of files. Here {@code Data} is known under two paths.
 */
class FileReferencesTest {

    private final FileReferences references =
            new FileReferences(List.of(Path.of("/home/me/aion/Data"), Path.of("/mnt/disk")));

    /** Returns the paths for a kanban from the instance "camera_1". The data path may be empty. */
    private List<String> resolve(String dataPath, String... files) {
        return List.copyOf(references.pathsOf(Kanban.empty().withFiles(dataPath, List.of(files)), "camera_1"));
    }

    @Test
    void fileListResolvesToFilesAndFoldersInData() {
        assertThat(resolve("", "/home/me/aion/Data/camera_1/a.jpg", "/mnt/disk/camera_1/day/", "/etc/passwd", ""))
                .containsExactly("Data/camera_1/a.jpg", "Data/camera_1/day");
        // "Data/b_1/x" is ambiguous, so both readings count.
        assertThat(resolve("/home/me/aion/Data/camera_1", "day/a.jpg", "Data/b_1/x", "../b_1/y"))
                .containsExactly("Data/camera_1/day/a.jpg", "Data/b_1/x", "Data/camera_1/Data/b_1/x", "Data/b_1/y");
    }

    @Test
    void relativeNamesResolveAgainstTheInstanceFolderOrData() {
        assertThat(resolve("", "a.jpg")).containsExactly("Data/camera_1/a.jpg");
        assertThat(resolve("camera_2/day", "a.jpg")).containsExactly("Data/camera_2/day/a.jpg");
        assertThat(resolve("Data/camera_2", "a.jpg")).containsExactly("Data/camera_2/a.jpg");
        assertThat(resolve("camera_2/day")).containsExactly("Data/camera_2/day");
        assertThat(references.pathsOf(Kanban.empty().withFiles("", List.of("a.jpg")), ""))
                .isEmpty();
    }

    /** In a pod or a container, the Data folder has a different path. */
    @Test
    void dataFolderIsRecognizedUnderAnyPrefix() {
        assertThat(resolve("", "/var/lib/aion/Data/camera_1/a.jpg", "/var/lib/aion/prj/Data/camera_1/b.jpg", "/x/Data"))
                .containsExactly("Data/camera_1/a.jpg", "Data/camera_1/b.jpg", "Data");
    }

    @Test
    void kanbanWithoutFilesRefersToItsDataPathUnlessThatIsTheInstanceFolder() {
        assertThat(resolve("/var/lib/aion/Data/camera_1/day")).containsExactly("Data/camera_1/day");
        assertThat(resolve("/var/lib/aion/Data/camera_1")).isEmpty();
        assertThat(resolve("")).isEmpty();
    }

    @Test
    void payloadReferenceResolvesToItsFile() {
        String key = "0191e0a0-0000-7000-8000-000000000000";
        // A payload is large data that is passed by reference. This one is in a file of the instance "camera_1".
        Map<String, Object> file = Map.of("in", "file", "of", "camera_1", "key", key, "bytes", 5L, "readers", 1L);
        Kanban kanban = Kanban.of(Map.of("aion-payloads", Map.of("image", file, "bad", "x")));
        assertThat(references.pathsOf(kanban, "")).containsExactly("Data/camera_1/payload/" + key);
    }
}
