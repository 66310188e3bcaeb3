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
 * microservice's data to another disk.
 */
public final class FileEraser {

    private static final Predicate<TreeWalker.Entry> ALWAYS = entry -> true;

    private final Path home;
    private final KeptFiles kept;
    private final FilesInUse inUse;
    private final Supplier<DatabasePaths> databasePaths;
    private final long grace;
    private final SweepClock sweepClock;

    /**
     * Creates an eraser for one AION home.
     *
     * @param databasePaths reads the paths that a database protects
     * @param grace age below which a file may still be incomplete, unless a kanban refers to it
     */
    public FileEraser(
            Path home,
            KeptFiles kept,
            FilesInUse inUse,
            Supplier<DatabasePaths> databasePaths,
            Duration grace,
            Clock clock) {
        this.home = home;
        this.kept = kept;
        this.inUse = inUse;
        this.databasePaths = databasePaths;
        this.grace = grace.toMillis();
        this.sweepClock = new SweepClock(home.resolve(RuleScope.DATA), clock, new SteadyClock(clock));
    }

    /** Returns the folder that holds the files of all microservices. */
    public Path data() {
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
        private final FileUsers users = new FileUsers(inUse, new OpenFiles(), databasePaths.get());
        private final LinkedFolders links = LinkedFolders.scan(home);
        private final SweepTime now = now();
        private final RemainingReasons retryReasons = new RemainingReasons();
        private final Set<String> remains = new LinkedHashSet<>();
        /** Hashes of the paths that a dry run has counted. Several kanban may refer to the same file. */
        private final Set<Long> counted = new HashSet<>();

        private long files;
        private long bytes;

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
            long before = retryReasons.count();
            walk(path, ALWAYS);
            return retryReasons.count() == before;
        }

        /**
         * Deletes files in a microservice's folders, whether or not a kanban refers to them.
         *
         * @param folders relative to each instance's folder; an empty string means the whole folder
         * @param filter selects the files by their timestamps
         */
        public void eraseFolders(String service, List<String> folders, Predicate<TreeWalker.Entry> filter) {
            if (folders.isEmpty()) {
                remains("all files of " + service
                        + " stay: 'folders' of its personalData has no entry in services.yml");
            }
            RuleScope.Service instances = new RuleScope.Service(service);
            String[] names = home.resolve(RuleScope.DATA).toFile().list();
            for (String name : names == null ? new String[0] : names) {
                String instance = RuleScope.DATA + "/" + name;
                if (instances.covers(instance)) {
                    folders.stream()
                            .flatMap(folder ->
                                    HomePath.spellings(home, folder.isEmpty() ? instance : instance + "/" + folder)
                                            .stream())
                            .forEach(folder -> walk(
                                    folder, entry -> filter.test(entry) && !now.isYounger(entry.modified(), grace)));
                }
            }
        }

        /** Returns the number of files that were deleted, or would be in a dry run. */
        public long files() {
            return files;
        }

        /** Returns the total size of these files. */
        public long bytes() {
            return bytes;
        }

        /** Returns the reasons why other files must wait for a later attempt. */
        public RemainingReasons retryReasons() {
            return retryReasons;
        }

        /** Adds a note about data that AION never deletes. Ignores an empty note. */
        public void remains(String reason) {
            if (!reason.isEmpty()) {
                remains.add(reason);
            }
        }

        /** Returns the notes about data that must be erased manually. They name no personal file and no person. */
        public Set<String> remains() {
            return remains;
        }

        /**
         * Deletes the selected files below a path. Unlike the periodic deletion of old files, this also covers mounts,
         * which may hold personal data too. The visitor queues each mount that it meets for a walk of its own.
         */
        private void walk(String path, Predicate<TreeWalker.Entry> filter) {
            Deque<String> roots = new ArrayDeque<>(List.of(links.rootOf(path)));
            Walk walk = new Walk(path, filter, this, roots);
            for (String root = roots.poll(); root != null; root = roots.poll()) {
                new TreeWalker<>(walk).walk(links.root(home, root), root);
            }
        }
    }

    /**
     * The protections that apply in a folder.
     *
     * @param kept whether a user has protected the whole folder
     * @param names the individual files that a user has protected
     * @param use whether and why the whole folder is in use
     */
    private record FolderContext(String path, boolean kept, Set<String> names, FileUsers.Folder use) {}

    /**
     * Descends to the target path, and visits everything below it. Skips the folders that AION itself needs. The walker
     * deletes a file if {@link #visitFile} returns true.
     */
    private final class Walk implements TreeWalker.Visitor<FolderContext> {

        private final String wanted;
        private final Predicate<TreeWalker.Entry> filter;
        private final ErasureRun run;
        private final Deque<String> mounts;

        Walk(String wanted, Predicate<TreeWalker.Entry> filter, ErasureRun run, Deque<String> mounts) {
            this.wanted = wanted;
            this.filter = filter;
            this.run = run;
            this.mounts = mounts;
        }

        private boolean inside(String path) {
            return path.equals(wanted) || path.startsWith(wanted + "/");
        }

        @Override
        public @Nullable FolderContext enter(String folder) {
            boolean relevant = inside(folder) || wanted.startsWith(folder + "/");
            return relevant && !RuleSet.needed(folder)
                    ? new FolderContext(
                            folder, kept.protectsFolder(folder), kept.namesIn(folder), run.users.folder(folder))
                    : null;
        }

        @Override
        public List<String> onlyNames(FolderContext folder) {
            // Above the target, visit only the next segment of the target path.
            return inside(folder.path())
                    ? List.of()
                    : List.of(wanted.substring(folder.path().length() + 1).split("/")[0]);
        }

        @Override
        public boolean visitFile(FolderContext folder, TreeWalker.Entry entry) {
            String path = folder.path() + "/" + entry.name();
            // This link leads to one of the LinkedFolders. Queue it for a separate walk, like a mount.
            if (inside(path) && run.links.targets().containsKey(path)) {
                mounts.add(path);
                return false;
            }
            if (!entry.isRegular()) {
                run.remains(linkWarning(path, entry));
                return false;
            }
            if (!inside(path) || !filter.test(entry)) {
                return false;
            }
            String reason = folder.kept() || folder.names().contains(UnicodeNames.composed(entry.name()))
                    ? "it is kept by hand ('aionctl keep')"
                    : run.users.reason(folder.use(), entry, false);
            if (!reason.isEmpty()) {
                run.retryReasons.add("a file stays: " + reason);
                return false;
            }
            if (run.dryRun && run.counted.add(PathHash.of(path))) {
                deleted(entry.bytes());
            }
            return !run.dryRun;
        }

        /**
         * Returns a warning if data to erase is reachable only through this link, because the walk does not follow the
         * link. Otherwise returns an empty string.
         */
        private String linkWarning(String path, TreeWalker.Entry link) {
            boolean onTheWay = wanted.startsWith(path + "/");
            if (!inside(path) && !onTheWay) {
                return "";
            }
            try {
                Path real = home.resolve(onTheWay ? wanted : path).toRealPath();
                String root = run.links.rootOf(path);
                Path data = run.links.root(home, root).toRealPath();
                // No warning is needed if the link's target is erased under its real path. Either this walk covers that
                // path, or the walk comes from erasePath, whose caller also passes the real path of each file. Only
                // erasePath uses the filter that matches all files.
                boolean erasedByCaller = filter == ALWAYS && (onTheWay || path.equals(wanted));
                if (real.startsWith(data) && (erasedByCaller || inside(root + "/" + data.relativize(real)))) {
                    return "";
                }
                if (!Files.isDirectory(real)) {
                    return Files.isRegularFile(real) && filter.test(link) ? LinkTargetScan.FILE_FOUND : "";
                }
                LinkTargetScan scan = new LinkTargetScan(filter);
                new TreeWalker<>(scan).walk(real, path);
                return scan.message();
            } catch (AccessDeniedException e) {
                return LinkTargetScan.UNREADABLE;
            } catch (IOException e) {
                return ""; // The link is dangling.
            }
        }

        @Override
        public void deleted(long size) {
            run.files++;
            run.bytes += size;
        }

        @Override
        public void failed(FolderContext folder, String name, String reason) {
            run.retryReasons.add("a file can't be deleted: " + reason);
        }

        @Override
        public void skippedMount(String folder) {
            mounts.add(folder);
        }

        @Override
        public void unreadable(String folder, String reason) {
            // Omit the folder's name, which may identify a person. Do not report lost+found: the empty reason is
            // ignored.
            run.retryReasons.add(
                    folder.endsWith(LinkTargetScan.LOST_AND_FOUND) ? "" : "a folder can't be looked into: " + reason);
        }
    }
}
