package io.aion.examples.hostwatch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** An append-only text file that is rotated by size, so that its disk use is bounded. */
final class RotatedFile {

    private final Path file;
    private final long maxBytes;
    private final int maxRotatedFiles;

    /**
     * Creates the file's folder.
     *
     * @param maxBytes the size at which the file is renamed to {@code <name>.1}
     * @param maxRotatedFiles the number of rotated files to keep
     */
    RotatedFile(Path file, long maxBytes, int maxRotatedFiles) throws IOException {
        this.file = file;
        this.maxBytes = maxBytes;
        this.maxRotatedFiles = maxRotatedFiles;
        Files.createDirectories(file.toAbsolutePath().getParent());
    }

    void append(String line) throws IOException {
        if (Files.exists(file) && Files.size(file) >= maxBytes) {
            rotate();
        }
        Files.writeString(
                file, line + "\n", StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void rotate() throws IOException {
        for (int i = maxRotatedFiles - 1; i >= 1; i--) {
            if (Files.exists(rotatedPath(i))) {
                Files.move(rotatedPath(i), rotatedPath(i + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(file, rotatedPath(1), StandardCopyOption.REPLACE_EXISTING);
    }

    private Path rotatedPath(int generation) {
        return file.resolveSibling(file.getFileName() + "." + generation);
    }
}
