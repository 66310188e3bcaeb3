package io.aion.sweeper.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the walker never leaves its root folder, even if folders change during the walk. */
@SuppressWarnings("NullAway.Init") // set before each test
class TreeWalkerTest {

    @TempDir
    Path home;

    private Path root;
    private Path outside;
    private final List<String> problems = new ArrayList<>();
    /** The size in bytes of each deleted file. */
    private final List<Long> deleted = new ArrayList<>();

    private boolean throttled;
    private int visitedFiles;
    private int maxPendingDeletions;
    private Runnable atFirstFile = () -> {};

    @BeforeEach
    void prepare() throws IOException {
        root = Files.createDirectory(home.resolve("root"));
        outside = Files.createDirectory(home.resolve("outside"));
        Files.writeString(outside.resolve("precious"), "x");
        Files.createDirectories(root.resolve("a/b"));
        Files.writeString(root.resolve("a/b/file"), "x");
    }

    /** Returns the opener of the root folder, which uses Linux system calls where they are available. */
    TreeWalker.Opener opener() {
        return OpenFolder::of;
    }

    /** Walks the root folder and deletes every file. */
    private void deleteAll(Consumer<String> entered) {
        new TreeWalker<>(
                        new TreeWalker.Visitor<String>() {
                            @Override
                            public @Nullable String enter(String folder) {
                                entered.accept(folder);
                                return folder;
                            }

                            @Override
                            public List<String> namesToVisit(String folder) {
                                return List.of();
                            }

                            @Override
                            public boolean visitFile(String folder, TreeWalker.Entry entry) {
                                if (visitedFiles++ == 0) {
                                    atFirstFile.run();
                                }
                                maxPendingDeletions = Math.max(maxPendingDeletions, visitedFiles - deleted.size());
                                return true;
                            }

                            @Override
                            public boolean shouldThrottle() {
                                return throttled;
                            }

                            @Override
                            public void onDeleted(long bytes) {
                                deleted.add(bytes);
                            }

                            @Override
                            public void onDeleteFailed(String folder, String name, String reason) {
                                problems.add(folder + "/" + name + ": " + reason);
                            }

                            @Override
                            public void onMountSkipped(String folder) {
                                problems.add(folder);
                            }

                            @Override
                            public void onUnreadable(String folder, String reason) {
                                problems.add(folder + ": " + reason);
                            }
                        },
                        MountTable.read(),
                        opener())
                .walk(root, "root");
    }

    @Test
    void symbolicLinksAreNotFollowed() throws IOException {
        Files.createSymbolicLink(root.resolve("a/out"), outside);
        Files.createSymbolicLink(root.resolve("a/up"), root);
        deleteAll(folder -> {});
        assertThat(outside.resolve("precious")).exists();
        assertThat(root.resolve("a/b/file")).doesNotExist();
        assertThat(problems).isEmpty();
    }

    @Test
    void walkerStaysInAnOpenFolderThatIsReplacedByALink() throws IOException {
        deleteAll(folder -> {
            if (folder.equals("root/a/b")) {
                swap(root.resolve("a/b"), home.resolve("moved"));
            }
        });
        assertThat(outside.resolve("precious")).exists();
        // The walker has continued in the folder that it had opened, at its new place.
        assertThat(home.resolve("moved/file")).doesNotExist();
    }

    /** Swaps the folder for one second, so that a swap can fall between any two steps of the walk. */
    @Test
    void walkerDoesNotEscapeThroughAFolderThatIsSwappedRepeatedly() throws Exception {
        AtomicBoolean end = new AtomicBoolean();
        Path folder = root.resolve("a/b");
        Path aside = home.resolve("aside");
        Thread swapping = Thread.ofPlatform().start(() -> {
            while (!end.get()) {
                swap(folder, aside);
                swapBack(folder, aside);
            }
        });
        long until = System.nanoTime() + 1_000_000_000L;
        while (System.nanoTime() < until) {
            deleteAll(entered -> {});
        }
        end.set(true);
        swapping.join();
        assertThat(outside.resolve("precious")).exists();
    }

    /** The folder has more entries than one read returns, including long and non-ASCII names. */
    @Test
    void walkerDeletesEveryFileOfALargeFolder() throws IOException {
        Path folder = root.resolve("a/b");
        for (int i = 0; i < 1_500; i++) {
            Files.writeString(folder.resolve("ü".repeat(i % 100) + i), "xy");
        }
        Files.createDirectory(folder.resolve("x".repeat(255)));
        Files.writeString(folder.resolve("x".repeat(255)).resolve("y".repeat(255)), "xyz");
        deleteAll(entered -> {});
        assertThat(problems).isEmpty();
        // 1,500 files of 2 bytes, the one of 3 bytes, and the one of 1 byte from prepare().
        assertThat(deleted).hasSize(1_502).contains(1L, 2L, 3L);
        assertThat(folder).isDirectoryNotContaining(Files::isRegularFile);
    }

    /**
     * Throttling pauses after each deletion. A file that is written meanwhile must not be deleted based on attributes
     * that were read seconds ago.
     */
    @Test
    void throttledWalkerReadsOnlyAFewFilesAhead() throws IOException {
        for (int i = 0; i < 100; i++) {
            Files.createFile(root.resolve("a/" + i));
        }
        throttled = true;
        atFirstFile = this::writeAll;
        deleteAll(entered -> {});
        assertThat(deleted).hasSize(101);
        // writeAll() fills the empty files, so a size of 0 is stale. The walker may read 8 files ahead.
        assertThat(deleted.stream().filter(bytes -> bytes == 0)).hasSizeLessThanOrEqualTo(8);
        assertThat(maxPendingDeletions).isLessThanOrEqualTo(8);
        assertThat(problems).isEmpty();
    }

    /** Only root can mount a file system. */
    @Test
    @Tag("more")
    void mountedFileSystemIsSkipped() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "left out: only root can mount a file system");
        Path mounted = root.resolve("a/b");
        Files.delete(mounted.resolve("file"));
        assertThat(run("mount", "-t", "tmpfs", "-o", "size=1m", "aion-test", mounted.toString()))
                .isZero();
        try {
            Files.writeString(mounted.resolve("file"), "x");
            deleteAll(entered -> {});
            assertThat(mounted.resolve("file")).exists();
            assertThat(problems).containsExactly("root/a/b");
        } finally {
            assertThat(run("umount", mounted.toString())).isZero();
        }
    }

    private void writeAll() {
        try {
            for (int i = 0; i < 100; i++) {
                Files.writeString(root.resolve("a/" + i), "new");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int run(String... command) throws Exception {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    /** Moves the folder aside, and puts a link to the outside folder in its place. */
    private void swap(Path folder, Path aside) {
        try {
            Files.move(folder, aside);
            Files.createSymbolicLink(folder, outside);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void swapBack(Path folder, Path aside) {
        try {
            // The walk may have deleted the link.
            Files.deleteIfExists(folder);
            Files.move(aside, folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
