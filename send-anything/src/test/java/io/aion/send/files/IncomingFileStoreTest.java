package io.aion.send.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.protocol.Frame;
import io.aion.time.TrustedClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the staging of files that arrive from another device. Each transfer to the microservice instance {@code c_1}
 * has a folder in {@code c_1/.in-hand/arriving} with a progress file. The tests' offer announces 10 bytes with the
 * fingerprint 5.
 */
class IncomingFileStoreTest {

    /** A complete transfer expires after an hour, an interrupted one after 7 days, and an active one never. */
    @Test
    void abandonedTransfersAreDeletedWhenTheyExpire(@TempDir Path data) throws Exception {
        try (IncomingFileStore fileStore = new IncomingFileStore(data, 0)) {
            Frame.Offer offer = new Frame.Offer(1, "q", "c", 1, false, "", "k", 5, 10, false, "f", 1);
            fileStore.release(fileStore.begin("c_1", "broken", offer));
            IncomingFiles stored = fileStore.begin("c_1", "stored", offer);
            CompletableFuture<String> end = new CompletableFuture<>();
            stored.finish(0, failure -> end.complete(String.valueOf(failure)));
            assertThat(end.get()).isEqualTo("null");
            assertThat(stored.isComplete()).isTrue();
            fileStore.release(stored);
            IncomingFiles active = fileStore.begin("c_1", "active", offer);
            Instant now = Instant.now();
            fileStore.deleteExpired(now);
            assertThat(stagedTransfers(data)).containsExactly("active", "broken", "stored");
            // The data-sweeper, AION's cleanup service, confirms the time through this file's timestamp. Without that,
            // a jump of the clock is trusted only after a grace period.
            Path date = data.resolve(".sweeper/date");
            Files.createDirectory(date.getParent());
            Files.createFile(date);
            fileStore.deleteExpired(now.plus(Duration.ofDays(365)));
            assertThat(stagedTransfers(data))
                    .as("a clock that AION does not believe")
                    .hasSize(3);
            Files.setLastModifiedTime(date, FileTime.from(now.plus(Duration.ofHours(2))));
            fileStore.deleteExpired(now.plus(Duration.ofHours(2)));
            assertThat(stagedTransfers(data)).containsExactly("active", "broken");
            fileStore.deleteExpired(now.plus(Duration.ofDays(8)));
            assertThat(stagedTransfers(data)).as("the data-sweeper is off").containsExactly("active", "broken");
            fileStore.deleteExpired(now.plus(Duration.ofDays(8)).plus(TrustedClock.JUMP_GRACE_PERIOD));
            assertThat(stagedTransfers(data)).containsExactly("active");
            assertThat(active.isComplete()).isFalse();
        }
    }

    /** The move of the files reached the disk, but the progress record of the move did not. */
    @Test
    void filesThatWereAlreadyMovedAreTransferredAgainAfterAPowerCut(@TempDir Path data) throws Exception {
        Frame.Offer offer = new Frame.Offer(1, "q", "c", 1, false, "", "k", 5, 10, false, "f", 1);
        Path folder = Files.createDirectories(data.resolve("c_1/.in-hand/arriving/k"));
        Files.createDirectory(folder.resolve("files"));
        Files.writeString(folder.resolve("files/a"), "a");
        Path progressFile = folder.resolve("progress");
        try (ProgressFile begun = ProgressFile.open(progressFile, 5)) {
            begun.recordWritten(2);
            begun.recordSynced(2);
        }
        try (IncomingFileStore fileStore = new IncomingFileStore(data, 0)) {
            IncomingFiles first = fileStore.begin("c_1", "k", offer);
            assertThat(first.nextChunk()).isEqualTo(2);
            CompletableFuture<String> end = new CompletableFuture<>();
            first.finish(2, failure -> end.complete(String.valueOf(failure)));
            assertThat(end.get()).isEqualTo("null");
            fileStore.release(first);
            assertThat(data.resolve("c_1/received/k/a")).hasContent("a");
            ByteBuffer fields = ByteBuffer.wrap(Files.readAllBytes(progressFile));
            // The progress file's last field records completion, and its second field the boot ID.
            int stored = fields.capacity() - Long.BYTES;
            Files.write(progressFile, fields.putLong(stored, 0).array());
            IncomingFiles killed = fileStore.begin("c_1", "k", offer);
            assertThat(killed.nextChunk()).as("after a mere kill").isEqualTo(2);
            fileStore.release(killed);
            int bootIdOffset = Long.BYTES;
            Files.write(progressFile, fields.putLong(bootIdOffset, 0).array());
            assertThat(fileStore.begin("c_1", "k", offer).nextChunk()).isZero();
        }
    }

    private static List<String> stagedTransfers(Path data) throws IOException {
        try (Stream<Path> transfers = Files.list(data.resolve("c_1/.in-hand/arriving"))) {
            return transfers
                    .filter(Files::isDirectory)
                    .map(transfer -> transfer.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
