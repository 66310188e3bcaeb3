package io.aion.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Writes a test's results to standard output and to {@code testing/system-tests/target/printed/<name>.md}. */
final class Printed {

    private final Path file;

    Printed(String name) {
        file = Programs.root().resolve("testing/system-tests/target/printed/" + name + ".md");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void line(String line) {
        System.out.println(line);
        try {
            Files.write(file, List.of(line), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
