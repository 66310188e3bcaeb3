package io.aion.send.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the paths that a message's files get on the receiving device. {@code relativePaths(folder, files)} resolves the
 * files against the folder, and returns them relative to their common ancestor.
 */
class TransferPathsTest {

    @Test
    void relativePathsPreserveTheFolderStructure() {
        assertThat(TransferPaths.relativePaths("/d/a", List.of("/d/a/2026/x.jpg")))
                .containsExactly("x.jpg");
        assertThat(TransferPaths.relativePaths("/d/a", List.of("/d/a/1/x", "/d/a/2/x", "3")))
                .containsExactly("1/x", "2/x", "3");
        assertThat(TransferPaths.relativePaths("", List.of("b/x", "b/../c"))).containsExactly("b/x", "c");
        assertThat(TransferPaths.relativePaths("/d/a", List.of("/e/x", "x"))).containsExactly("e/x", "d/a/x");
        assertThat(TransferPaths.relativePaths("/d", List.of())).isEmpty();
        assertThatThrownBy(() -> TransferPaths.relativePaths("/d", List.of("..", "/")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> TransferPaths.relativePaths("/d", List.of("")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> TransferPaths.relativePaths("/d", List.of("a\0")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void flatNamesKeepDifferentFilesApart() {
        assertThat(TransferPaths.flatNames(List.of("left/x.jpg", "right/x.jpg", "2026/y.jpg", "2026/y.jpg")))
                .containsExactly("left_x.jpg", "right_x.jpg", "y.jpg", "y.jpg");
        assertThatThrownBy(() -> TransferPaths.flatNames(List.of("a/x", "b/x", "a_x")))
                .hasMessageContaining("'a_x'");
    }

    @Test
    void fileInsideAListedFolderIsSentOnlyOnce() {
        // "a/x" and "b/c/d" are inside listed folders, and the second "b" is a duplicate.
        assertThat(TransferPaths.indexesToSend(List.of("a/x", "b", "a", "b", "ab", "b/c/d")))
                .containsExactly(1, 2, 4);
    }
}
