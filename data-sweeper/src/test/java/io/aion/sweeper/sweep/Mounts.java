package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/** Mounts file systems for a test, and unmounts them on close. */
final class Mounts implements AutoCloseable {

    private final Deque<Path> mounted = new ArrayDeque<>();

    /** Skips the test unless it runs as root. */
    Mounts() {
        assumeTrue("root".equals(System.getProperty("user.name")), "left out: only root can mount a file system");
    }

    /** Mounts an in-memory file system. */
    void tmpfs(Path mountPoint, int megabytes, int inodes) throws Exception {
        mount(mountPoint, "-t", "tmpfs", "-o", "size=" + megabytes + "m,nr_inodes=" + inodes, "aion-test");
    }

    /**
     * Mounts an overlay that shows {@code lower} and writes to {@code upper}. {@code upper} and {@code work} must be on
     * the same disk.
     */
    void overlay(Path mountPoint, Path lower, Path upper, Path work) throws Exception {
        String layers = "lowerdir=" + lower + ",upperdir=" + upper + ",workdir=" + work;
        mount(mountPoint, "-t", "overlay", "-o", layers, "aion-test");
    }

    /** Shows a folder at a second path, as a container's volume does. */
    void bind(Path folder, Path mountPoint) throws Exception {
        mount(mountPoint, "--bind", folder.toString());
    }

    /** Creates an ext4 image for {@link #image}. */
    static void ext4(Path image, int megabytes, int inodes) throws Exception {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength((long) megabytes << 20);
        }
        boolean made = run("mkfs.ext4", "-q", "-m", "0", "-N", "" + inodes, image.toString());
        assumeTrue(made, "left out: there is no mkfs.ext4");
    }

    /** Mounts an image through a loop device. */
    void image(Path image, Path mountPoint) throws Exception {
        boolean done = run("mount", "-o", "loop", image.toString(), mountPoint.toString());
        assumeTrue(done, "left out: there is no loop device, as in many containers");
        mounted.push(mountPoint);
    }

    private void mount(Path mountPoint, String... options) throws Exception {
        String[] command = new String[options.length + 2];
        command[0] = "mount";
        System.arraycopy(options, 0, command, 1, options.length);
        command[options.length + 1] = mountPoint.toString();
        assumeTrue(run(command), "left out: the system does not let root mount " + options[1]);
        mounted.push(mountPoint);
    }

    void unmount(Path mountPoint) throws Exception {
        assertThat(run("umount", mountPoint.toString())).isTrue();
        mounted.remove(mountPoint);
    }

    static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws Exception {
        while (!mounted.isEmpty()) {
            unmount(mounted.peek());
        }
    }
}
