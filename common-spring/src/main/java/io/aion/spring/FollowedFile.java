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
 * A further file of a service in {@code AION_HOME/config}, such as its rules. A wrong file changes nothing: what the last right one
 * said stays in effect, over a restart too.
 *
 * @param <T> what the file says
 */
public final class FollowedFile<T> {

    private static final Logger log = LoggerFactory.getLogger(FollowedFile.class);

    /** One byte more than the parser takes. */
    private static final int LARGEST = (1 << 20) + 1;
    /** Longer than an editor or a copy takes from one write to the next. */
    private static final Duration SETTLE = Duration.ofMillis(100);

    /**
     * The answer to reading the file.
     *
     * @param value present exactly when no fault is an error
     */
    public record Answer<T>(Optional<T> value, List<Fault> faults) {}

    private final Path file;
    private final OwnFile good;
    private final Function<byte[], Answer<T>> parser;
    private T value;
    private List<Fault> faults = List.of();
    private byte @Nullable [] seen;
    private @Nullable String unsaved;
    private String unreadable = "";

    /**
     * Reads what counted before.
     *
     * @param good keeps the last right file
     * @param parser never throws
     * @param none what holds without a file
     */
    public FollowedFile(Path file, OwnFile good, Function<byte[], Answer<T>> parser, T none) {
        this.file = file;
        this.good = good;
        this.parser = parser;
        this.value = none;
        try {
            byte[] before = good.read().getBytes(StandardCharsets.UTF_8);
            if (Files.exists(file)) {
                value = parser.apply(before).value().orElse(none);
            }
        } catch (IOException e) {
            log.warn("the last valid {} can't be read: {}", file.getFileName(), e.toString());
        }
    }

    /** What is in effect. */
    public synchronized T value() {
        return value;
    }

    /** The file as it lies there now; empty where it does not exist. @throws IOException it can't be read */
    public byte[] content() throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(LARGEST);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    /** What is wrong with the file as it lies there now. */
    public synchronized List<Fault> faults() {
        return faults;
    }

    /** Reads the file again if it has changed. */
    public synchronized void look() {
        try {
            byte[] content = content();
            unreadable = "";
            if (Arrays.equals(content, seen)) {
                return;
            }
            Thread.sleep(SETTLE);
            // The start of a file that is still being written may be a right one that lacks what comes behind.
            if (Arrays.equals(content, content())) {
                seen = content;
                take(content);
            }
        } catch (IOException e) {
            unreadable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void take(byte[] content) {
        Answer<T> answer = parser.apply(content);
        faults = answer.faults();
        String lines = String.join("\n  ", faults.stream().map(Fault::toString).toList());
        if (answer.value().isEmpty()) {
            log.error("{} has errors and changes nothing:\n  {}", file, lines);
            return;
        }
        if (!faults.isEmpty()) {
            log.warn("{}:\n  {}", file, lines);
        }
        if (!answer.value().get().equals(value)) {
            log.info("{} is in effect", file);
        }
        value = answer.value().get();
        unsaved = new String(TextEncoding.toUtf8(content), StandardCharsets.UTF_8);
    }

    /** Keeps the last right file for the next start. Not done by {@link #look()}: on a full disk something may have to go first. */
    public synchronized void save() {
        if (unsaved == null) {
            return;
        }
        try {
            if (!good.read().equals(unsaved)) {
                good.write(unsaved);
            }
            unsaved = null;
        } catch (IOException e) {
            log.debug("no copy of {} was kept yet", file, e);
        }
    }

    /** Said once, not at each look. */
    private void unreadable(IOException e) {
        if (!unreadable.equals(e.toString())) {
            unreadable = e.toString();
            seen = null;
            log.error("{} can't be read, what the last valid one said stays in effect: {}", file, e.toString());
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
