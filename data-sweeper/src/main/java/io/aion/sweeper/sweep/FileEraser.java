package io.aion.sweeper.sweep;

import io.aion.sweeper.files.HomePath;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.files.OpenFiles;
import io.aion.sweeper.files.Tree;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.rules.UnicodeNames;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.InUse;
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
 * Deletes files about people: those that kanban name, and those in folders by their dates. What is in use or kept stays, and is counted
 * with the reason.
 */
public final class FileEraser {

    private static final Predicate<Tree.Entry> ALWAYS = entry -> true;

    private final Path home;
    private final KeptFiles kept;
    private final InUse waiting;
    private final Supplier<DatabasePaths> listed;
    private final long grace;
    private final Calendar calendar;

    /**
     * For the files of one AION.
     *
     * @param listed reads which files a database names
     * @param grace a file that is younger may still be written to, unless a kanban names it
     */
    public FileEraser(
            Path home, KeptFiles kept, InUse waiting, Supplier<DatabasePaths> listed, Duration grace, Clock clock) {
        this.home = home;
        this.kept = kept;
        this.waiting = waiting;
        this.listed = listed;
        this.grace = grace.toMillis();
        this.calendar = new Calendar(home.resolve(RuleScope.DATA), clock, new SteadyClock(clock));
    }

    /** The folder with the files of all microservices. */
    public Path data() {
        return home.resolve(RuleScope.DATA);
    }

    /** The date by which ages count now. */
    public SweepTime now() {
        return calendar.now();
    }

    /** Begins to look for files. @param dryRun whether they are only counted */
    public Look look(boolean dryRun) {
        return new Look(dryRun);
    }

    /** One look at some files, for one thread. */
    public final class Look {

        private final boolean dryRun;
        private final FileUsers users = new FileUsers(waiting, new OpenFiles(), listed.get());
        private final LinkedFolders links = LinkedFolders.of(home);
        private final SweepTime now = now();
        private final RemainingReasons left = new RemainingReasons();
        private final Set<String> remains = new LinkedHashSet<>();
        /** Several kanban may name a file; while none goes, each is counted once. */
        private final Set<Long> counted = new HashSet<>();

        private long files;
        private long bytes;

        private Look(boolean dryRun) {
            this.dryRun = dryRun;
        }

        /**
         * A file that a kanban names, or a folder with all in it.
         *
         * @param path from AION's home on
         * @return whether nothing of it is left that can go later
         */
        public boolean named(String path) {
            long before = left.count();
            walk(path, ALWAYS);
            return left.count() == before;
        }

        /**
         * The files of a microservice that nobody may need to name.
         *
         * @param folders below those of its instances; an empty text is all of such a folder
         * @param due says by its dates whether a file goes
         */
        public void folders(String service, List<String> folders, Predicate<Tree.Entry> due) {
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
                            .forEach(folder ->
                                    walk(folder, entry -> due.test(entry) && !now.younger(entry.modified(), grace)));
                }
            }
        }

        /** How many files went, or would go. */
        public long files() {
            return files;
        }

        /** How large they were together. */
        public long bytes() {
            return bytes;
        }

        /** Why others stay until later. */
        public RemainingReasons left() {
            return left;
        }

        /** Something stays that AION never deletes; an empty reason says that nothing does. */
        public void remains(String reason) {
            if (!reason.isEmpty()) {
                remains.add(reason);
            }
        }

        /** Why some stay until a person does something. No reason names a file or a person. */
        public Set<String> remains() {
            return remains;
        }

        /** Other file systems that are mounted below have data of people too. */
        private void walk(String path, Predicate<Tree.Entry> due) {
            Deque<String> roots = new ArrayDeque<>(List.of(links.rootOf(path)));
            Walk walk = new Walk(path, due, this, roots);
            for (String root = roots.poll(); root != null; root = roots.poll()) {
                new Tree<>(walk).walk(links.root(home, root), root);
            }
        }
    }

    /** @param names of single files that a person keeps */
    private record FolderContext(String path, boolean kept, Set<String> names, FileUsers.Folder use) {}

    /** On the way to a file or folder, and through all below it. */
    private final class Walk implements Tree.Visitor<FolderContext> {

        private final String wanted;
        private final Predicate<Tree.Entry> due;
        private final Look look;
        private final Deque<String> mounts;

        Walk(String wanted, Predicate<Tree.Entry> due, Look look, Deque<String> mounts) {
            this.wanted = wanted;
            this.due = due;
            this.look = look;
            this.mounts = mounts;
        }

        private boolean inside(String path) {
            return path.equals(wanted) || path.startsWith(wanted + "/");
        }

        @Override
        public @Nullable FolderContext enter(String folder) {
            boolean concerned = inside(folder) || wanted.startsWith(folder + "/");
            return concerned && !RuleSet.needed(folder)
                    ? new FolderContext(folder, kept.folder(folder), kept.in(folder), look.users.folder(folder))
                    : null;
        }

        @Override
        public List<String> only(FolderContext folder) {
            return inside(folder.path())
                    ? List.of()
                    : List.of(wanted.substring(folder.path().length() + 1).split("/")[0]);
        }

        @Override
        public boolean file(FolderContext folder, Tree.Entry entry) {
            String path = folder.path() + "/" + entry.name();
            if (inside(path) && look.links.targets().containsKey(path)) {
                mounts.add(path);
                return false;
            }
            if (!entry.plain()) {
                look.remains(behindLink(path, entry));
                return false;
            }
            if (!inside(path) || !due.test(entry)) {
                return false;
            }
            String reason = folder.kept() || folder.names().contains(UnicodeNames.composed(entry.name()))
                    ? "it is kept by hand ('aionctl keep')"
                    : look.users.of(folder.use(), entry, false);
            if (!reason.isEmpty()) {
                look.left.add("a file stays: " + reason);
                return false;
            }
            if (look.dryRun && look.counted.add(PathHash.of(path))) {
                deleted(entry.bytes());
            }
            return !look.dryRun;
        }

        /** Why something stays that should go: it is where a link leads, and is not found by its own name. Empty if there is nothing. */
        private String behindLink(String path, Tree.Entry link) {
            boolean onTheWay = wanted.startsWith(path + "/");
            if (!inside(path) && !onTheWay) {
                return "";
            }
            try {
                Path real = home.resolve(onTheWay ? wanted : path).toRealPath();
                String root = look.links.rootOf(path);
                Path data = look.links.root(home, root).toRealPath();
                // Of what a kanban names, the caller knows the real name too.
                boolean known = due == ALWAYS && (onTheWay || path.equals(wanted));
                if (real.startsWith(data) && (known || inside(root + "/" + data.relativize(real)))) {
                    return "";
                }
                if (!Files.isDirectory(real)) {
                    return Files.isRegularFile(real) && due.test(link) ? BehindLink.STAYS : "";
                }
                BehindLink behind = new BehindLink(due);
                new Tree<>(behind).walk(real, path);
                return behind.found();
            } catch (AccessDeniedException e) {
                return BehindLink.CLOSED;
            } catch (IOException e) {
                return ""; // It leads nowhere.
            }
        }

        @Override
        public void deleted(long size) {
            look.files++;
            look.bytes += size;
        }

        @Override
        public void failed(FolderContext folder, String name, String reason) {
            look.left.add("a file can't be deleted: " + reason);
        }

        @Override
        public void mounted(String folder) {
            mounts.add(folder);
        }

        @Override
        public void closed(String folder, String reason) {
            // Without its name, which may say who somebody is.
            look.left.add(folder.endsWith(BehindLink.LOST) ? "" : "a folder can't be looked into: " + reason);
        }
    }
}
