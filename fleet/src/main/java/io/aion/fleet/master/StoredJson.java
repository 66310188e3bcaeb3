package io.aion.fleet.master;

import io.aion.spring.OwnFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A value that is kept in a JSON file. A new one takes effect also if the disk is full: that must not keep a harmful change in place. */
final class StoredJson<T> {

    private static final Logger log = LoggerFactory.getLogger(StoredJson.class);

    private final Path file;
    private final Class<T> type;
    private volatile @Nullable T value;
    private byte[] seen = {};
    private boolean unwritten;
    private boolean failing;

    StoredJson(Path file, Class<T> type) {
        this.file = file;
        this.type = type;
    }

    Path path() {
        return file;
    }

    /** Null while there is no file. */
    @Nullable
    T get() {
        return value;
    }

    /**
     * Stores the next value.
     *
     * @param expected the value that the next one was made from
     * @return false, and nothing has changed, if another value has come since
     */
    synchronized boolean replace(@Nullable T expected, T next) {
        if (!Objects.equals(value, expected)) {
            return false;
        }
        value = next;
        unwritten = true;
        synchronize();
        return true;
    }

    /** Writes a value that the disk had no room for, or else reads what another service broker may have written. */
    synchronized void synchronize() {
        try {
            if (unwritten) {
                byte[] content = JsonMapper.shared().writeValueAsBytes(value);
                OwnFile.shared(file).write(content);
                seen = content;
                unwritten = false;
            } else {
                byte[] content = Files.readAllBytes(file);
                if (!Arrays.equals(content, seen)) {
                    value = JsonMapper.shared().readValue(content, type);
                    seen = content;
                }
            }
            failing = false;
        } catch (NoSuchFileException e) {
            log.trace("{} does not exist so far", file);
        } catch (IOException | JacksonException e) {
            if (!failing) {
                log.error(
                        "{} can't be {}, so a restart forgets it: {}",
                        file,
                        unwritten ? "written" : "read",
                        e.toString());
            }
            failing = true;
        }
    }
}
