package io.aion.messaging.handling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the marker files that count how often a process crashed while it handled a kanban (a message). "a" and "b" are
 * message ids, and a mark that was not removed counts as a crash.
 */
class CrashMarksTest {

    @TempDir
    private Path folder;

    @Test
    void crashesAreCountedPerKanbanUntilTheMarkIsRemoved() {
        CrashMarks marks = new CrashMarks(folder.resolve("marks"));
        assertThat(List.of(
                        marks.markAndCountCrashes("a"), marks.markAndCountCrashes("a"), marks.markAndCountCrashes("b")))
                .containsExactly(1, 2, 1);
        marks.removeMark("a");
        assertThat(marks.markAndCountCrashes("a")).isEqualTo(1);
    }

    @Test
    void corruptMarkRestartsTheCount() throws IOException {
        CrashMarks marks = new CrashMarks(folder);
        marks.markAndCountCrashes("a");
        Path mark;
        try (Stream<Path> files = Files.list(folder)) {
            mark = files.findFirst().orElseThrow();
        }
        for (byte[] broken : new byte[][] {{}, {0}, {(byte) 0xff}, {'x'}}) {
            Files.write(mark, broken);
            assertThat(List.of(marks.markAndCountCrashes("a"), marks.markAndCountCrashes("a")))
                    .containsExactly(1, 2);
        }
    }
}
