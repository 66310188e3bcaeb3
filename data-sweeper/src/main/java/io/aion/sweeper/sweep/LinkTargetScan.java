package io.aion.sweeper.sweep;

import io.aion.sweeper.files.TreeWalker;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether files with personal data lie behind a link that an erasure does not follow, such as one that leads out
 * of {@code Data}. AION does not delete such files, but tells the user about them.
 */
final class LinkTargetScan implements TreeWalker.Visitor<String> {

    static final String FILE_FOUND_MESSAGE =
            "a file was not erased, because AION does not follow symbolic links. List the links with 'find AION_HOME/Data -type l', and manually delete the personal data that they point to";
    static final String UNREADABLE_MESSAGE =
            "AION could not read a folder that a symbolic link points to, so personal data may remain there. List the links with 'find AION_HOME/Data -type l', and manually delete the personal data that they point to";

    /** Every ext4 disk has this folder. Only root can read it, and no microservice writes to it. */
    static final String LOST_AND_FOUND = "/lost+found";

    private final Predicate<TreeWalker.Entry> filter;
    private String message = "";

    /**
     * Creates a visitor.
     *
     * @param filter selects the files to erase
     */
    LinkTargetScan(Predicate<TreeWalker.Entry> filter) {
        this.filter = filter;
    }

    /**
     * Returns a message if a matching file exists, or if a folder was unreadable or a mount. Otherwise returns an empty
     * string.
     */
    String message() {
        return message;
    }

    @Override
    public @Nullable String enter(String folder) {
        return message.equals(FILE_FOUND_MESSAGE) || folder.endsWith(LOST_AND_FOUND) ? null : folder;
    }

    @Override
    public List<String> namesToVisit(String folder) {
        return List.of();
    }

    @Override
    public boolean visitFile(String folder, TreeWalker.Entry entry) {
        if (entry.isRegular() && filter.test(entry)) {
            message = FILE_FOUND_MESSAGE;
        }
        return false;
    }

    @Override
    public void onDeleted(long bytes) {
        throw new IllegalStateException("a read-only scan tried to delete a file");
    }

    @Override
    public void onDeleteFailed(String folder, String name, String reason) {
        throw new IllegalStateException("a read-only scan tried to delete a file");
    }

    @Override
    public void onMountSkipped(String folder) {
        onUnreadable(folder, "");
    }

    @Override
    public void onUnreadable(String folder, String reason) {
        if (message.isEmpty() && !folder.endsWith(LOST_AND_FOUND)) {
            message = UNREADABLE_MESSAGE;
        }
    }
}
