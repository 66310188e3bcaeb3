package io.aion.ctl.trial.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the buffered line reader for recordings, which keeps the line breaks. */
class TextLineReaderTest {

    @Test
    void aLineBreakMayFallOnTheEndOfTheBuffer(@TempDir Path folder) throws IOException {
        // Lines of three characters cross the end of the 65,536-character buffer at every possible offset.
        int count = 100_000;
        for (String line : List.of("ab\r", "a\r\n", "ab\n")) {
            try (TextLineReader lines =
                    new TextLineReader(Files.writeString(folder.resolve("lines"), line.repeat(count)))) {
                for (int i = 0; i < count; i++) {
                    assertThat(lines.readLine()).isEqualTo(line);
                }
                assertThat(lines.readLine()).isNull();
            }
        }
    }
}
