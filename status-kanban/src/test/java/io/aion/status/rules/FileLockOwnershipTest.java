package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.spring.AionHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the file lock that lets only one status-kanban process on a machine run the rules (built-in processing steps).
 */
class FileLockOwnershipTest {

    private static final String OWNS = "owns the rules";

    private final AtomicInteger starts = new AtomicInteger();

    @TempDir
    Path home;

    /** Runs the first owner in its own process until it is killed. */
    public static void main(String[] arguments) throws IOException {
        try (FileLockOwnership ownership = new FileLockOwnership(new AionHome(Path.of(arguments[0])))) {
            ownership.whenOwner(() -> System.out.println(OWNS));
            System.in.readAllBytes();
        }
    }

    @Test
    void secondProcessWaitsWithAReasonAndTakesOverAfterAKill() throws Exception {
        Process first = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        home.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (FileLockOwnership second = new FileLockOwnership(new AionHome(home))) {
            assertThat(first.inputReader().lines().anyMatch(OWNS::equals)).isTrue();

            second.whenOwner(starts::incrementAndGet);
            assertThat(starts).hasValue(0);
            assertThat(second.notReadyReason().orElseThrow()).startsWith("another status-kanban runs the rules");

            first.destroyForcibly();
            await().atMost(Duration.ofSeconds(60)).until(() -> starts.get() == 1);
            assertThat(second.notReadyReason()).isEmpty();
        } finally {
            first.destroyForcibly();
        }
    }

    @Test
    void theRulesRunEvenIfTheLockCannotBeCreated() throws IOException {
        // A regular file takes the place of the lock's directory.
        Files.createFile(home.resolve("audit"));
        try (FileLockOwnership ownership = new FileLockOwnership(new AionHome(home))) {
            ownership.whenOwner(starts::incrementAndGet);
            assertThat(starts).hasValue(1);
        }
    }
}
