package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code OutputLog}, which rotates, tails and follows the output file of a microservice's process, and masks the
 * given secrets. {@code rotate(maxFileBytes, maxFiles)} copies and truncates {@code output.log}. {@code follow(n)}
 * starts with the last n lines, and {@code copyTo} returns whether it wrote anything.
 */
class OutputLogTest {

    @TempDir
    Path folder;

    @Test
    void logIsEmptyBeforeAnyOutput() {
        assertThat(log().lastLines(10)).isEmpty();
        assertThat(log().follow(0)).isNotNull();
    }

    @Test
    void readsTheLastLinesAcrossARotation() throws IOException {
        print("one\ntwo\nthree\n");
        log().rotate(7, 2);
        assertThat(log().size()).isZero();
        print("four\nfive");
        assertThat(log().lastLines(1)).isEqualTo("five\n");
        assertThat(log().lastLines(3)).isEqualTo("three\nfour\nfive\n");
        assertThat(log().lastLines(100)).isEqualTo("one\ntwo\nthree\nfour\nfive\n");
        assertThat(log().lastLines(0)).isEmpty();
    }

    @Test
    void keepsOnlyTheConfiguredNumberOfFiles() throws IOException {
        for (int i = 1; i <= 5; i++) {
            print("file " + i + "\n");
            log().rotate(4, 2);
        }
        assertThat(folder.resolve("output.log.1")).hasContent("file 5");
        assertThat(folder.resolve("output.log.2")).hasContent("file 4");
        assertThat(folder.resolve("output.log.3")).doesNotExist();
    }

    @Test
    void rotationCopiesOnlyAsMuchAsTheRetainedFilesMayHold() throws IOException {
        print("an old one\n");
        log().rotate(10, 3);
        for (int i = 0; i < 1000; i++) {
            print("line %03d\n".formatted(i));
        }
        log().rotate(10, 3);
        assertThat(folder.resolve("output.log.1")).hasContent("line 997\nline 998\nline 999"); // 3 files of 10 bytes
        assertThat(folder.resolve("output.log.2")).doesNotExist();
        assertThat(log().size()).isZero();
    }

    @Test
    void outputIsTruncatedEvenIfAFullDiskPreventsTheCopy() throws IOException {
        // A rotation writes these two temporary files. A link to /dev/full makes the write fail.
        for (String full : List.of("output.log.copy", "output.cutting.new")) {
            print("a line\n");
            Files.createSymbolicLink(folder.resolve(full), Path.of("/dev/full"));
            assertThatThrownBy(() -> log().rotate(4, 2)).hasMessageContaining("No space left");
            assertThat(log().size()).as(full).isZero();
            assertThat(folder.resolve("output.log.copy")).doesNotExist();
            Files.deleteIfExists(folder.resolve(full));
        }
        // Rotation works again afterwards.
        print("another line\n");
        log().rotate(7, 2);
        assertThat(log().lastLines(1)).isEqualTo("another line\n");
    }

    @Test
    void appendingWriterContinuesAtTheStartAfterARotation() throws IOException {
        try (var out = Files.newOutputStream(
                folder.resolve("output.log"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write("before\n".getBytes());
            log().rotate(3, 1);
            out.write("after\n".getBytes());
        }
        assertThat(folder.resolve("output.log")).hasContent("after");
    }

    @Test
    void followerContinuesAfterARotation() throws IOException {
        print("old\n");
        InstanceLog.LogFollower follower = log().follow(0);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(follower.copyTo(out)).isFalse();
        print("new\nhalf a li");
        assertThat(follower.copyTo(out)).isTrue();
        assertThat(out).as("whole lines only").hasToString("new\n");
        print("ne\n");
        follower.copyTo(out);
        log().rotate(3, 1);
        print("x\n");
        follower.copyTo(out);
        assertThat(out).hasToString("new\nhalf a line\nx\n");
    }

    @Test
    void followerDeliversALineLongerThanItsBuffer() throws IOException {
        InstanceLog.LogFollower follower = log().follow(0);
        String line = "x".repeat(100_000);
        print(line + "\n");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        follower.copyTo(out);
        assertThat(out).hasToString(line + "\n");
    }

    @Test
    void readWindowThatStartsInsideASecretDoesNotLeakIt() throws IOException {
        String fillerLine = "r".repeat(99) + "\n";
        String secret = "tiger-and-lion-42";
        print(secret + "\n");
        print(fillerLine.repeat(1024 * 1024 / fillerLine.length()));
        // Only the last MiB is read, and that window begins within the secret.
        print("e".repeat(1024 * 1024 - (int) log().size() + 8) + "\n");
        assertThat(new OutputLog(folder, List.of(secret)).lastLines(1_000_000))
                .startsWith(fillerLine)
                .doesNotContain("lion");
    }

    @Test
    void oversizedLineIsTruncatedAndHidesNoOtherLines() throws IOException {
        print("before\n");
        print("A".repeat(1_500_000) + "\n");
        assertThat(log().lastLines(100).lines())
                .hasSize(2)
                .startsWith("before")
                .last()
                .asString()
                .startsWith("AAAA")
                .endsWith("A… (cut: this line has 1500000 bytes)");
        print("after\n");
        assertThat(log().lastLines(100).lines()).hasSize(3).last().isEqualTo("after");
        assertThat(log().lastLines(1)).isEqualTo("after\n");
        assertThat(log().follow(2)).isNotNull();
    }

    @Test
    void aLineIsCutNeitherWithinACharacterNorWithinASecret() throws IOException {
        // An oversized line is cut after 64 KiB. The "x" puts that position inside a two-byte character.
        print("x" + "ä".repeat(1_000_000));
        assertThat(log().lastLines(1)).doesNotContain("\uFFFD").startsWith("xää");
        Files.delete(folder.resolve("output.log"));
        String secret = "tiger-and-lion-42";
        // The cut would fall inside the secret, and below inside a URL's password.
        print("-".repeat(64 * 1024 - 5) + secret + "-".repeat(1_000_000));
        assertThat(new OutputLog(folder, List.of(secret)).lastLines(1)).doesNotContain("tig");
        Files.delete(folder.resolve("output.log"));
        print("-".repeat(64 * 1024 - 20) + " amqp://me:lion@host" + "-".repeat(1_000_000));
        assertThat(log().lastLines(1)).doesNotContain("lion");
    }

    @Test
    void followerShowsAnUnterminatedLineOnceItStopsGrowing() throws IOException {
        print("old\nhalf");
        InstanceLog.LogFollower follower = log().follow(2);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        follower.copyTo(out);
        assertThat(out).hasToString("old\n");
        follower.copyTo(out);
        assertThat(out).hasToString("old\nhalf");
        assertThat(follower.copyTo(out)).isFalse();
        print(" and half\nnew\n");
        follower.copyTo(out);
        assertThat(out).hasToString("old\nhalf and half\nnew\n");
    }

    @Test
    void followerWithholdsAPartialSecret() throws IOException {
        OutputLog log = new OutputLog(folder, List.of("tiger-42"));
        InstanceLog.LogFollower follower = log.follow(0);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (String part : new String[] {"the key: tig", "er-4", "2 of amqp://me:li", "on@host\n"}) {
            print(part);
            follower.copyTo(out);
            // A second call normally shows an unterminated line that has stopped growing.
            follower.copyTo(out);
        }
        assertThat(out).hasToString("the key: *** of amqp://***@host\n");
    }

    @Test
    void aRotationWithinASecretShowsNeitherHalf() throws IOException {
        OutputLog log = new OutputLog(folder, List.of("tiger-42"));
        InstanceLog.LogFollower early = log.follow(0);
        print("one\nthe key: tig");
        log.rotate(10, 2);
        InstanceLog.LogFollower late = log.follow(2);
        print("er-42\n");
        for (InstanceLog.LogFollower follower : List.of(early, late)) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            follower.copyTo(out);
            assertThat(out).hasToString("one\nthe key: ***\n");
        }
    }

    @Test
    void followerDoesNotSplitMultiByteCharacters() throws IOException {
        InstanceLog.LogFollower follower = log().follow(0);
        // The "x" puts the end of the 64 KiB read buffer inside a two-byte character.
        String line = "x" + "ä".repeat(60_000) + "\n";
        print(line);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        follower.copyTo(out);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(line);
    }

    private OutputLog log() {
        return new OutputLog(folder, List.of());
    }

    private void print(String text) throws IOException {
        Files.writeString(folder.resolve("output.log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
