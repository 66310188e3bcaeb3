package io.aion.sweeper.sweep;

import io.aion.sweeper.files.OpenFiles;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;

/**
 * Determines why a file is in use: a kanban needs it, a database table lists it, or a process has it open.
 *
 * @param waiting the files that kanban need
 * @param listed the files that the database lists
 */
record FileUsers(FilesInUse waiting, OpenFiles open, DatabasePaths listed) {

    private static final String IN_DATABASE = "a table of the database names it";

    /**
     * The usage facts that apply to all files in a folder.
     *
     * @param use why the whole folder is in use; empty if it is not
     * @param last the latest time at which a kanban may have needed the whole folder
     * @param hash the hash of the path
     * @param path relative to AION's home
     */
    record Folder(String use, long last, long hash, String path) {}

    /** Computes a folder's facts once, for reuse with each of its files. */
    Folder folder(String path) {
        String use = kanbanReason(path);
        return new Folder(
                use.isEmpty() && listed.protectsFolder(path) ? IN_DATABASE : use,
                lastNeeded(path),
                PathHash.of(path),
                path);
    }

    /** Returns the latest use of the folder or of one of its ancestors. */
    private long lastNeeded(String folder) {
        long last = 0;
        for (int end = folder.length(); end > 0; end = folder.lastIndexOf('/', end - 1)) {
            last = Math.max(last, waiting.lastUse(PathHash.of(folder.substring(0, end))));
        }
        return last;
    }

    /**
     * Returns the latest time at which a kanban may have needed a file that is not in use now; see
     * {@link FilesInUse#lastUse}.
     */
    long last(Folder folder, TreeWalker.Entry entry) {
        return Math.max(folder.last(), waiting.lastUse(PathHash.child(folder.hash(), entry.name())));
    }

    /** Returns why a kanban needs the folder or one of its ancestors, or an empty string. */
    private String kanbanReason(String folder) {
        for (int end = folder.length(); end > 0; end = folder.lastIndexOf('/', end - 1)) {
            String use = waiting.useReason(PathHash.of(folder.substring(0, end)));
            if (!use.isEmpty()) {
                return use;
            }
        }
        return "";
    }

    /**
     * Returns why a file is in use, or an empty string if it is not.
     *
     * @param outlived whether to treat the file as unused if its use can't be determined. This is for AION's own files
     *     that are older than any kanban that could need them. They must be deletable while RabbitMQ or the database is
     *     down, because a full disk may have caused the outage
     */
    String reason(Folder folder, TreeWalker.Entry entry, boolean outlived) {
        String name = entry.name();
        String use = folder.use().isEmpty() ? waiting.useReason(PathHash.child(folder.hash(), name)) : folder.use();
        if (use.isEmpty() && listed.protectsFile(folder.path(), name)) {
            use = IN_DATABASE;
        }
        if (use.isEmpty() && !outlived) {
            use = listed.error().isEmpty()
                    ? waiting.unknownReason(entry.written())
                    : "AION can't see now which files the database names";
        }
        return use.isEmpty() && open.isOpen(entry.id()) ? "a process has it open" : use;
    }
}
