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
 * Installs files from the program store in {@code AION_SERVICES_DIR}, and keeps a list of the installed files there.
 * Replaces or deletes a file only if this class installed it and nobody has modified it. Any other file belongs to the
 * user.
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
        KEEP
    }

    /**
     * A planned action.
     *
     * @param before the hash of the existing file; empty if there is none
     */
    public record FileStep(Action action, ProgramFile file, String before) {}

    private static final Logger LOG = LoggerFactory.getLogger(DeliveredFiles.class);

    private final Path folder;
    private final ProgramStore store;
    private final AtomicFile listFile;
    private Map<String, ProgramFile> delivered = Map.of();
    private Optional<Instant> readAt = Optional.empty();

    /**
     * Creates an installer.
     *
     * @param folder {@code AION_SERVICES_DIR}
     */
    public DeliveredFiles(Path home, Path folder) {
        this.folder = folder;
        store = new ProgramStore(home);
        listFile = new AtomicFile(folder.resolve(".delivered"));
    }

    /**
     * Plans the installation without changing anything.
     *
     * @param referenced the paths that services.yml refers to. A path for which no file is offered stays unchanged
     */
    public List<FileStep> plan(Collection<ProgramFile> offered, List<String> referenced) throws IOException {
        Map<String, ProgramFile> wanted = new TreeMap<>();
        offered.stream().filter(file -> isBelow(file, referenced)).forEach(file -> wanted.put(file.path(), file));
        List<String> offeredPaths = referenced.stream()
                .filter(path -> offered.stream().anyMatch(file -> isBelow(file, List.of(path))))
                .toList();
        Map<String, ProgramFile> installed = delivered();
        List<FileStep> steps = new ArrayList<>();
        for (ProgramFile file : installed.values()) {
            if (isBelow(file, offeredPaths)
                    && !wanted.containsKey(file.path())
                    && existingHash(file).equals(file.hash())) {
                steps.add(new FileStep(Action.DELETE, file, file.hash()));
            }
        }
        for (ProgramFile file : wanted.values()) {
            String currentHash = existingHash(file);
            steps.add(new FileStep(action(file, installed.get(file.path()), currentHash), file, currentHash));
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
        List<ProgramFile> copies = steps.stream()
                .filter(step -> step.action() == Action.ADD || step.action() == Action.REPLACE)
                .map(FileStep::file)
                .toList();
        Map<String, ProgramFile> next = new TreeMap<>(delivered());
        try {
            for (ProgramFile file : copies) {
                stage(file);
            }
            for (FileStep step : steps) {
                commit(step, next);
            }
        } finally {
            for (ProgramFile file : copies) {
                Files.deleteIfExists(staged(file));
            }
            saveList(next);
        }
    }

    /** Returns a hash of the installed files below the paths, or empty if there are none. */
    public Optional<String> version(List<String> paths) {
        List<ProgramFile> files = paths.isEmpty()
                ? List.of()
                : delivered().values().stream()
                        .filter(file -> isBelow(file, paths))
                        .toList();
        return files.isEmpty() ? Optional.empty() : Optional.of(new ProgramManifest(files).id());
    }

    /**
     * Decides what to do with a file that should be installed.
     *
     * @param installed the version that this class installed last; null if there is none
     * @param currentHash see {@link #existingHash}
     */
    private static Action action(ProgramFile wanted, @Nullable ProgramFile installed, String currentHash) {
        if (currentHash.isEmpty()) {
            return Action.ADD;
        }
        if (installed != null && currentHash.equals(installed.hash())) {
            return wanted.equals(installed) ? Action.SAME : Action.REPLACE;
        }
        return currentHash.equals(wanted.hash()) ? Action.SAME : Action.KEEP;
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
            throw new IOException("AION does not have the content of " + file.path() + "; apply its folder again");
        }
        store.requireSpace(file.size());
        Path staged = staged(file);
        Files.createDirectories(Objects.requireNonNull(staged.getParent()));
        Files.copy(store.contentPath(file.hash()), staged, StandardCopyOption.REPLACE_EXISTING);
        Files.setPosixFilePermissions(
                staged, PosixFilePermissions.fromString(file.executable() ? "rwxrwxr-x" : "rw-rw-r--"));
        AtomicFile.fsync(staged);
    }

    private void commit(FileStep step, Map<String, ProgramFile> next) throws IOException {
        ProgramFile file = step.file();
        Path target = folder.resolve(file.path());
        switch (step.action()) {
            case ADD, REPLACE -> {
                Files.move(staged(file), target, StandardCopyOption.ATOMIC_MOVE);
                AtomicFile.fsync(target.resolveSibling("."));
                next.put(file.path(), file);
            }
            case DELETE -> {
                Files.deleteIfExists(target);
                next.remove(file.path());
            }
            case SAME -> next.put(file.path(), file);
            case KEEP -> {}
        }
    }

    /**
     * Returns the temporary path. It is a hidden file, so that the built-in {@code folder} connector does not read it.
     */
    private Path staged(ProgramFile file) {
        Path target = folder.resolve(file.path());
        return target.resolveSibling("." + target.getFileName() + ".part");
    }

    private synchronized void saveList(Map<String, ProgramFile> next) throws IOException {
        if (!next.equals(delivered)) {
            listFile.write(new ProgramManifest(List.copyOf(next.values())).toBytes());
            delivered = next;
        }
    }

    /** Returns the installed files, and reloads the list if another service broker has changed it. */
    private synchronized Map<String, ProgramFile> delivered() {
        Optional<Instant> date = listFile.lastModified();
        if (!date.equals(readAt)) {
            Map<String, ProgramFile> files = new TreeMap<>();
            try {
                ProgramManifest.parse(listFile.read().getBytes(StandardCharsets.UTF_8))
                        .files()
                        .forEach(file -> files.put(file.path(), file));
            } catch (IOException e) {
                LOG.warn(
                        "{} can't be read, so AION replaces none of the files that are there: {}",
                        listFile,
                        e.toString());
            }
            delivered = files;
            readAt = date;
        }
        return delivered;
    }

    private static boolean isBelow(ProgramFile file, List<String> paths) {
        return paths.stream()
                .anyMatch(path -> file.path().equals(path) || file.path().startsWith(path + "/"));
    }
}
