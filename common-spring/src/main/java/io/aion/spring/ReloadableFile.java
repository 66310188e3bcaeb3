package io.aion.spring;

import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the parsed content of a service's configuration file in {@code AION_HOME/config}. The caller polls for changes
 * with {@link #reload}. An invalid file changes nothing: the last valid content stays in effect, and {@link #save}
 * preserves it across a restart.
 *
 * @param <T> the parsed content
 */
public final class ReloadableFile<T> {

    private static final Logger log = LoggerFactory.getLogger(ReloadableFile.class);

    /** One byte more than the parser accepts, so that it detects an oversized file. */
    private static final int MAX_BYTES = (1 << 20) + 1;
    /**
     * How long a changed file must stay unchanged before it is parsed. This exceeds the gap between two writes of an
     * editor or a copy command.
     */
    private static final Duration DEBOUNCE_DELAY = Duration.ofMillis(100);

    /**
     * The result of parsing.
     *
     * @param value the content; empty if the file has an error
     */
    public record ParseResult<T>(Optional<T> value, List<Fault> faults) {}

    private final Path file;
    private final AtomicFile lastValidCopy;
    private final Function<byte[], ParseResult<T>> parser;
    private T value;
    private List<Fault> faults = List.of();
    private byte @Nullable [] lastContent;
    /** The valid content that {@link #save} has yet to write, or null. */
    private @Nullable String unsavedContent;

    private String lastReadError = "";

    /**
     * Starts with the content of {@code lastValidCopy} if {@code file} exists, and otherwise with the fallback.
     *
     * @param lastValidCopy stores a copy of the last valid file
     * @param parser parses the content, and must not throw
     * @param fallback the value until valid content has been read
     */
    public ReloadableFile(Path file, AtomicFile lastValidCopy, Function<byte[], ParseResult<T>> parser, T fallback) {
        this.file = file;
        this.lastValidCopy = lastValidCopy;
        this.parser = parser;
        this.value = fallback;
        try {
            byte[] savedContent = lastValidCopy.read().getBytes(StandardCharsets.UTF_8);
            if (Files.exists(file)) {
                value = parser.apply(savedContent).value().orElse(fallback);
            }
        } catch (IOException e) {
            log.warn("the saved copy of the last valid {} can't be read: {}", file.getFileName(), e.toString());
        }
    }

    /** Returns the value in effect. */
    public synchronized T value() {
        return value;
    }

    /**
     * Returns the file's current content, or an empty array if it does not exist.
     *
     * @throws IOException if it cannot be read
     */
    public byte[] readContent() throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_BYTES);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    /** Returns the errors and warnings for the current content. */
    public synchronized List<Fault> faults() {
        return faults;
    }

    /** Reads the file again if it has changed. */
    public synchronized void reload() {
        try {
            byte[] content = readContent();
            lastReadError = "";
            if (Arrays.equals(content, lastContent)) {
                return;
            }
            Thread.sleep(DEBOUNCE_DELAY);
            // Accept only stable content: a partly written file may be valid but incomplete.
            if (Arrays.equals(content, readContent())) {
                lastContent = content;
                apply(content);
            }
        } catch (IOException e) {
            reportReadError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void apply(byte[] content) {
        ParseResult<T> result = parser.apply(content);
        faults = result.faults();
        String faultText =
                String.join("\n  ", faults.stream().map(Fault::toString).toList());
        if (result.value().isEmpty()) {
            log.error("{} has errors, so it was not applied:\n  {}", file, faultText);
            return;
        }
        if (!faults.isEmpty()) {
            log.warn("{}:\n  {}", file, faultText);
        }
        if (!result.value().get().equals(value)) {
            log.info("{} is in effect", file);
        }
        value = result.value().get();
        unsavedContent = new String(TextEncoding.toUtf8(content), StandardCharsets.UTF_8);
    }

    /**
     * Saves the last valid file for the next start. This is separate from {@link #reload()}, so that the caller can
     * free up a full disk first.
     */
    public synchronized void save() {
        if (unsavedContent == null) {
            return;
        }
        try {
            if (!lastValidCopy.read().equals(unsavedContent)) {
                lastValidCopy.write(unsavedContent);
            }
            unsavedContent = null;
        } catch (IOException e) {
            log.debug("could not save a copy of {} yet", file, e);
        }
    }

    /** Reports a read error once. */
    private void reportReadError(IOException e) {
        if (!lastReadError.equals(e.toString())) {
            lastReadError = e.toString();
            lastContent = null;
            log.error("{} can't be read, so the last valid version stays in effect: {}", file, e.toString());
            // The error has no position in the file, so report it at line 1, column 1.
            faults = List.of(new Fault(
                    Severity.ERROR,
                    String.valueOf(file.getFileName()),
                    1,
                    1,
                    "the file can't be read (" + e.getClass().getSimpleName() + ")",
                    "give AION's user read permission"));
        }
    }
}
