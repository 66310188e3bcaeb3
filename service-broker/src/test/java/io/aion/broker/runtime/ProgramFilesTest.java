package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the checksum by which AION notices that a microservice's program has changed. The command is
 * {@code python3 beside/main.py errors.log}, and its working directory is {@code work}.
 */
class ProgramFilesTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "beside/main.py, true",
        "beside/lib/model.py, true",
        "beside/requirements.txt, true",
        "work/Helper.JS, true",
        "work/errors.log, false",
        "work/state.json, false",
        "beside/.venv/lib/site.py, false",
        "beside/node_modules/a/index.js, false"
    })
    void onlySourceFilesAffectTheChecksum(String file, boolean changesChecksum) throws IOException {
        write("beside/main.py", "one");
        long before = checksum();

        write(file, "two");
        assertThat(checksum() != before).isEqualTo(changesChecksum);
    }

    @Test
    void checksumIgnoresTheModificationTimeButNotTheExecutableBit() throws IOException {
        Path file = write("work/run", "one");
        long before = checksum();

        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        assertThat(checksum()).isEqualTo(before);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        assertThat(checksum()).isNotEqualTo(before);
    }

    private long checksum() {
        return ProgramFiles.checksum(List.of("python3", home + "/beside/main.py", "errors.log"), home.resolve("work"));
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return Files.writeString(home.resolve(file), text);
    }
}
