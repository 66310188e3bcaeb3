package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that threads which race to create the same secret file all end up with the winner's content. */
class CreateOnceFileTest {

    @TempDir
    private Path folder;

    @Test
    void concurrentCallersAllGetTheSameContent() throws Exception {
        int threadCount = 8;
        try (ExecutorService threads = Executors.newFixedThreadPool(threadCount)) {
            for (int round = 0; round < 50; round++) {
                Path file = folder.resolve("secret-" + round);
                CyclicBarrier barrier = new CyclicBarrier(threadCount);
                List<Future<String>> results = new ArrayList<>();
                for (int i = 0; i < threadCount; i++) {
                    byte[] own = ("from " + i).getBytes(StandardCharsets.UTF_8);
                    results.add(threads.submit(() -> {
                        barrier.await();
                        return new String(CreateOnceFile.readOrCreate(file, own), StandardCharsets.UTF_8);
                    }));
                }
                String first = Files.readString(fileAfterAllFinished(results, file));
                for (Future<String> result : results) {
                    assertThat(result.get()).isEqualTo(first).startsWith("from ");
                }
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            }
            // One file per round, so no temporary file is left.
            try (var files = Files.list(folder)) {
                assertThat(files).hasSize(50);
            }
        }
    }

    private static Path fileAfterAllFinished(List<Future<String>> results, Path file) throws Exception {
        for (Future<String> result : results) {
            result.get();
        }
        return file;
    }
}
