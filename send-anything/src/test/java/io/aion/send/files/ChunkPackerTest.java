package io.aion.send.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.Frame;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a transfer of a kanban's (message's) files resumes, by copying them in chunks from one folder to another
 * without a network. The receiver stores them for the microservice instance {@code c_1}, under the transfer key "key".
 */
@SuppressWarnings("NullAway.Init") // set before each test
class ChunkPackerTest {

    private static final Trail TRAIL = new Trail("k", "f", List.of(), "sensor", 1, 0, 0, 0, "");

    @TempDir
    Path home;

    private Path source;
    private Kanban kanban;

    /** Writes two large files and 400 small ones, many of which fit into one chunk. */
    @BeforeEach
    void write() throws IOException {
        source = Files.createDirectories(home.resolve("here/Data/sensor_1"));
        Random random = new Random(1);
        for (String name : List.of("a", "z")) {
            byte[] large = new byte[1_000_003];
            random.nextBytes(large);
            Files.write(source.resolve(name), large);
        }
        Files.createDirectory(source.resolve("many"));
        for (int i = 0; i < 400; i++) {
            Files.write(source.resolve("many/" + i), new byte[i]);
        }
        kanban = Kanban.empty().withFiles(source.toString(), List.of("a", "many", "z"));
    }

    private OutgoingFiles outgoing() throws Exception {
        return OutgoingFiles.list(home.resolve("here/Data"), kanban, TRAIL);
    }

    private Payloads payloads() {
        return new Payloads("x", home, Cache.at(CacheSettings.NONE), CacheSettings.NONE, Clock.systemUTC());
    }

    /**
     * Checks that the transfer resumes at chunk {@code expected}, and sends the chunks before {@code until}. Returns
     * whether the transfer is complete.
     */
    private boolean send(IncomingFileStore fileStore, Frame.Offer offer, long expected, long until) throws Exception {
        IncomingFiles incoming = fileStore.begin("c_1", "key", offer);
        assertThat(incoming.nextChunk()).isEqualTo(expected);
        ChunkFrame chunk = new ChunkFrame();
        try (OutgoingFiles files = outgoing();
                Payloads payloads = payloads();
                ChunkPacker packer = new ChunkPacker(files, payloads)) {
            assertThat(packer.skipTo(expected, chunk)).isTrue();
            while (packer.chunkCount() < until && packer.pack(chunk)) {
                chunk.seal(1, packer.chunkCount() - 1);
                incoming.write(chunk);
            }
            if (packer.chunkCount() == until) {
                return false;
            }
            CompletableFuture<String> end = new CompletableFuture<>();
            incoming.finish(packer.chunkCount(), failure -> end.complete(String.valueOf(failure)));
            assertThat(end.get()).isEqualTo("null");
            return true;
        } finally {
            fileStore.release(incoming);
        }
    }

    /** Announces the current files to the receiver. Only their fingerprint and total size matter here. */
    private Frame.Offer offer() throws Exception {
        try (OutgoingFiles files = outgoing()) {
            return new Frame.Offer(
                    1, "q", "c", 1, false, "", "k", files.fingerprint(), files.totalBytes(), false, "f", 1);
        }
    }

    @Test
    void chunksThatTheReceiverHasAreNeitherReadNorSentAgain() throws Exception {
        Frame.Offer offer = offer();
        try (IncomingFileStore fileStore = new IncomingFileStore(home.resolve("there"), 0)) {
            assertThat(send(fileStore, offer, 0, 4)).isFalse();
            // Keep the name, size and date, so that only reading the file again would reveal the change.
            var date = Files.getLastModifiedTime(source.resolve("a"));
            byte[] before = Files.readAllBytes(source.resolve("a"));
            Files.write(source.resolve("a"), new byte[before.length]);
            Files.setLastModifiedTime(source.resolve("a"), date);
            assertThat(send(fileStore, offer, 4, 6)).isFalse();
            assertThat(send(fileStore, offer, 6, Long.MAX_VALUE)).isTrue();
            Path received = fileStore.destination("c_1", "key");
            assertThat(received.resolve("a")).hasBinaryContent(before);
            assertThat(received.resolve("z")).hasSameBinaryContentAs(source.resolve("z"));
            for (int i = 0; i < 400; i++) {
                assertThat(Files.size(received.resolve("many/" + i))).isEqualTo(i);
            }
            assertThat(fileStore.begin("c_1", "key", offer).isComplete()).isTrue();
        }
    }

    @Test
    void transferRestartsAfterAFileChangesOrAPowerCutLosesUnsyncedChunks() throws Exception {
        Frame.Offer offer = offer();
        try (IncomingFileStore fileStore = new IncomingFileStore(home.resolve("there"), 0)) {
            assertThat(send(fileStore, offer, 0, 3)).isFalse();
            // After a file has changed, the transfer starts again at chunk 0.
            Files.writeString(source.resolve("z"), "other");
            offer = offer();
            assertThat(send(fileStore, offer, 0, 3)).isFalse();
            Path progress = home.resolve("there/c_1/.in-hand/arriving/key/progress");
            byte[] bytes = Files.readAllBytes(progress);
            // Changing the boot ID, at offset 8, simulates a reboot. Only chunks synced to disk count after it.
            ByteBuffer.wrap(bytes).putLong(8, 1);
            Files.write(progress, bytes);
            assertThat(send(fileStore, offer, 0, Long.MAX_VALUE)).isTrue();
            assertThat(fileStore.destination("c_1", "key").resolve("z")).hasContent("other");
        }
    }

    @Test
    void unsyncedChunksAreWrittenAgainEvenIfTheySurvivedAPowerCut() throws Exception {
        Frame.Offer offer = offer();
        try (IncomingFileStore fileStore = new IncomingFileStore(home.resolve("there"), 0)) {
            assertThat(send(fileStore, offer, 0, 6)).isFalse();
            Path progress = home.resolve("there/c_1/.in-hand/arriving/key/progress");
            // Six chunks were written, but only one is recorded as synced, so the transfer resumes at chunk 1.
            try (ProgressFile file = ProgressFile.open(progress, offer.fingerprint())) {
                file.recordSynced(1);
            }
            byte[] bytes = Files.readAllBytes(progress);
            // Changing the boot ID, at offset 8, simulates a reboot. Only chunks synced to disk count after it.
            ByteBuffer.wrap(bytes).putLong(8, 1);
            Files.write(progress, bytes);

            assertThat(send(fileStore, offer, 1, 2)).isFalse();
            assertThat(send(fileStore, offer, 2, Long.MAX_VALUE)).isTrue();
            assertThat(fileStore.destination("c_1", "key").resolve("z")).hasSameBinaryContentAs(source.resolve("z"));
        }
    }

    /** Released versions of the receiver make the same checks, so they can resume such a file too. */
    @Test
    void aSparseFileResumesAfterEveryChunk() throws Exception {
        Path sparse = source.resolve("sparse");
        try (RandomAccessFile file = new RandomAccessFile(sparse.toFile(), "rw")) {
            // Some of these ranges end with their chunk, so that the next chunk begins at a hole.
            for (int i = 1; i <= 20; i++) {
                byte[] content = new byte[i % 2 == 0 ? 250_000 : 125_000];
                new Random(i).nextBytes(content);
                file.seek((long) i << 20);
                file.write(content);
            }
            file.setLength(30 << 20);
        }
        kanban = kanban.withFiles(source.toString(), List.of("sparse"));
        Frame.Offer offer = offer();
        try (IncomingFileStore fileStore = new IncomingFileStore(home.resolve("there"), 0)) {
            long chunk = 0;
            while (!send(fileStore, offer, chunk, chunk + 1)) {
                chunk++;
            }
            assertThat(Files.mismatch(fileStore.destination("c_1", "key").resolve("sparse"), sparse))
                    .isEqualTo(-1);
        }
    }

    /** Only one kanban with over 10,000 files is sent at a time, because their file lists take much memory. */
    @Test
    void secondKanbanWithVeryManyFilesWaitsForTheFirst() throws Exception {
        for (int i = 0; i < 10_000; i++) {
            Files.createFile(source.resolve("many/empty-" + i));
        }
        try (OutgoingFiles first = outgoing()) {
            // 10,000 empty files, and the 402 that every test has.
            assertThat(first.fileCount()).isEqualTo(10_402);
            assertThatThrownBy(this::outgoing)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("this kanban waits");
        }
        outgoing().close();
    }
}
