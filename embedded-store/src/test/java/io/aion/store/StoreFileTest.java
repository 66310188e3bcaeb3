package io.aion.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the H2 MVStore file behind the embedded document store. The first argument of {@code write} says whether the
 * write must be on disk before the call returns. Some tests override {@code sync} of the file store, whose argument is
 * its cache size in MB.
 */
@Tag("more")
class StoreFileTest {

    /** The number of live documents. */
    private static final int KEPT = 10;

    /** The size of a document. */
    private static final int BYTES = 100_000;

    @TempDir
    Path folder;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    @Test
    void slowCopyOfAnAppendOnlyFileIsConsistent() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        try (StoreFile file = open();
                InputStream in = Files.newInputStream(folder.resolve(StoreFile.FILE_NAME));
                OutputStream out = Files.newOutputStream(copy.resolve(StoreFile.FILE_NAME))) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            Random random = new Random(1);
            LongStream.range(0, 50).forEach(round -> replaceOne(file, documents, random, round));
            // From here on the file only grows, and is copied piece by piece while writes continue.
            file.beginAppendOnly();
            for (long round = 50; round < 150; round++) {
                out.write(in.readNBytes(BYTES / 4));
                replaceOne(file, documents, random, round);
            }
            in.transferTo(out);
        }
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(copy), failure::set)) {
            // The copy has at least the last document from before the copying started.
            assertThat(file.openDocumentMap("d").lastKey()).isGreaterThanOrEqualTo(49);
            assertThat(file.openDocumentMap("d").values()).hasSize(KEPT).allMatch(bytes -> bytes.length == BYTES);
        }
    }

    @Test
    void fileSizeStaysBoundedAfterTheClockWasSetBack() {
        writeDataDatedYearsAhead();
        try (StoreFile file = open()) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            Random random = new Random(1);
            for (long round = 0; round < 300; round++) {
                replaceOne(file, documents, random, round);
            }
            // Without reusing space, the file would have the size of 300 documents.
            assertThat(file.fileBytes()).isLessThan(100 * BYTES);
        }
    }

    @Test
    void aCloseDuringACommitLosesNothing() {
        byte[] bytes = new byte[BYTES];
        new Random(1).nextBytes(bytes);
        for (int round = 0; round < 5; round++) {
            StoreOptions options = StoreOptions.inFolder(folder.resolve("round-" + round));
            try (StoreFile file = StoreFile.open(options, failure::set)) {
                MVMap<Long, byte[]> documents = file.openDocumentMap("d");
                file.write(false, () -> {
                    LongStream.range(0, 50).forEach(id -> documents.put(id, bytes));
                    return null;
                });
                // Waits until the background commit is running, or has already finished.
                while (file.fileBytes() < 50 * BYTES && !isCommitting()) {
                    LockSupport.parkNanos(1_000_000);
                }
            }
            try (StoreFile file = StoreFile.open(options, failure::set)) {
                assertThat(file.openDocumentMap("d").size()).isEqualTo(50);
            }
        }
    }

    /** With assertions enabled, H2 fails to close if it still considers a version to be in use. */
    @Test
    void closesAfterAReadThatEndedDuringTheLastCommit() {
        CompletableFuture<Void> reading = new CompletableFuture<>();
        CompletableFuture<Void> committing = new CompletableFuture<>();
        CompletableFuture<Void> read = new CompletableFuture<>();
        // The futures force this order: the read starts, the commit starts, the read ends, the commit ends.
        OrderedFileStore disk = new OrderedFileStore(1) {
            @Override
            public void sync() {
                if (reading.isDone()) {
                    committing.complete(null);
                    read.join();
                }
            }
        };
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(folder), disk, failure::set)) {
            // One write, so that the store's own commits do not come between the steps.
            file.write(true, () -> {
                Thread.startVirtualThread(() -> {
                    file.read(() -> {
                        reading.complete(null);
                        return committing.join();
                    });
                    read.complete(null);
                });
                reading.join();
                return file.openDocumentMap("d").put(1L, new byte[] {7});
            });
        }
        try (StoreFile file = open()) {
            assertThat(file.openDocumentMap("d").get(1L)).containsExactly(7);
        }
    }

    /** A sync takes tens of milliseconds on a busy disk, and a shutdown has only 20 s. */
    @Test
    void closeNeedsFewSyncsEvenIfTheFileIsFragmented() {
        AtomicInteger syncs = new AtomicInteger();
        OrderedFileStore disk = new OrderedFileStore(1) {
            @Override
            public void sync() {
                syncs.incrementAndGet();
            }
        };
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(folder), disk, failure::set)) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            Random random = new Random(1);
            for (long id = 0; id < 3_000; id++) {
                byte[] bytes = new byte[10_000];
                random.nextBytes(bytes);
                long key = id;
                file.write(true, () -> documents.put(key, bytes));
            }
            // Deletes the oldest documents, as the kanban log does.
            LongStream.range(0, 1_500).forEach(id -> file.write(id % 10 == 0, () -> documents.remove(id)));
            // Counts only the syncs of close().
            syncs.set(0);
        }
        assertThat(syncs).hasValueLessThan(20);
    }

    @Test
    void mergingSmallCommitsAtMostDoublesTheBytesWritten() {
        OrderedFileStore disk = new OrderedFileStore(1) {
            @Override
            public void sync() {}
        };
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(folder), disk, failure::set)) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            Random random = new Random(1);
            for (long id = 0; id < 2_000; id++) {
                byte[] bytes = new byte[20_000];
                random.nextBytes(bytes);
                long key = id;
                file.write(true, () -> {
                    documents.put(key, bytes);
                    // The next commit replaces this placeholder, which leaves dead space in each chunk.
                    return documents.put(key + 1, new byte[0]);
                });
            }
            Map<String, String> facts = new HashMap<>();
            disk.populateInfo(facts::put);
            // Without merging, each of the 2,000 commits would be a chunk, H2's unit of storage.
            assertThat(facts.get("info.CHUNK_COUNT")).asInt().isLessThan(800);
            // A commit of one document takes up to 8 blocks.
            assertThat(disk.bytesWritten()).isLessThan(2 * 2_000L * 8 * OrderedFileStore.BLOCK_BYTES);
        }
    }

    private static boolean isCommitting() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(MVStore.class.getName())
                        && frame.getMethodName().equals("commit"));
    }

    /** H2 dates its writes by the age of the file. This writes to a file that looks old, then makes it look new. */
    private void writeDataDatedYearsAhead() {
        String name = folder.resolve("store.mv").toString();
        Instant now = Instant.now();
        try (MVStore store = MVStore.open(name)) {
            store.getStoreHeader()
                    .put("created", now.minus(Duration.ofDays(3650)).toEpochMilli());
        }
        try (MVStore store = MVStore.open(name)) {
            store.openMap("other").put("a", "b");
            store.commit();
            store.getStoreHeader().put("created", now.toEpochMilli());
        }
    }

    /** Durably adds the document with the key {@code round}, and removes the one that is {@code KEPT} rounds older. */
    private void replaceOne(StoreFile file, MVMap<Long, byte[]> documents, Random random, long round) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        file.write(true, () -> {
            documents.remove(round - KEPT);
            return documents.put(round, bytes);
        });
    }

    private StoreFile open() {
        return StoreFile.open(StoreOptions.inFolder(folder), failure::set);
    }
}
