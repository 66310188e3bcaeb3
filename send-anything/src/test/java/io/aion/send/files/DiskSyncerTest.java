package io.aion.send.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that DiskSyncer, which flushes received files to disk in batches, leaves nothing open. Above SYNCFS_THRESHOLD
 * files, a batch syncs the whole file system with {@code syncfs} where that is supported.
 */
class DiskSyncerTest {

    /** Adds this many small files to a new batch, and collects their channels in {@code open}. */
    private static DiskSyncer.SyncBatch write(DiskSyncer disk, Path folder, int files, List<FileChannel> open)
            throws IOException {
        DiskSyncer.SyncBatch batch = disk.firstBatch();
        for (int i = 0; i < files; i++) {
            FileChannel file =
                    FileChannel.open(folder.resolve("f" + i), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            open.add(file);
            file.write(ByteBuffer.allocate(10));
            batch.finishFile(file, folder);
        }
        return batch;
    }

    @Test
    void batchClosesAllItsFilesBelowAndAboveTheSyncfsThreshold(@TempDir Path folder) throws Exception {
        try (DiskSyncer disk = new DiskSyncer()) {
            for (int files : List.of(1, DiskSyncer.SYNCFS_THRESHOLD + 50)) {
                List<FileChannel> open = new ArrayList<>();
                Path own = Files.createDirectory(folder.resolve("of-" + files));
                DiskSyncer.SyncBatch batch = write(disk, own, files, open);
                CompletableFuture<Boolean> done = new CompletableFuture<>();
                batch.end(() -> done.complete(batch.failure() == null));
                assertThat(done.get(60, TimeUnit.SECONDS)).isTrue();
                assertThat(open).hasSize(files).noneMatch(FileChannel::isOpen);
            }
        }
    }

    /** A batch that is aborted midway must not leave anything open either. */
    @Test
    void discardedBatchReleasesItsFileSystemHandle(@TempDir Path folder) throws Exception {
        try (DiskSyncer disk = new DiskSyncer()) {
            DiskSyncer.SyncBatch batch = write(disk, folder, DiskSyncer.SYNCFS_THRESHOLD + 50, new ArrayList<>());
            boolean usesSyncfs = batch.syncsFileSystem();
            assertThat(usesSyncfs)
                    .isEqualTo(FileSystemSync.open(folder)
                            .map(this::closeAndReturnTrue)
                            .orElse(false));
            batch.discard();
            assertThat(batch.syncsFileSystem()).isFalse();
        }
    }

    private boolean closeAndReturnTrue(LinuxFile disk) {
        disk.close();
        return true;
    }

    /** On such a file system, {@code syncfs} would not wait for a disk. */
    @Test
    void aFileSystemWithoutADiskIsNotTrusted() throws IOException {
        assertThat(FileSystemSync.open(Path.of("/proc"))).isEmpty();
    }
}
