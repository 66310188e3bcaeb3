package io.aion.fleet.programs;

import io.aion.programs.ContentHash;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies files from the program store into {@code AION_SERVICES_DIR}, and keeps a list of the installed files in that
 * folder. An existing file that already has the desired content is <em>adopted</em>: it counts as installed, and a
 * second list records that AION has not written it.
 *
 * <p>Replaces a file only if it is installed and nobody has modified it. Deletes a file only if, in addition, it is not
 * adopted. Any other file belongs to the user.
 */
public final class DeliveredFiles {

    /** The action for one file. */
    public enum Action {
        ADD,
        REPLACE,
        DELETE,
        /** The file already has the desired content. */
        SAME,
        /** The existing file stays, because it was created or modified on the device. */
        KEEP,
        /** The file is no longer desired, but stays because it was created or modified on the device. */
        LEAVE
    }

    /**
     * A planned action.
     *
     * @param existingHash the hash of the existing file; empty if there is none
     */
    public record FileStep(Action action, ProgramFile file, String existingHash) {

        /** Returns whether a file stays although the user has asked for something else. */
        public boolean needsWarning() {
            return action == Action.KEEP || action == Action.LEAVE;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(DeliveredFiles.class);

    private final Path folder;
    private final ProgramStore store;
    private final AtomicFile listFile;
    /** Lists the adopted files. It is separate from the other list, whose format earlier releases must still read. */
    private final AtomicFile adoptedListFile;

    private Map<String, ProgramFile> installedFiles = Map.of();
    private Optional<Instant> listModifiedAt = Optional.empty();

    /**
     * Creates an installer.
     *
     * @param folder {@code AION_SERVICES_DIR}
     */
    public DeliveredFiles(Path home, Path folder) {
        this.folder = folder;
        store = new ProgramStore(home);
        listFile = new AtomicFile(folder.resolve(".delivered"));
        adoptedListFile = new AtomicFile(folder.resolve(".adopted"));
    }

    /**
     * Plans the installation without changing anything.
     *
     * @param referencedPaths the paths that services.yml refers to. A path for which no file is offered stays unchanged
     */
    public List<FileStep> plan(Collection<ProgramFile> offeredFiles, List<String> referencedPaths) throws IOException {
        Map<String, ProgramFile> desiredFiles = new TreeMap<>();
        offeredFiles.stream()
                .filter(file -> isAtOrBelow(file, referencedPaths))
                .forEach(file -> desiredFiles.put(file.path(), file));
        List<String> offeredPaths = referencedPaths.stream()
                .filter(path -> offeredFiles.stream().anyMatch(file -> isAtOrBelow(file, List.of(path))))
                .toList();
        Map<String, ProgramFile> installed = loadInstalledFiles();
        List<FileStep> steps = new ArrayList<>();
        Map<String, ProgramFile> adopted = readList(adoptedListFile);
        for (ProgramFile file : installed.values()) {
            boolean isDropped = isAtOrBelow(file, offeredPaths) && !desiredFiles.containsKey(file.path());
            String currentHash = isDropped ? existingHash(file) : "";
            if (!currentHash.isEmpty()) {
                boolean isOwn = currentHash.equals(file.hash()) && !adopted.containsKey(file.path());
                steps.add(new FileStep(isOwn ? Action.DELETE : Action.LEAVE, file, currentHash));
            }
        }
        for (ProgramFile file : desiredFiles.values()) {
            String currentHash = existingHash(file);
            steps.add(new FileStep(chooseAction(file, installed.get(file.path()), currentHash), file, currentHash));
        }
        return steps;
    }

    /**
     * Executes a plan. Stages all copies before it replaces any file, so that a full disk changes nothing. Calls must
     * not overlap.
     *
     * @throws IOException if a file is missing from the store or cannot be written
     */
    public void execute(List<FileStep> steps) throws IOException {
        List<ProgramFile> filesToCopy = steps.stream()
                .filter(step -> step.action() == Action.ADD || step.action() == Action.REPLACE)
                .map(FileStep::file)
                .toList();
        Map<String, ProgramFile> newInstalledFiles = new TreeMap<>(loadInstalledFiles());
        try {
            for (ProgramFile file : filesToCopy) {
                stage(file);
            }
            recordAdoptions(steps, newInstalledFiles);
            for (FileStep step : steps) {
                commit(step, newInstalledFiles);
            }
        } finally {
            for (ProgramFile file : filesToCopy) {
                Files.deleteIfExists(stagingPath(file));
            }
            saveList(newInstalledFiles);
        }
    }

    /** Updates the list of adopted files. This comes first, so that no crash leaves such a file listed as AION's own. */
    private void recordAdoptions(List<FileStep> steps, Map<String, ProgramFile> installed) throws IOException {
        Map<String, ProgramFile> before = readList(adoptedListFile);
        Map<String, ProgramFile> adopted = new TreeMap<>(before);
        for (FileStep step : steps) {
            ProgramFile file = step.file();
            if (step.action() == Action.SAME && !file.equals(installed.get(file.path()))) {
                adopted.put(file.path(), file);
            } else if (step.action() == Action.ADD
                    || (step.action() == Action.REPLACE && !step.existingHash().equals(file.hash()))) {
                adopted.remove(file.path());
            }
        }
        if (!adopted.equals(before)) {
            adoptedListFile.write(new ProgramManifest(List.copyOf(adopted.values())).toBytes());
        }
    }

    /** Returns a hash of the installed files below the paths, or empty if there are none. */
    public Optional<String> versionOf(List<String> paths) {
        List<ProgramFile> files = paths.isEmpty()
                ? List.of()
                : loadInstalledFiles().values().stream()
                        .filter(file -> isAtOrBelow(file, paths))
                        .toList();
        return files.isEmpty() ? Optional.empty() : Optional.of(new ProgramManifest(files).id());
    }

    /**
     * Decides what to do with a file that should be installed.
     *
     * @param installed the version that this class installed last; null if there is none
     * @param currentHash see {@link #existingHash}
     */
    private static Action chooseAction(ProgramFile desired, @Nullable ProgramFile installed, String currentHash) {
        if (currentHash.isEmpty()) {
            return Action.ADD;
        }
        if (installed != null && currentHash.equals(installed.hash())) {
            return desired.equals(installed) ? Action.SAME : Action.REPLACE;
        }
        return currentHash.equals(desired.hash()) ? Action.SAME : Action.KEEP;
    }

    /**
     * Returns the hash of the existing file, or an empty string if there is none. Returns {@code "other"}, which equals
     * no hash, for a folder, a link or an unreadable file. Links are not followed, because they could point to AION's
     * secrets.
     */
    private String existingHash(ProgramFile file) throws IOException {
        Path target = folder.resolve(file.path());
        Path prefix = folder;
        for (Path name : Path.of(file.path())) {
            prefix = prefix.resolve(name);
            if (!Files.exists(prefix, LinkOption.NOFOLLOW_LINKS)) {
                return "";
            }
            if (!Files.isDirectory(prefix, LinkOption.NOFOLLOW_LINKS)) {
                break;
            }
        }
        return prefix.equals(target)
                        && Files.isRegularFile(prefix, LinkOption.NOFOLLOW_LINKS)
                        && Files.isReadable(prefix)
                ? ContentHash.of(prefix)
                : "other";
    }

    private void stage(ProgramFile file) throws IOException {
        if (!store.hasContent(file)) {
            throw new IOException("AION does not have the content of " + file.path()
                    + "; run 'aionctl apply' again to upload the file");
        }
        store.requireSpace(file.size());
        Path stagingFile = stagingPath(file);
        Files.createDirectories(Objects.requireNonNull(stagingFile.getParent()));
        Files.copy(store.contentPath(file.hash()), stagingFile, StandardCopyOption.REPLACE_EXISTING);
        Files.setPosixFilePermissions(
                stagingFile, PosixFilePermissions.fromString(file.executable() ? "rwxrwxr-x" : "rw-rw-r--"));
        AtomicFile.fsync(stagingFile);
    }

    private void commit(FileStep step, Map<String, ProgramFile> newInstalledFiles) throws IOException {
        ProgramFile file = step.file();
        Path target = folder.resolve(file.path());
        switch (step.action()) {
            case ADD, REPLACE -> {
                Files.move(stagingPath(file), target, StandardCopyOption.ATOMIC_MOVE);
                AtomicFile.fsync(target.resolveSibling("."));
                newInstalledFiles.put(file.path(), file);
            }
            case DELETE -> {
                Files.deleteIfExists(target);
                newInstalledFiles.remove(file.path());
            }
            case SAME -> newInstalledFiles.put(file.path(), file);
            case LEAVE -> newInstalledFiles.remove(file.path());
            case KEEP -> {}
        }
    }

    /**
     * Returns the temporary path. It is a hidden file, so that the built-in {@code folder} connector does not read it.
     */
    private Path stagingPath(ProgramFile file) {
        Path target = folder.resolve(file.path());
        return target.resolveSibling("." + target.getFileName() + ".part");
    }

    private synchronized void saveList(Map<String, ProgramFile> newInstalledFiles) throws IOException {
        if (!newInstalledFiles.equals(installedFiles)) {
            listFile.write(new ProgramManifest(List.copyOf(newInstalledFiles.values())).toBytes());
            installedFiles = newInstalledFiles;
        }
    }

    /** Returns the installed files, and reloads the list if another service broker has changed it. */
    private synchronized Map<String, ProgramFile> loadInstalledFiles() {
        Optional<Instant> modifiedAt = listFile.lastModified();
        if (!modifiedAt.equals(listModifiedAt)) {
            try {
                installedFiles = readList(listFile);
            } catch (IOException e) {
                installedFiles = Map.of();
                LOG.warn(
                        "{} can't be read, so AION cannot tell which files it delivered, and will not overwrite any existing file: {}",
                        listFile,
                        e.toString());
            }
            listModifiedAt = modifiedAt;
        }
        return installedFiles;
    }

    private static Map<String, ProgramFile> readList(AtomicFile list) throws IOException {
        Map<String, ProgramFile> files = new TreeMap<>();
        ProgramManifest.parse(list.read().getBytes(StandardCharsets.UTF_8))
                .files()
                .forEach(file -> files.put(file.path(), file));
        return files;
    }

    private static boolean isAtOrBelow(ProgramFile file, List<String> paths) {
        return paths.stream()
                .anyMatch(path -> file.path().equals(path) || file.path().startsWith(path + "/"));
    }
}
