package io.aion.spring;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores messages for the operator, one per file in {@code AION_HOME/notices}, so that a script can leave one while
 * AION is down. A file name is an alert code with an optional subject, such as {@code restarted.rabbitmq}. A notice
 * often reports a repair, which must continue even if the notice can't be written. Write failures are therefore only
 * logged.
 */
public final class Notices {

    private static final Logger LOG = LoggerFactory.getLogger(Notices.class);
    private static final int MAX_NOTICES = 100;

    private final Path folder;

    /**
     * A stored notice.
     *
     * @param writtenAt the modification time of its file, which distinguishes it from an earlier notice with the same
     *     name
     */
    public record Notice(String name, String text, Instant writtenAt) {}

    public Notices(AionHome home) {
        folder = home.root().resolve("notices");
    }

    /** Writes a notice, replacing any with the same name. */
    public void write(String name, String text) {
        try {
            new AtomicFile(folder.resolve(name)).write(text);
        } catch (IOException e) {
            LOG.warn("the notice '{}' can't be written to {}: {}", text, folder, e.toString());
        }
    }

    /** Writes a hidden notice, and returns an action that publishes it. The action works with a full heap. */
    Runnable prepare(String name, String text) {
        write("." + name, text);
        File hidden = folder.resolve("." + name).toFile();
        File published = folder.resolve(name).toFile();
        return () -> {
            var _ = hidden.setLastModified(System.currentTimeMillis()) && hidden.renameTo(published);
        };
    }

    /** Deletes a notice if it exists. */
    public void remove(String name) {
        try {
            Files.deleteIfExists(folder.resolve(name));
        } catch (IOException e) {
            LOG.warn("the notice {} can't be deleted: {}", name, e.toString());
        }
    }

    /** Returns up to 100 notices, sorted by name. */
    public List<Notice> readAll() {
        return Stream.ofNullable(folder.toFile().list((_, name) -> !name.startsWith(".")))
                .flatMap(Arrays::stream)
                .sorted()
                .limit(MAX_NOTICES)
                .flatMap(name -> read(name).stream())
                .toList();
    }

    /** Returns the notice with this name, or empty if there is none. */
    public Optional<Notice> read(String name) {
        AtomicFile file = new AtomicFile(folder.resolve(name));
        return file.lastModified().map(modifiedAt -> {
            try {
                return new Notice(name, file.read().strip(), modifiedAt);
            } catch (IOException e) {
                return new Notice(name, "AION can't read the details in " + file, modifiedAt);
            }
        });
    }
}
