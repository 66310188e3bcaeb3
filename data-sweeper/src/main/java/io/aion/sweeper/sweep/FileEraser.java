package io.aion.sweeper.sweep;

import io.aion.sweeper.files.HomePath;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.files.OpenFiles;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.rules.UnicodeNames;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import io.aion.time.SteadyClock;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes files with personal data. The caller selects the files either by the paths in a kanban, or by folder and
 * date. Files that are in use or protected remain.
 *
 * <p>A run reports two kinds of reason why files remain: reasons to retry later, and notes about data that the user
 * must erase manually. The eraser follows no links except the {@link LinkedFolders}, with which a user has moved a
 * microservice's data to another disk. It enters another mount only if the selected path is that mount or lies in it.
 */
public final class FileEraser {

    private static final Predicate<TreeWalker.Entry> MATCH_ALL = entry -> true;
    private static final String MOUNT_MESSAGE = "files under a mount point were not erased. Add the mount point to"
            + " personalData.folders in services.yml, or delete the files manually";

    private final Path home;
    private final KeptFiles keptFiles;
    private final FilesInUse filesInUse;
    private final Supplier<DatabasePaths> databasePaths;
    private final long minAgeMillis;
    private final SweepClock sweepClock;

    /**
     * Creates an eraser for one AION home.
     *
     * @param databasePaths reads the paths that a database protects
     * @param minAge age below which a file may still be incomplete, unless a kanban refers to it
     */
    public FileEraser(
            Path home,
            KeptFiles keptFiles,
            FilesInUse filesInUse,
            Supplier<DatabasePaths> databasePaths,
            Duration minAge,
            Clock clock) {
        this.home = home;
        this.keptFiles = keptFiles;
        this.filesInUse = filesInUse;
        this.databasePaths = databasePaths;
        this.minAgeMillis = minAge.toMillis();
        this.sweepClock = new SweepClock(home.resolve(RuleScope.DATA), clock, new SteadyClock(clock));
    }

    /** Returns the folder that holds the files of all microservices. */
    public Path dataFolder() {
        return home.resolve(RuleScope.DATA);
    }

    /** Returns the current reference time for file ages. */
    public SweepTime now() {
        return sweepClock.now();
    }

    /**
     * Starts an erasure run.
     *
     * @param dryRun whether to only count the files
     */
    public ErasureRun startRun(boolean dryRun) {
        return new ErasureRun(dryRun);
    }

    /** One erasure run and its totals. Not thread-safe. */
    public final class ErasureRun {

        private final boolean dryRun;
        private final InUseChecker inUseChecker = new InUseChecker(filesInUse, new OpenFiles(), databasePaths.get());
        private final LinkedFolders links = LinkedFolders.scan(home);
        private final SweepTime now = now();
        private final RetryReasons retryReasons = new RetryReasons();
        private final Set<String> unerasableNotes = new LinkedHashSet<>();
        /** Hashes of the paths that a dry run has counted. Several kanban may refer to the same file. */
        private final Set<Long> countedPaths = new HashSet<>();

        private long fileCount;
        private long totalBytes;

        private ErasureRun(boolean dryRun) {
            this.dryRun = dryRun;
        }

        /**
         * Deletes a file or folder that a kanban refers to.
         *
         * @param path relative to AION's home
         * @return false if a later attempt could delete more
         */
        public boolean erasePath(String path) {
            long reasonsBefore = retryReasons.count();
            walk(path, MATCH_ALL);
            return retryReasons.count() == reasonsBefore;
        }

        /**
         * Deletes files in a microservice's folders, whether or not a kanban refers to them.
         *
         * @param folders relative to each instance's folder; an empty string means the whole folder
         * @param filter selects the files by their timestamps
         */
        public void eraseFolders(String service, List<String> folders, Predicate<TreeWalker.Entry> filter) {
            if (folders.isEmpty()) {
                addUnerasable(
                        "all files of " + service
                                + " were kept instead of being erased, because its personalData.folders list in services.yml is empty");
            }
            RuleScope.Service serviceScope = new RuleScope.Service(service);
            String[] names = home.resolve(RuleScope.DATA).toFile().list();
            for (String name : names == null ? new String[0] : names) {
                String instance = RuleScope.DATA + "/" + name;
                if (serviceScope.covers(instance)) {
                    folders.stream()
                            .flatMap(folder ->
                                    HomePath.spellings(home, folder.isEmpty() ? instance : instance + "/" + folder)
                                            .stream())
                            .forEach(folder -> walk(
                                    folder,
                                    entry -> filter.test(entry) && !now.isYounger(entry.modifiedAt(), minAgeMillis)));
                }
            }
        }

        /** Returns the number of files that were deleted, or would be in a dry run. */
        public long fileCount() {
            return fileCount;
        }

        /** Returns the total size of these files. */
        public long totalBytes() {
            return totalBytes;
        }

        /** Returns the reasons why other files must wait for a later attempt. */
        public RetryReasons retryReasons() {
            return retryReasons;
        }

        /** Adds a note about data that AION never deletes. Ignores an empty note. */
        public void addUnerasable(String note) {
            if (!note.isEmpty()) {
                unerasableNotes.add(note);
            }
        }

        /** Returns the notes about data that must be erased manually. They name no personal file and no person. */
        public Set<String> unerasable() {
            return unerasableNotes;
        }

        /**
         * Deletes the selected files below a path. The visitor queues each link or mount that the erasure covers for a
         * walk of its own.
         */
        private void walk(String path, Predicate<TreeWalker.Entry> filter) {
            Deque<String> roots = new ArrayDeque<>(List.of(links.enclosingRoot(path)));
            ErasingVisitor visitor = new ErasingVisitor(path, filter, this, roots);
            for (String root = roots.poll(); root != null; root = roots.poll()) {
                new TreeWalker<>(visitor, links.mounts()).walk(links.startPath(home, root), root);
            }
        }
    }

    /**
     * The protections that apply in a folder.
     *
     * @param isKept whether a user has protected the whole folder
     * @param keptNames the individual files that a user has protected
     * @param usage whether and why the whole folder is in use
     */
    private record FolderContext(String path, boolean isKept, Set<String> keptNames, InUseChecker.FolderUsage usage) {}

    /**
     * Descends to the target path, and visits everything below it. Skips the folders that AION itself needs. The walker
     * deletes a file if {@link #visitFile} returns true.
     */
    private final class ErasingVisitor implements TreeWalker.Visitor<FolderContext> {

        private final String targetPath;
        private final Predicate<TreeWalker.Entry> filter;
        private final ErasureRun run;
        private final Deque<String> pendingRoots;

        ErasingVisitor(
                String targetPath, Predicate<TreeWalker.Entry> filter, ErasureRun run, Deque<String> pendingRoots) {
            this.targetPath = targetPath;
            this.filter = filter;
            this.run = run;
            this.pendingRoots = pendingRoots;
        }

        private boolean isInTarget(String path) {
            return path.equals(targetPath) || path.startsWith(targetPath + "/");
        }

        @Override
        public @Nullable FolderContext enter(String folder) {
            boolean isInOrAboveTarget = isInTarget(folder) || targetPath.startsWith(folder + "/");
            return isInOrAboveTarget && !RuleSet.isNeededByAion(folder)
                    ? new FolderContext(
                            folder,
                            keptFiles.protectsFolder(folder),
                            keptFiles.protectedNamesIn(folder),
                            run.inUseChecker.usageOf(folder))
                    : null;
        }

        @Override
        public List<String> namesToVisit(FolderContext folder) {
            // Above the target, visit only the next segment of the target path.
            return isInTarget(folder.path())
                    ? List.of()
                    : List.of(targetPath.substring(folder.path().length() + 1).split("/")[0]);
        }

        @Override
        public boolean visitFile(FolderContext folder, TreeWalker.Entry entry) {
            String path = folder.path() + "/" + entry.name();
            // This link leads to one of the LinkedFolders. Queue it for a separate walk, like a mount.
            if (isInTarget(path) && run.links.targets().containsKey(path)) {
                pendingRoots.add(path);
                return false;
            }
            if (!entry.isRegular()) {
                run.addUnerasable(linkWarning(path, entry));
                return false;
            }
            if (!isInTarget(path) || !filter.test(entry)) {
                return false;
            }
            String reason = folder.isKept() || folder.keptNames().contains(UnicodeNames.composed(entry.name()))
                    ? "it is protected by 'aionctl keep'"
                    : run.inUseChecker.useReason(folder.usage(), entry, false);
            if (!reason.isEmpty()) {
                run.retryReasons.add("a file is not erased yet: " + reason);
                return false;
            }
            if (run.dryRun && run.countedPaths.add(PathHash.of(path))) {
                onDeleted(entry.bytes());
            }
            return !run.dryRun;
        }

        /**
         * Returns a warning if data to erase is reachable only through this link, because the walk does not follow the
         * link. Otherwise returns an empty string.
         */
        private String linkWarning(String path, TreeWalker.Entry link) {
            boolean isAboveTarget = targetPath.startsWith(path + "/");
            if (!isInTarget(path) && !isAboveTarget) {
                return "";
            }
            try {
                Path realPath = home.resolve(isAboveTarget ? targetPath : path).toRealPath();
                String root = run.links.enclosingRoot(path);
                Path realRoot = run.links.startPath(home, root).toRealPath();
                // No warning is needed if the link's target is erased under its real path. That happens in two cases:
                // this walk covers the real path, or the walk comes from erasePath, whose caller also passes each
                // file's real path. The filter MATCH_ALL identifies a walk from erasePath.
                boolean isErasedByCaller = filter == MATCH_ALL && (isAboveTarget || path.equals(targetPath));
                if (realPath.startsWith(realRoot)
                        && (isErasedByCaller || isInTarget(root + "/" + realRoot.relativize(realPath)))) {
                    return "";
                }
                if (!Files.isDirectory(realPath)) {
                    return Files.isRegularFile(realPath) && filter.test(link) ? LinkTargetScan.FILE_FOUND_MESSAGE : "";
                }
                return scan(realPath, path);
            } catch (AccessDeniedException e) {
                return LinkTargetScan.UNREADABLE_MESSAGE;
            } catch (IOException e) {
                return ""; // The link is dangling.
            }
        }

        private String scan(Path folder, String path) {
            LinkTargetScan scan = new LinkTargetScan(filter);
            new TreeWalker<>(scan, run.links.mounts()).walk(folder, path);
            return scan.message();
        }

        @Override
        public void onDeleted(long size) {
            run.fileCount++;
            run.totalBytes += size;
        }

        @Override
        public void onDeleteFailed(FolderContext folder, String name, String reason) {
            run.retryReasons.add("a file can't be deleted: " + reason);
        }

        @Override
        public void onMountSkipped(String folder) {
            // The caller has named a mount at or above the target. A mount further down may hold somebody else's files.
            if (!folder.startsWith(targetPath + "/") || run.links.targets().containsKey(folder)) {
                pendingRoots.add(folder);
            } else if (!RuleSet.isNeededByAion(folder)
                    && !scan(home.resolve(folder), folder).isEmpty()) {
                run.addUnerasable(MOUNT_MESSAGE);
            }
        }

        @Override
        public void onUnreadable(String folder, String reason) {
            // Omit the folder's name, which may identify a person. For lost+found, add an empty reason, which is
            // ignored.
            run.retryReasons.add(
                    folder.endsWith(LinkTargetScan.LOST_AND_FOUND) ? "" : "a folder can't be read: " + reason);
        }
    }
}
