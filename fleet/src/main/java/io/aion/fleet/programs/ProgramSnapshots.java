package io.aion.fleet.programs;

import io.aion.programs.FolderListing;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.Microservice;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.split.SplitFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes snapshots of the program folders that a master distributes to its worker devices. <em>Pins</em> each folder by
 * writing the snapshot's version ID into the text of services.yml.
 */
public final class ProgramSnapshots {

    /** How to treat a folder that the text does not pin yet. */
    public enum PinMode {
        /** Pins and stores its current content. */
        STORE,
        /** Pins its current content without storing it, for a preview. */
        PLAN,
        /** Does not distribute the folder. Used for a rollback to a revision that did not distribute the folder. */
        LEAVE
    }

    /**
     * A text with its pins.
     *
     * @param faults the error for each folder that cannot be distributed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record PinnedText(byte[] text, Map<String, Fault> faults) {}

    /**
     * The microservice that needs a folder, and its line in services.yml. Both appear in error messages.
     *
     * <p>No microservice needs the folder with the AION release for the workers. The key {@code aionArchives} names
     * that folder, and {@link #AION_ARCHIVES} is its reference.
     */
    public record FolderReference(String name, int line) {
        static final FolderReference AION_ARCHIVES = new FolderReference("aionArchives", 1);
    }

    private final Path home;
    private final Path servicesDir;
    private final ProgramStore store;
    private final FolderListing listing;
    private final AionArchives archives = new AionArchives();
    /** Serializes writes to the store and its cleanup. */
    private final Object storeLock = new Object();

    /**
     * Creates an instance.
     *
     * @param servicesDir {@code AION_SERVICES_DIR}
     */
    public ProgramSnapshots(Path home, Path servicesDir) {
        this.home = home;
        this.servicesDir = servicesDir;
        store = new ProgramStore(home);
        listing = FolderListing.ofDevice(home);
    }

    /** Returns each folder that a worker may need, with one microservice that uses it. */
    public static Map<String, FolderReference> requiredFolders(SplitFile split) {
        Map<String, FolderReference> references = new TreeMap<>();
        for (DevicePart part : split.workerParts().values()) {
            for (Microservice service : part.file().microservices().values()) {
                ProgramFolders.deliverables(service)
                        .forEach(folder ->
                                references.putIfAbsent(folder, new FolderReference(service.name(), service.line())));
            }
            part.file().releaseFolder().ifPresent(folder -> references.put(folder, FolderReference.AION_ARCHIVES));
        }
        return references;
    }

    /**
     * Pins the unpinned folders that exist on this device. Returns the text unchanged if there are none.
     *
     * @param folders from {@link #requiredFolders}
     * @param fileName the file name for error messages
     * @param pinnedBefore the folders that the running file pins. If such a folder has been deleted, it gets
     *     {@link ProgramPins#NONE}
     */
    public PinnedText pin(
            byte[] text,
            Map<String, FolderReference> folders,
            String fileName,
            PinMode mode,
            Set<String> pinnedBefore) {
        Map<String, String> existingPins = ProgramPins.read(text);
        Map<String, FolderReference> unpinnedFolders = new TreeMap<>(folders);
        unpinnedFolders.keySet().removeAll(existingPins.keySet());
        Map<String, String> pins = new TreeMap<>(existingPins);
        Map<String, Fault> faults = new TreeMap<>();
        unpinnedFolders.forEach((name, reference) -> {
            try {
                Path folder = ProgramFolders.resolve(name, home, servicesDir);
                if (reference.equals(FolderReference.AION_ARCHIVES) && mode != PinMode.LEAVE) {
                    archives.verify(folder);
                }
                // NONE means that the folder is not distributed. If the folder still exists, its snapshot replaces this
                // pin.
                if (pinnedBefore.contains(name)) {
                    pins.put(name, ProgramPins.NONE);
                }
                if (isDistributed(name, folder, folders.keySet())) {
                    snapshot(name, folder, mode).ifPresent(id -> pins.put(name, id));
                }
            } catch (IOException | InvalidPathException e) {
                pins.remove(name);
                faults.put(name, distributionError(fileName, reference, name, e));
            }
        });
        return new PinnedText(pins.equals(existingPins) ? text : ProgramPins.replace(text, pins), faults);
    }

    /** Deletes all versions except the given ones and those stored or fetched after {@code cutoff}. */
    public void sweep(Set<String> usedIds, Instant cutoff) throws IOException {
        synchronized (storeLock) {
            store.deleteUnused(usedIds, cutoff);
        }
    }

    /**
     * Returns the folder's version ID, or {@link ProgramPins#NONE} in the mode {@code LEAVE}. Returns empty for an
     * empty folder, which may be just a working directory that AION created.
     */
    private Optional<String> snapshot(String name, Path folder, PinMode mode) throws IOException {
        if (mode == PinMode.LEAVE) {
            return Optional.of(ProgramPins.NONE);
        }
        Optional<String> copiedPath = ProgramFolders.copiedPath(name);
        ProgramManifest manifest = copiedPath.isPresent()
                ? new ProgramManifest(listing.listRelative(servicesDir, copiedPath.get()))
                : listing.list(folder);
        if (manifest.files().isEmpty()) {
            return Optional.empty();
        }
        if (mode == PinMode.STORE) {
            synchronized (storeLock) {
                storeFiles(copiedPath.isPresent() ? servicesDir : folder, manifest);
            }
        }
        return Optional.of(manifest.id());
    }

    /**
     * Returns whether the path exists and must be sent to workers. A name denotes either a program folder
     * ({@code ./press}) or data to copy ({@code file press}). If a folder is listed in both ways, it is sent only as a
     * program.
     */
    private static boolean isDistributed(String name, Path path, Set<String> allNames) {
        return ProgramFolders.copiedPath(name)
                .map(copiedPath ->
                        Files.isRegularFile(path) || (Files.isDirectory(path) && !allNames.contains("./" + copiedPath)))
                .orElseGet(() -> Files.isDirectory(path));
    }

    /** Stores the files that are missing or corrupt in the store. */
    private void storeFiles(Path folder, ProgramManifest manifest) throws IOException {
        store.add(manifest);
        for (ProgramFile file : manifest.files()) {
            if (!store.hasContent(file)) {
                store.requireSpace(file.size());
                Files.copy(
                        folder.resolve(file.path()),
                        ProgramStore.partialPath(store.contentPath(file.hash())),
                        StandardCopyOption.REPLACE_EXISTING);
                if (!store.verifyAndCommit(file)) {
                    throw new IOException(file.path() + " changed while AION read it");
                }
            }
        }
    }

    private static Fault distributionError(String fileName, FolderReference reference, String folder, Exception e) {
        String reason = e instanceof FileSystemException ? e.toString() : e.getMessage();
        return new Fault(
                Severity.ERROR,
                fileName,
                reference.line(),
                1,
                "the folder " + folder + " of '" + reference.name() + "' can't be sent to workers: " + reason,
                reference.equals(FolderReference.AION_ARCHIVES)
                        ? "copy aion-VERSION.tar.gz into it"
                        : "fix that error, or list the files that workers do not need in the folder's .dockerignore");
    }
}
