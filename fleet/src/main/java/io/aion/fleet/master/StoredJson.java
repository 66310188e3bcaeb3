package io.aion.fleet.master;

import io.aion.spring.AtomicFile;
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

/**
 * A value that is stored in a JSON file. An update takes effect even if the write fails, so that a full disk cannot
 * prevent a rollback.
 */
final class StoredJson<T> {

    private static final Logger log = LoggerFactory.getLogger(StoredJson.class);

    private final Path file;
    private final Class<T> type;
    private volatile @Nullable T value;
    /** The bytes that were last read from or written to the file. */
    private byte[] lastContent = {};

    private boolean isDirty;
    private boolean isFailureLogged;

    StoredJson(Path file, Class<T> type) {
        this.file = file;
        this.type = type;
    }

    Path path() {
        return file;
    }

    /** Returns the value, or null if none is stored. */
    @Nullable
    T get() {
        return value;
    }

    /**
     * Replaces the value with compare-and-set semantics.
     *
     * @param expected the value on which the new one is based
     * @return false if the value has changed in the meantime
     */
    synchronized boolean replace(@Nullable T expected, T next) {
        if (!Objects.equals(value, expected)) {
            return false;
        }
        value = next;
        isDirty = true;
        writeOrReload();
        return true;
    }

    /** Writes a pending value, or else reloads the file, which another service broker may have changed. */
    synchronized void writeOrReload() {
        try {
            if (isDirty) {
                byte[] content = JsonMapper.shared().writeValueAsBytes(value);
                AtomicFile.shared(file).write(content);
                lastContent = content;
                isDirty = false;
            } else {
                byte[] content = Files.readAllBytes(file);
                if (!Arrays.equals(content, lastContent)) {
                    value = JsonMapper.shared().readValue(content, type);
                    lastContent = content;
                }
            }
            isFailureLogged = false;
        } catch (NoSuchFileException e) {
            log.trace("{} does not exist yet", file);
        } catch (IOException | JacksonException e) {
            if (!isFailureLogged) {
                log.error(
                        "{} can't be {}, so the state that AION keeps in this file will be lost at a restart: {}",
                        file,
                        isDirty ? "written" : "read",
                        e.toString());
            }
            isFailureLogged = true;
        }
    }
}
