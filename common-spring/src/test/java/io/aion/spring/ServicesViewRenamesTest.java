package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the read-only view of services.yml derives the former names of a microservice from the file's stored
 * revisions. Former names are listed newest first.
 */
class ServicesViewRenamesTest {

    @TempDir
    Path folder;

    private int revisionCount;

    @Test
    void formerNamesSurviveRemovalOfRenamedFromARestartAndARollback() throws IOException {
        ServicesView view = new ServicesView(folder.resolve("services.yml"));
        apply(view, "a: {}");
        apply(view, "b: {renamedFrom: a}");
        assertThat(view.currentWithRenames().formerNames("b")).containsExactly("a");
        apply(view, "c: {renamedFrom: b}");
        apply(view, "c: {}");
        assertThat(view.currentWithRenames().formerNames("c")).containsExactly("b", "a");

        ServicesView restarted = new ServicesView(folder.resolve("services.yml"));
        apply(restarted, "a: {}");
        assertThat(restarted.currentWithRenames().formerNames("a")).containsExactly("c", "b");
    }

    @Test
    void formerNamesAreAvailableWhileAReloadIsStalled() throws Exception {
        ServicesView view = new ServicesView(folder.resolve("services.yml"));
        apply(view, "b: {renamedFrom: a}");
        Path pipe = view.revisionsFolder().resolve("20260102T000000000Z-000000000000.yml");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Thread.ofPlatform().daemon().start(view::reload);

        // Opening the pipe waits for the reload, which then blocks until the pipe is closed.
        try (var _ = Files.newOutputStream(pipe)) {
            Files.delete(pipe);
            assertThat(CompletableFuture.supplyAsync(
                            () -> view.currentWithRenames().formerNames("b")))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(List.of("a"));
        }
    }

    /** Stores a new revision that has only this microservice, and reloads the view. */
    private void apply(ServicesView view, String service) throws IOException {
        // A revision's file name is a timestamp and a content hash.
        String name = "20260101T%09dZ-000000000000.yml".formatted(revisionCount++);
        Path revision = Files.createDirectories(view.revisionsFolder()).resolve(name);
        Files.writeString(revision, "microservices: {" + service + "}");
        view.reload();
    }
}
