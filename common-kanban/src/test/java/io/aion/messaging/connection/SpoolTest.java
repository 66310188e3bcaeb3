package io.aion.messaging.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the store for prefetched message bodies. It keeps them on the heap up to a limit in bytes (the constructor's
 * first argument), and beyond that in unlinked temporary files. In the tests with a limit of 1, the first body fills
 * the heap.
 */
class SpoolTest {
    private static final int MIB = 1 << 20;

    @Test
    void bodiesBeyondTheLimitAreSpooledToFilesUntilReleased(@TempDir Path folder) throws IOException {
        Spool spool = new Spool(2 * MIB, folder);
        List<Spool.SpooledBody> kept =
                IntStream.range(0, 12).mapToObj(i -> spool.store(body(i))).toList();
        // Two bodies fit on the heap. The other ten need two files, because a file takes 8 MiB.
        assertThat(openFiles(folder)).isEqualTo(2);
        assertThat(folder).isEmptyDirectory();

        for (int i = 0; i < kept.size(); i++) {
            assertThat(Arrays.equals(kept.get(i).readAndRelease(), body(i))).isTrue();
            kept.get(i).release();
        }

        spool.store(body(0));
        spool.store(body(1));
        assertThat(openFiles(folder)).isZero();
    }

    @Test
    void anAbandonedBodyCanStillBeRead(@TempDir Path folder) {
        Spool spool = new Spool(1, folder);
        spool.store(body(0));
        Spool.SpooledBody second = spool.store(body(1));
        second.abandon();
        second.release();
        assertThat(second.bytes()).hasSize(MIB).endsWith(1);
    }

    @Test
    void bodiesInFilesAreDecodedOneAtATime(@TempDir Path folder) throws Exception {
        Spool spool = new Spool(1, folder);
        spool.store(body(0));
        FutureTask<Byte> second = new FutureTask<>(() -> spool.store(body(2)).decode(bytes -> bytes[0]));

        boolean overlapped = spool.store(body(1)).decode(first -> {
            Thread other = Thread.ofPlatform().start(second);
            await().until(() -> second.isDone() || other.getState() == Thread.State.WAITING);
            return second.isDone();
        });

        assertThat(overlapped).isFalse();
        assertThat(second.get()).isEqualTo((byte) 2);
    }

    @Test
    void bodiesStayOnTheHeapIfTheFolderIsMissing(@TempDir Path folder) {
        Spool spool = new Spool(1, folder.resolve("missing"));
        spool.store(body(0));
        byte[] second = body(1);
        assertThat(spool.store(second).bytes()).isSameAs(second);
    }

    /** Returns 1 MiB filled with the given byte. */
    private static byte[] body(int fill) {
        byte[] body = new byte[MIB];
        Arrays.fill(body, (byte) fill);
        return body;
    }

    /** Counts this process's open files in the folder, including unlinked ones. */
    private static long openFiles(Path folder) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(link -> leadsInto(link, folder)).count();
        }
    }

    private static boolean leadsInto(Path link, Path folder) {
        try {
            return Files.readSymbolicLink(link).startsWith(folder.toRealPath());
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
