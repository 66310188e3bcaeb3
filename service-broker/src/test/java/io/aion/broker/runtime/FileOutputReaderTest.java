package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests reading a process's output file incrementally, across rotations and crashes.
 * {@code rotate(maxFileBytes, maxFiles)} copies and truncates {@code output.log}. The file {@code output.begin} stores
 * how many bytes have been truncated, and {@code output.cutting} marks a truncation in progress.
 */
class FileOutputReaderTest {

    @TempDir
    Path folder;

    private String position = "";

    private void print(String text) throws IOException {
        Files.writeString(folder.resolve("output.log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns a log that masks the secret "tiger-42". */
    private OutputLog log() {
        return new OutputLog(folder, List.of("tiger-42"));
    }

    /** Returns all new output, using a new reader that starts where the previous one stopped. */
    private String read() throws IOException {
        return read(log().read(position));
    }

    private String read(OutputReader reader) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Optional<OutputReader.OutputChunk> next = reader.next(); next.isPresent(); next = reader.next()) {
            all.append(next.get().text());
            position = next.get().endPosition();
        }
        return all.toString();
    }

    @Test
    void newReaderResumesWhereThePreviousOneStopped() throws IOException {
        assertThat(read()).isEmpty();
        print("one\ntwo, the key is tiger");
        assertThat(read()).isEqualTo("one\n");
        print("-42\nthree\n");
        assertThat(read()).isEqualTo("two, the key is ***\nthree\n");
        assertThat(read()).isEmpty();
    }

    @Test
    void nothingIsLostOrRepeatedAcrossRotations() throws IOException {
        Random random = new Random(7);
        StringBuilder printed = new StringBuilder();
        StringBuilder seen = new StringBuilder();
        OutputReader reader = log().read("");
        for (int i = 0; i < 300; i++) {
            String text = "line " + i + (random.nextInt(3) == 0 ? "" : "\n");
            print(text);
            printed.append(text);
            if (random.nextInt(4) == 0) {
                log().rotate(20, 9);
            }
            if (random.nextInt(4) == 0) {
                reader = log().read(position);
            }
            if (random.nextInt(2) == 0) {
                seen.append(read(reader));
            }
        }
        print("\n");
        assertThat(seen + read(reader)).isEqualTo(printed + "\n");
    }

    @Test
    void recreatedOutputFileIsReadFromTheStart() throws IOException {
        print("a long line of the first one\n");
        assertThat(read()).isNotEmpty();
        for (String name : List.of("output.log", "output.begin")) {
            Files.delete(folder.resolve(name));
        }
        print("another one that is longer than the first one was\n");
        assertThat(read()).isEqualTo("another one that is longer than the first one was\n");
    }

    @Test
    void outputThatARotationDiscardsIsSkippedAndNothingIsRepeated() throws IOException {
        print("one\n");
        assertThat(read()).isEqualTo("one\n");
        log().rotate(2, 2);
        print("two\nthree\nfour\n");
        log().rotate(6, 2);
        print("five\n");
        assertThat(read()).as("2 files of 6 bytes keep the last 12 bytes").isEqualTo("three\nfour\nfive\n");
        print("six\n");
        // Simulates a full disk: the copy fails, and "six" is truncated anyway.
        Files.createSymbolicLink(folder.resolve("output.log.copy"), Path.of("/dev/full"));
        assertThatThrownBy(() -> log().rotate(2, 2)).isInstanceOf(IOException.class);
        print("seven\n");
        assertThat(read()).isEqualTo("seven\n");
    }

    /** Simulates a kill just before the truncation, and just after it. */
    @Test
    void killDuringTruncationLosesAndRepeatsNothing() throws IOException {
        print("one\n");
        assertThat(read()).isEqualTo("one\n");
        OutputOffsets offsets = new OutputOffsets(folder);
        offsets.beginTruncation(4); // the 4 bytes of "one\n"
        print("two\n");
        assertThat(read()).as("the offset is unknown until the recovery").isEmpty();
        log().recover();
        assertThat(read()).isEqualTo("two\n");
        // This time, the 8 bytes of "one\n" and "two\n" are truncated before the kill.
        offsets.beginTruncation(8);
        Files.writeString(folder.resolve("output.log"), "");
        log().recover();
        print("three\n");
        assertThat(read()).isEqualTo("three\n");
    }

    @Test
    void offsetFilesEmptiedByAPowerCutAreTreatedAsMissing() throws IOException {
        for (String corruptContent : List.of("", "\0\0\0\0")) {
            print("one\n");
            Files.writeString(folder.resolve("output.begin"), corruptContent);
            Files.writeString(folder.resolve("output.cutting"), corruptContent);
            log().recover();
            assertThat(read()).isEqualTo("one\n");
            log().rotate(2, 2);
            assertThat(log().size()).isZero();
        }
    }

    @Test
    void longUnterminatedLineIsReturnedInChunks() throws IOException {
        String text = "x".repeat(200_000);
        print(text);
        String first = read();
        // The reader does not wait for the newline once it has a full chunk.
        assertThat(first.length()).isGreaterThan(64_000);
        print("\n");
        assertThat(first + read()).isEqualTo(text + "\n");
    }
}
