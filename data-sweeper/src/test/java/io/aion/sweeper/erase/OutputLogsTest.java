package io.aion.sweeper.erase;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the erasure of what microservices have printed. */
class OutputLogsTest {

    private static final Instant NOW = Instant.now();

    @TempDir
    private Path home;

    @Test
    void personsLinesAreBlankedInEveryCopyWhileTheProgramKeepsWriting() throws IOException {
        Path current = write("gate-001/output.log", "\n\nüber 47110\r\nbadge 4711 ü\r\nnext\n");
        Files.write(current, "\u00ff 4711\n".getBytes(ISO_8859_1), StandardOpenOption.APPEND);
        Path rotated = write("door-002/output.log.2", "x\n".repeat(5_000) + "{\"id\":\"\\u0034711\"}");
        Path other = write("gate-001/secrets", "4711");
        Path linked = Files.writeString(home.resolve("own"), "4711");
        Files.createSymbolicLink(current.resolveSibling("output.log.1"), linked);
        ErasureCriteria person = new ErasureCriteria(Person.of("key", "4711", List.of()), null, NOW, List.of(), false);

        logs().erase(person.asDryRun(), _ -> true, Assertions::fail);
        assertThat(current).content(ISO_8859_1).contains("badge 4711");
        try (OutputStream program = Files.newOutputStream(current, StandardOpenOption.APPEND)) {
            logs().erase(person, _ -> true, Assertions::fail);
            program.write("later\n".getBytes(UTF_8));
        }

        assertThat(Files.readString(current))
                .isEqualTo("\n\nüber 47110\r\n" + " ".repeat(14) + "\nnext\n      \nlater\n");
        assertThat(Files.readString(rotated)).isEqualTo("x\n".repeat(5_000) + " ".repeat(18));
        assertThat(other).hasContent("4711");
        assertThat(linked).hasContent("4711");
    }

    @Test
    void timeRangeBlanksOnlyTheSelectedFilesOfItsMicroservice() throws IOException {
        Path expired = write("gate-001/output.log.1", "old\n");
        Path foreign = write("gate-in-001/output.log", "old\n");
        Path recent = write("gate-001/output.log", "new\n");
        Files.setLastModifiedTime(expired, FileTime.from(NOW.minusSeconds(7_200)));
        Files.setLastModifiedTime(foreign, FileTime.from(NOW.minusSeconds(7_200)));
        ServiceTimeRange range = new ServiceTimeRange("gate", Instant.EPOCH, NOW.minusSeconds(3_600));

        logs().erase(new ErasureCriteria(null, range, NOW, List.of(), false), range::contains, Assertions::fail);

        assertThat(Files.readString(expired)).isEqualTo("   \n");
        assertThat(foreign).hasContent("old");
        assertThat(recent).hasContent("new");
    }

    @Test
    void filesThatStartAfterTheRangeStayEvenIfAnotherErasureCameFirst() throws IOException {
        List<Path> files = List.of(
                write("gate-001/output.log", "today\n"),
                write("gate-001/output.log.1", "after\n"),
                write("gate-001/output.log.2", "within\n"),
                write("gate-001/output.log.3", "4711\nbefore\n"));
        for (int days = 0; days < files.size(); days++) {
            Files.setLastModifiedTime(files.get(days), FileTime.from(NOW.minusSeconds(days * 86_400L)));
        }
        ServiceTimeRange range = new ServiceTimeRange("gate", NOW.minusSeconds(220_000), NOW.minusSeconds(200_000));
        ErasureCriteria person = new ErasureCriteria(Person.of("key", "4711", List.of()), null, NOW, List.of(), false);

        logs().erase(person, _ -> true, Assertions::fail);
        logs().erase(new ErasureCriteria(null, range, NOW, List.of(), false), range.from()::isBefore, Assertions::fail);

        assertThat(files)
                .extracting(file -> Files.readString(file).strip())
                .containsExactly("today", "after", "", "before");
    }

    private OutputLogs logs() {
        return new OutputLogs(home.resolve("Data"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve("run").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
