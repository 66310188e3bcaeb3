package io.aion.send;

import io.aion.kanban.Kanban;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Writes files for the sending microservice on edge-1, and lists the files that have arrived on edge-2. */
final class SensorFiles {

    /** The folder of the sending microservice. */
    final Path own;

    private final Path there;

    SensorFiles(DevicePair devices) throws IOException {
        own = Files.createDirectories(devices.here.resolve("Data/sensor_1"));
        there = devices.there.resolve("Data");
    }

    Path write(String name, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        Path file = own.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    /** Writes a sparse file with 100,000 random bytes at each offset. */
    Path sparse(String name, long length, long... offsets) throws IOException {
        Path path = own.resolve(name);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(length);
            for (long offset : offsets) {
                byte[] content = new byte[100_000];
                new Random(offset).nextBytes(content);
                file.seek(offset);
                file.write(content);
            }
        }
        return path;
    }

    /** Returns the disk space that the file occupies, in bytes. */
    static long allocated(Path file) throws IOException {
        try (BufferedReader du =
                new ProcessBuilder("du", "-k", file.toString()).start().inputReader()) {
            return Long.parseLong(du.readLine().replaceFirst("\\s.*", "")) * 1024;
        }
    }

    Kanban kanban(Path... files) {
        return Kanban.of(Map.of("i", files.length))
                .withFiles(own.toString(), Stream.of(files).map(Path::toString).toList());
    }

    /** Recursively lists the files in a folder under edge-2's {@code Data}. */
    List<Path> below(String folder) throws IOException {
        Path all = there.resolve(folder);
        if (!Files.exists(all)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(all)) {
            return found.filter(Files::isRegularFile).toList();
        } catch (UncheckedIOException | NoSuchFileException e) {
            // The receiver has moved or deleted something meanwhile.
            return below(folder);
        }
    }
}
