package io.aion.sweeper.sweep;

import io.aion.sweeper.files.OpenFiles;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;

/**
 * Determines why a file is in use: a kanban needs it, a database table lists it, or a process has it open.
 *
 * @param kanbanFiles the files that kanban need
 * @param databasePaths the files that the database lists
 */
record InUseChecker(FilesInUse kanbanFiles, OpenFiles openFiles, DatabasePaths databasePaths) {

    private static final String DATABASE_REASON = "a database table lists it";

    /**
     * The usage facts that apply to all files in a folder.
     *
     * @param useReason why the whole folder is in use; empty if it is not
     * @param lastUse the latest time at which a kanban may have needed the whole folder
     * @param pathHash the hash of the path
     * @param path relative to AION's home
     */
    record FolderUsage(String useReason, long lastUse, long pathHash, String path) {}

    /** Computes a folder's facts once, for reuse with each of its files. */
    FolderUsage usageOf(String path) {
        String reason = kanbanReason(path);
        return new FolderUsage(
                reason.isEmpty() && databasePaths.protectsFolder(path) ? DATABASE_REASON : reason,
                lastFolderUse(path),
                PathHash.of(path),
                path);
    }

    /** Returns the latest use of the folder or of one of its ancestors. */
    private long lastFolderUse(String folder) {
        long latest = 0;
        for (int end = folder.length(); end > 0; end = folder.lastIndexOf('/', end - 1)) {
            latest = Math.max(latest, kanbanFiles.lastUse(PathHash.of(folder.substring(0, end))));
        }
        return latest;
    }

    /**
     * Returns the latest time at which a kanban may have needed a file that is not in use now; see
     * {@link FilesInUse#lastUse}.
     */
    long lastUse(FolderUsage folder, TreeWalker.Entry entry) {
        return Math.max(folder.lastUse(), kanbanFiles.lastUse(PathHash.child(folder.pathHash(), entry.name())));
    }

    /** Returns why a kanban needs the folder or one of its ancestors, or an empty string. */
    private String kanbanReason(String folder) {
        for (int end = folder.length(); end > 0; end = folder.lastIndexOf('/', end - 1)) {
            String reason = kanbanFiles.useReason(PathHash.of(folder.substring(0, end)));
            if (!reason.isEmpty()) {
                return reason;
            }
        }
        return "";
    }

    /**
     * Returns why a file is in use, or an empty string if it is not.
     *
     * @param ignoreUnknownUse whether to treat the file as unused if its use can't be determined. This is for AION's own files
     *     that are older than any kanban that could need them. They must be deletable while RabbitMQ or the database is
     *     down, because a full disk may have caused the outage
     */
    String useReason(FolderUsage folder, TreeWalker.Entry entry, boolean ignoreUnknownUse) {
        String name = entry.name();
        String reason = folder.useReason().isEmpty()
                ? kanbanFiles.useReason(PathHash.child(folder.pathHash(), name))
                : folder.useReason();
        if (reason.isEmpty() && databasePaths.protectsFile(folder.path(), name)) {
            reason = DATABASE_REASON;
        }
        if (reason.isEmpty() && !ignoreUnknownUse) {
            reason = databasePaths.error().isEmpty()
                    ? kanbanFiles.uncertaintyReason(entry.writtenAt())
                    : "AION can't currently read the list of protected files from the database";
        }
        return reason.isEmpty() && openFiles.isOpen(entry.id()) ? "a process has it open" : reason;
    }
}
