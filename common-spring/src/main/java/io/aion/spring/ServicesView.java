package io.aion.spring;

import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read-only view of the services.yml in effect, for services that need its names and routes. The service broker
 * validates the file, and stores each accepted version as a revision in the folder {@code revisions}. This class reads
 * those revisions. It logs and ignores an invalid file.
 */
public final class ServicesView {

    /** The file name of a revision: a timestamp and the start of its hash. Names sort chronologically. */
    public static final Pattern REVISION_NAME = Pattern.compile("(\\d{8}T\\d{9}Z)-([0-9a-f]{12})\\.yml");

    /** The suffix of the file that holds this device's part of a multi-device revision. */
    public static final String OWN_PART_SUFFIX = ".part";

    /**
     * The suffix of a file that marks a revision as pending. Such a revision changes a route, and takes effect only
     * when the old route is empty.
     */
    public static final String PENDING_SUFFIX = ".waits";

    private static final Logger LOG = LoggerFactory.getLogger(ServicesView.class);
    private static final FileTime NEVER_READ = FileTime.fromMillis(0);
    /** Equals the service broker's size limit. */
    private static final long MAX_BYTES = 1024 * 1024;

    private final Path servicesFile;
    private final List<Consumer<ServicesFile>> listeners = new CopyOnWriteArrayList<>();
    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final RevisionHistory renameHistory;

    private ServicesFile pastRenames = ServicesFile.empty();
    private Path loadedPath;
    private FileTime lastModified = NEVER_READ;
    private volatile ServicesFile current = ServicesFile.empty();
    private volatile ServicesFile withRenames = ServicesFile.empty();
    private volatile String revision = "";
    private volatile boolean loaded;
    private volatile long lastCheckNanos = System.nanoTime();

    /**
     * Creates an empty view. Call {@link #reload} to load it. The view reads the revision in effect, or the given file
     * while there is no revision. Revisions exist for every source of the configuration: services.yml, project.yml or a
     * ConfigMap.
     */
    public ServicesView(Path servicesFile) {
        this.servicesFile = servicesFile;
        this.loadedPath = servicesFile;
        renameHistory = new RevisionHistory(servicesFile.resolveSibling("revisions"), Pattern.compile("renamedFrom"));
    }

    /** Returns the last valid file, or an empty file until there is one. */
    public ServicesFile current() {
        return current;
    }

    /**
     * Returns the last valid file, and reloads it first if the last check is too old, for example after this process was
     * paused. Waits only once, for 5 s, while the storage {@linkplain #isStalled is stalled}.
     */
    public ServicesFile current(Duration maxAge) {
        if (System.nanoTime() - lastCheckNanos > maxAge.toNanos()) {
            storage.run(this::reload);
        }
        return current;
    }

    /** Returns whether a reload by {@link #current(Duration)} is overdue, because the storage does not answer. */
    public boolean isStalled() {
        return storage.isStalled();
    }

    /** Returns {@link #current()} with the renames of earlier revisions and rollbacks. Never waits for the storage. */
    public ServicesFile currentWithRenames() {
        return withRenames;
    }

    /**
     * Returns the file name of the revision in {@link #current}, or an empty string until there is a valid file. While
     * there is no revision, this is the name of services.yml itself. During a reload, the name may briefly be that of
     * the previous revision.
     */
    public String revision() {
        return revision;
    }

    /** Returns whether a valid file has been read. */
    public boolean isLoaded() {
        return loaded;
    }

    /** Calls the listener with the current file now, and with each new valid file. */
    public void onChange(Consumer<ServicesFile> listener) {
        listeners.add(listener);
        listener.accept(current);
    }

    /** Reloads the file if it has changed. The check is cheap. */
    public synchronized void reload() {
        try {
            Path latestPath = pathInEffect();
            FileTime modifiedAt = Files.getLastModifiedTime(latestPath);
            if (latestPath.equals(loadedPath) && modifiedAt.equals(lastModified)) {
                return;
            }
            loadedPath = latestPath;
            load();
            lastModified = modifiedAt;
        } catch (IOException e) {
            // The file does not exist yet or is being replaced. The next call retries.
            LOG.debug("{} can't be read now: {}", loadedPath, e.toString());
        } finally {
            lastCheckNanos = System.nanoTime();
        }
    }

    /** Returns the folder of the revisions. */
    public Path revisionsFolder() {
        return servicesFile.resolveSibling("revisions");
    }

    private Path pathInEffect() {
        return RevisionHistory.nameInEffect(revisionsFolder())
                .map(name -> RevisionHistory.ownPartFile(revisionsFolder(), name))
                .orElse(servicesFile);
    }

    private void load() throws IOException {
        if (Files.size(loadedPath) > MAX_BYTES) {
            LOG.warn("{} is larger than {} bytes; the last valid version stays in effect", loadedPath, MAX_BYTES);
            return;
        }
        ParsedServices parsed = RevisionHistory.parse(
                Files.readAllBytes(loadedPath), loadedPath.getFileName().toString());
        if (parsed.file().isEmpty()) {
            LOG.warn(
                    "{} has {} errors; the last valid version stays in effect",
                    loadedPath,
                    parsed.faults().size());
            return;
        }
        renameHistory.readNew().forEach(file -> pastRenames = file.withRenamesOf(pastRenames));
        withRenames = parsed.file().get().withRenamesOf(pastRenames);
        current = parsed.file().get();
        revision = loadedPath.getFileName().toString().replace(OWN_PART_SUFFIX, "");
        loaded = true;
        listeners.forEach(listener -> listener.accept(current));
    }
}
