package io.aion.fleet.desired;

import static io.aion.testing.Patience.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderWatchTest {

    @TempDir
    private Path folder;

    @Test
    void folderIsPolledWhenNoInotifyInstanceIsLeft() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        try (FolderWatch watch = new FolderWatch(
                () -> {
                    throw new IOException("User limit of inotify instances reached or too many open files");
                },
                folder,
                Duration.ofMillis(20),
                checks::incrementAndGet)) {
            watch.start();
            await().until(() -> checks.get() >= 3);
        }
    }
}
