package io.aion.fleet.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the stored history of services.yml, which here keeps two revisions and lists the newest first. The arguments of
 * {@code store} after the content (this device's part of the file, and whether it is pending) do not matter here.
 */
class RevisionsTest {

    @TempDir
    private Path folder;

    /** Otherwise the next apply would drop the new revision immediately, and a rollback would pick the wrong one. */
    @Test
    void latestRevisionIsTheNewestEvenAfterTheClockWasAYearAhead() throws Exception {
        withClockAhead(Duration.ofDays(365)).store(content(1), Optional.empty(), false);
        withClockAhead(Duration.ofDays(365)).store(content(2), Optional.empty(), false);
        Revisions now = withClockAhead(Duration.ZERO);
        now.store(content(3), Optional.empty(), false);
        now.store(content(4), Optional.empty(), false);
        List<Revision> all = now.list();
        assertThat(all).hasSize(2);
        assertThat(now.content(all.getFirst().id()).orElseThrow()).isEqualTo(content(4));
        assertThat(now.content(all.getLast().id()).orElseThrow()).isEqualTo(content(3));
    }

    @Test
    void aRevisionKeepsItsAuthorAsLongAsItIsKept() throws Exception {
        // A revision without an author.
        Files.write(folder.resolve("20200101T000000000Z-0123456789ab.yml"), content(0));
        Revisions revisions = withClockAhead(Duration.ZERO);
        // An author is a name and the channel of the change, here the web page.
        revisions.runAs(
                Author.of("Jürgen\nM", "page"),
                () -> revisions.store(content(1), Optional.empty(), false, "services.yml"));
        assertThat(withClockAhead(Duration.ZERO).list())
                .extracting(Revision::author)
                .containsExactly(new Author("Jürgen M", "page"), Author.UNKNOWN);
        revisions.store(content(2), Optional.empty(), false);
        revisions.store(content(3), Optional.empty(), false);
        assertThat(revisions.list()).extracting(Revision::author).containsExactly(Author.FILE, Author.FILE);
        // Two revisions, each with a file for its author.
        assertThat(folder.toFile().list()).hasSize(4);
    }

    private Revisions withClockAhead(Duration ahead) {
        return new Revisions(folder, 2, Clock.offset(Clock.systemUTC(), ahead));
    }

    private static byte[] content(int number) {
        return ("# " + number + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
