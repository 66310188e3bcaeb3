package io.aion.store;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects a corrupt data file and moves it aside, so that the store can continue with an empty one. */
final class DamagedFile {

    private static final Logger log = LoggerFactory.getLogger(DamagedFile.class);

    private DamagedFile() {}

    /** Returns whether corruption caused the failure, rather than a full disk, a lock or missing permissions. */
    static boolean isCauseOf(@Nullable Throwable failure) {
        if (failure instanceof MVStoreException e
                && (e.getErrorCode() == DataUtils.ERROR_FILE_CORRUPT
                        || e.getErrorCode() == DataUtils.ERROR_CHUNK_NOT_FOUND
                        || e.getCause() instanceof EOFException)) {
            return true;
        }
        return failure != null && isCauseOf(failure.getCause());
    }

    /**
     * Appends {@code .damaged} to the name of the closed file. Overwrites an earlier damaged file, so that damaged
     * files can't fill the disk.
     */
    static void moveAside(Path file, Throwable failure) {
        Path damagedPath = file.resolveSibling(file.getFileName() + ".damaged");
        try {
            Files.move(file, damagedPath, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new StoreUnavailableException(
                    file + " is damaged and can't be renamed (" + e + "). Move the file out of the data folder.", e);
        }
        Throwable cause = failure instanceof StoreUnavailableException ? failure.getCause() : failure;
        log.error(
                "{} is damaged ({}). It was moved to {}, and AION starts a new, empty kanban log",
                file,
                cause,
                damagedPath);
    }
}
