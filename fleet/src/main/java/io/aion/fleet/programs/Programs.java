package io.aion.fleet.programs;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.Microservice;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.split.SplitFile;
import io.aion.spring.programs.ProgramManifest;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/** The master's side: takes snapshots of the folders that its workers run, and pins them in the text of the file. */
public final class Programs {

    /** What becomes of a folder that the text does not pin yet. */
    public enum Unpinned {
        /** It is pinned as it is now, and stored. */
        STORE,
        /** It is pinned as it is now, and nothing is written: for a plan. */
        PLAN,
        /** It does not travel, as it did not when the text was in effect before: for a rollback. */
        LEAVE
    }

    /**
     * A text with its pins.
     *
     * @param faults by folder: an error if it can't travel, a warning if it is a single file
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record PinnedText(byte[] text, Map<String, Fault> faults) {}

    /** A microservice or key that names a folder, with its line. */
    public record FolderUser(String name, int line) {
        static final FolderUser AION = new FolderUser("aionArchives", 1);
    }

    private final Path home;
    private final Path servicesDir;
    private final ProgramStore store;
    private final FolderSnapshots snapshots;
    private final AionArchives archives = new AionArchives();
    /** One writer at a time, and no sweep beside it. */
    private final ReentrantLock writing = new ReentrantLock();

    /** @param servicesDir {@code AION_SERVICES_DIR} */
    public Programs(Path home, Path servicesDir) {
        this.home = home;
        this.servicesDir = servicesDir;
        store = new ProgramStore(home);
        snapshots = new FolderSnapshots(home, store);
    }

    /** Each folder that a worker may need, with a microservice that uses it. */
    public static Map<String, FolderUser> folders(SplitFile split) {
        Map<String, FolderUser> users = new TreeMap<>();
        for (DevicePart part : split.workers().values()) {
            for (Microservice service : part.file().microservices().values()) {
                ProgramFolders.of(service)
                        .forEach(folder -> users.putIfAbsent(folder, new FolderUser(service.name(), service.line())));
            }
            part.file().aionFolder().ifPresent(folder -> users.put(folder, FolderUser.AION));
        }
        return users;
    }

    /**
     * Pins each of the folders that this device has. The text stays as it is if none is left.
     *
     * @param folders from {@link #folders}
     * @param fileName what faults call the file
     * @param pinnedBefore folders that the file in effect pins. One that is gone gets {@link ProgramPins#NONE}
     */
    public PinnedText pin(
            byte[] text,
            Map<String, FolderUser> folders,
            String fileName,
            Unpinned unpinned,
            Set<String> pinnedBefore) {
        Map<String, String> before = ProgramPins.of(text);
        Map<String, FolderUser> users = new TreeMap<>(folders);
        users.keySet().removeAll(before.keySet());
        Map<String, String> pins = new TreeMap<>(before);
        Map<String, Fault> faults = new TreeMap<>();
        users.forEach((name, service) -> {
            try {
                Path folder = ProgramFolders.path(name, home, servicesDir);
                if (service.equals(FolderUser.AION) && unpinned != Unpinned.LEAVE) {
                    archives.check(folder);
                }
                if (pinnedBefore.contains(name)) {
                    pins.put(name, ProgramPins.NONE);
                }
                if (Files.isDirectory(folder)) {
                    snapshot(folder, unpinned).ifPresent(id -> pins.put(name, id));
                } else if (Files.exists(folder)) {
                    faults.put(name, singleFile(fileName, service, folder));
                }
            } catch (IOException | InvalidPathException e) {
                pins.remove(name);
                faults.put(name, cannotTravel(fileName, service, name, e));
            }
        });
        return new PinnedText(pins.equals(before) ? text : ProgramPins.with(text, pins), faults);
    }

    /** Deletes all but these versions and those that were stored or fetched after that time. */
    public void sweep(Set<String> ids, Instant recent) throws IOException {
        writing.lock();
        try {
            store.sweep(ids, recent);
        } finally {
            writing.unlock();
        }
    }

    /** An empty folder is no program: AION makes each working directory. */
    private Optional<String> snapshot(Path folder, Unpinned unpinned) throws IOException {
        if (unpinned == Unpinned.LEAVE) {
            return Optional.of(ProgramPins.NONE);
        }
        ProgramManifest manifest = snapshots.list(folder);
        if (manifest.files().isEmpty()) {
            return Optional.empty();
        }
        if (unpinned == Unpinned.STORE) {
            writing.lock();
            try {
                snapshots.store(folder, manifest);
            } finally {
                writing.unlock();
            }
        }
        return Optional.of(manifest.id());
    }

    private static Fault singleFile(String fileName, FolderUser service, Path file) {
        return new Fault(
                Severity.WARNING,
                fileName,
                service.line(),
                1,
                "'" + service.name() + "' names " + file + ", but only folders go to workers",
                "move it into a folder there, or install it on each worker");
    }

    private static Fault cannotTravel(String fileName, FolderUser service, String folder, Exception e) {
        String why = e instanceof FileSystemException ? e.toString() : e.getMessage();
        return new Fault(
                Severity.ERROR,
                fileName,
                service.line(),
                1,
                "the folder " + folder + " of '" + service.name() + "' can't go to workers: " + why,
                service.equals(FolderUser.AION)
                        ? "copy aion-VERSION.tar.gz into it"
                        : "correct that, or leave files out in the folder's .dockerignore");
    }
}
