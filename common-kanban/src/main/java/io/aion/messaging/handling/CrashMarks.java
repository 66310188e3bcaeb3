package io.aion.messaging.handling;

import io.aion.kanban.KanbanId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in a file which kanban is in the handler, so that the next process knows which kanban crashed the previous
 * process. Only redelivered kanban get such a mark, so a first delivery costs nothing.
 *
 * @param folder created on demand; null disables the marks
 */
record CrashMarks(@Nullable Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(CrashMarks.class);

    /**
     * Marks a redelivered kanban, and returns how many processes have died while handling it. The count includes the
     * delivery before the first mark, which is assumed to have ended in a crash.
     */
    int markAndCountCrashes(String id) {
        if (folder == null) {
            return 0;
        }
        try {
            Files.createDirectories(folder);
            Path mark = markFile(folder, id);
            // Add 1 for the previous delivery: it did not complete, or this kanban would not have been redelivered.
            int crashCount = readCrashCount(mark) + 1;
            Files.writeString(mark, Integer.toString(crashCount));
            return crashCount;
        } catch (IOException e) {
            LOG.debug("could not write the crash marker of kanban {}: {}", id, e.toString());
            return 0;
        }
    }

    /** Removes the mark. Call this when the handler has returned, or when the process is asked to stop. */
    void removeMark(String id) {
        if (folder != null) {
            try {
                Files.deleteIfExists(markFile(folder, id));
            } catch (IOException e) {
                LOG.debug("could not delete the crash marker of kanban {}: {}", id, e.toString());
            }
        }
    }

    private static int readCrashCount(Path mark) {
        try {
            return Integer.parseInt(Files.readString(mark).strip());
        } catch (IOException | NumberFormatException e) {
            // The mark is missing, or a full disk or a power cut has corrupted it.
            return 0;
        }
    }

    private static Path markFile(Path folder, String id) {
        // Hash the ID, because third-party IDs may contain characters that are invalid in a file name.
        return folder.resolve(KanbanId.derive(id, "", 0, 0));
    }
}
