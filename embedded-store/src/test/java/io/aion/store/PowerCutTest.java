package io.aion.store;

import static io.aion.store.OrderedFileStore.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.h2.mvstore.MVMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the embedded store's file survives simulated power cuts. A cut keeps all synced data, and any subset of
 * the blocks written since the last sync.
 */
class PowerCutTest {

    /** The number of live documents. The space of older ones is reused. */
    private static final int KEPT = 10;

    private static final int ROUNDS = 40;
    private static final int CUTS_PER_SYNC = 2;

    @TempDir
    Path folder;

    /** The file just before a sync, and how many writes were acknowledged by then. */
    private record Snapshot(byte[] bytes, long acknowledged) {}

    private final List<Snapshot> snapshots = new CopyOnWriteArrayList<>();
    private final List<byte[]> written = new ArrayList<>();
    private volatile long acknowledged;

    @Test
    void powerCutAtAnyMomentKeepsEveryAcknowledgedWrite() {
        Seeds.once(random -> {
            writeAndClose(random);
            assertThat(snapshots).hasSizeGreaterThanOrEqualTo(ROUNDS);
            byte[] synced = {};
            for (Snapshot next : snapshots) {
                for (int i = 0; i < CUTS_PER_SYNC; i++) {
                    check(cut(synced, next.bytes(), random), next.acknowledged());
                }
                synced = next.bytes();
            }
        });
    }

    private void writeAndClose(Random random) {
        Path data = folder.resolve("running");
        OrderedFileStore disk = new OrderedFileStore(1) {
            @Override
            public void sync() {
                try {
                    snapshots.add(new Snapshot(Files.readAllBytes(data.resolve(StoreFile.FILE_NAME)), acknowledged));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(data), disk, _ -> {})) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            while (acknowledged < ROUNDS) {
                byte[] bytes = new byte[random.nextInt(30_000)];
                random.nextBytes(bytes);
                written.add(bytes);
                // True makes the write durable before the call returns.
                file.write(true, () -> {
                    documents.remove(acknowledged - KEPT);
                    return documents.put(acknowledged, bytes);
                });
                acknowledged++;
            }
        }
    }

    /** Returns the disk's content after a cut. Often nearly all changed blocks survive, which is hardest to detect. */
    private static byte[] cut(byte[] synced, byte[] written, Random random) {
        byte[] disk = Arrays.copyOf(synced, Math.max(synced.length, written.length));
        int oneIn = random.nextBoolean() ? 2 : 8;
        for (int at = 0; at < written.length; at += BLOCK_BYTES) {
            if (random.nextInt(oneIn) > 0) {
                System.arraycopy(written, at, disk, at, BLOCK_BYTES);
            }
        }
        return disk;
    }

    /**
     * Opens the disk's content, and checks that it holds the newest documents of an unbroken series of writes. The
     * series has {@code atLeast} writes, or one more that was in progress.
     */
    private void check(byte[] disk, long atLeast) throws IOException {
        Path data = Files.createDirectories(folder.resolve("after the cut"));
        Files.write(data.resolve(StoreFile.FILE_NAME), disk);
        OrderedFileStore unsynced = new OrderedFileStore(1) {
            @Override
            public void sync() {}
        };
        try (StoreFile file = StoreFile.open(StoreOptions.inFolder(data), unsynced, _ -> {})) {
            MVMap<Long, byte[]> documents = file.openDocumentMap("d");
            long end = documents.isEmpty() ? 0 : documents.lastKey() + 1;
            assertThat(end).isBetween(atLeast, atLeast + 1);
            assertThat(List.copyOf(documents.keySet()))
                    .isEqualTo(LongStream.range(Math.max(0, end - KEPT), end)
                            .boxed()
                            .toList());
            documents.forEach((key, bytes) -> assertThat(Arrays.equals(bytes, written.get(key.intValue())))
                    .as("document %d after %d writes", key, atLeast)
                    .isTrue());
        } catch (StoreUnavailableException e) {
            // Without a header, EmbeddedStore creates a new file. Nothing was acknowledged yet.
            assertThat(atLeast == 0 && DamagedFile.isCauseOf(e)).as("%s", e).isTrue();
        }
    }
}
