package io.aion.send.files;

import io.aion.kanban.KanbanId;
import io.aion.send.protocol.Frame;
import io.aion.time.TrustedTimeFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Manages the files that other devices are sending. The files are first written to a staging folder, which
 * {@link FilePlacement} chooses. AION's disk cleanup, the data-sweeper, never touches that folder. Complete files move
 * to {@code Data/<owner>/received}, where the owner is the receiving microservice instance.
 *
 * <p>A <em>transfer</em> carries the files of one kanban. The name of its folder is its {@link #transferKey}. The
 * folder contains a {@link ProgressFile}, from which an interrupted transfer resumes.
 */
public final class IncomingFileStore implements AutoCloseable {

    static final String PROGRESS_FILE = "progress";
    static final String RECEIVED_FOLDER = "received";

    private static final Logger LOG = LoggerFactory.getLogger(IncomingFileStore.class);

    /** How long a completed transfer is remembered, in case its kanban is resent after a lost connection. */
    private static final Duration COMPLETED_TTL = Duration.ofHours(1);
    /**
     * How long an incomplete transfer is kept. The sender may be offline for days, and it keeps a kanban's payloads for
     * the same period.
     */
    private static final Duration INCOMPLETE_TTL = Duration.ofDays(7);

    private final Path dataFolder;
    private final long minFreeBytes;
    /** Each disk has its own threads and each instance its own lock, so that a hung disk blocks no other. */
    private final Map<FileStore, DiskSyncer> syncers = new ConcurrentHashMap<>();

    private final Map<Path, Object> locks = new ConcurrentHashMap<>();
    private final DiskWatchdog watchdog = new DiskWatchdog();
    /** The transfers in progress, keyed by {@code owner/transferKey}. */
    private final Map<String, IncomingFiles> activeTransfers = new ConcurrentHashMap<>();

    /**
     * Creates the store.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     * @param minFreeBytes the bytes that must stay free on the disk
     */
    public IncomingFileStore(Path dataFolder, long minFreeBytes) {
        this.dataFolder = dataFolder;
        this.minFreeBytes = minFreeBytes;
    }

    /**
     * Derives the key of a transfer, which is the name of its folder. It is a hash, so that the sender cannot choose
     * the name.
     */
    public static String transferKey(String device, String queue, String kanbanId) {
        return KanbanId.derive(kanbanId, device + '\0' + queue, 0, 0);
    }

    /** Returns the watchdog that all connections share. */
    public DiskWatchdog watchdog() {
        return watchdog;
    }

    public Path instanceFolder(String owner) {
        return dataFolder.resolve(owner);
    }

    /** Returns the final location of a kanban's files. */
    public Path destination(String owner, String key) {
        return instanceFolder(owner).resolve(RECEIVED_FOLDER).resolve(key);
    }

    /**
     * Starts or resumes receiving a kanban's files. Takes over from an earlier connection with the same transfer.
     *
     * @param owner the receiving instance
     * @throws IOException with a message for the user, if the files cannot be accepted now
     */
    public IncomingFiles begin(String owner, String key, Frame.Offer offer) throws IOException {
        return begin(owner, key, offer.fingerprint(), offer.totalBytes(), offer.isPipelined());
    }

    /** Starts receiving files of unknown size. The caller passes the size of each file to {@link #reserve}. */
    IncomingFiles begin(String owner, String key) throws IOException {
        // There is no fingerprint or size, and the transfer starts from the beginning.
        return begin(owner, key, 0, 0, true);
    }

    /**
     * Registers a transfer if the disk has space for it.
     *
     * @param fingerprint a hash of the files' names, sizes and timestamps
     * @param fromStart whether the sender starts with the first chunk regardless of earlier progress
     */
    private IncomingFiles begin(String owner, String key, long fingerprint, long bytes, boolean fromStart)
            throws IOException {
        synchronized (lockOf(instanceFolder(owner))) {
            IncomingFiles previous = activeTransfers.remove(owner + "/" + key);
            if (previous != null) {
                previous.close();
            }
            IncomingFiles incoming = new IncomingFiles(
                    instanceFolder(owner), key, fingerprint, bytes, fromStart, this::syncerOf, minFreeBytes);
            // Register first, so that a concurrent transfer to another instance sees this reservation.
            activeTransfers.put(owner + "/" + key, incoming);
            try {
                long remainingBytes = incoming.remainingBytes();
                incoming.disk().requireSpace(remainingBytes, reservedBytes(incoming.disk()) - remainingBytes);
            } catch (IOException e) {
                release(incoming);
                throw e;
            }
            return incoming;
        }
    }

    private Object lockOf(Path instanceFolder) {
        return locks.computeIfAbsent(instanceFolder, _ -> new Object());
    }

    private DiskSyncer syncerOf(FileStore disk) {
        return syncers.computeIfAbsent(disk, _ -> new DiskSyncer());
    }

    /**
     * Reserves space for more bytes.
     *
     * @throws IOException if the disk has too little space
     */
    void reserve(IncomingFiles incoming, long bytes) throws IOException {
        synchronized (lockOf(incoming.instanceFolder())) {
            incoming.disk().requireSpace(bytes, reservedBytes(incoming.disk()));
            incoming.addAnnouncedBytes(bytes);
        }
    }

    private long reservedBytes(ReceivingDisk disk) {
        return activeTransfers.values().stream()
                .filter(other -> other.disk().equals(disk))
                .mapToLong(IncomingFiles::remainingBytes)
                .sum();
    }

    /** Releases a completed or interrupted transfer, and keeps its files. */
    public void release(IncomingFiles incoming) {
        // Close first, so that a new attempt either finds this one and waits for it, or starts after its last write.
        try {
            incoming.close();
        } catch (IOException e) {
            LOG.debug("closing a transfer: {}", e.toString());
        }
        // Unlike remove, removeIf never drops a transfer that has just taken this one's key.
        activeTransfers.values().removeIf(incoming::equals);
    }

    /** Releases a transfer and deletes its staged files, unless another connection has taken it over. */
    public void discard(IncomingFiles incoming) throws IOException {
        synchronized (lockOf(incoming.instanceFolder())) {
            if (activeTransfers.values().removeIf(incoming::equals)) {
                incoming.discard();
            }
        }
    }

    /** Forgets that a kanban's files have arrived, so that they are accepted again. */
    public void forget(String owner, String key) throws IOException {
        for (Path staging : FilePlacement.stagingFolders(instanceFolder(owner))) {
            deleteUnlessActive(instanceFolder(owner), staging.resolve(key));
        }
    }

    /**
     * Deletes the staging folders of old transfers.
     *
     * @param now the current wall-clock time
     */
    public void deleteExpired(Instant now) {
        try (DirectoryStream<Path> owners = Files.newDirectoryStream(dataFolder)) {
            for (Path instanceFolder : owners) {
                for (Path staging : FilePlacement.stagingFolders(instanceFolder)) {
                    if (Files.isDirectory(staging)) {
                        deleteExpired(instanceFolder, staging, now);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            // No files have been received yet.
        } catch (IOException e) {
            LOG.warn("could not delete the files of interrupted transfers: {}", e.toString());
        }
    }

    private void deleteExpired(Path instanceFolder, Path staging, Instant now) throws IOException {
        List<Path> transfers = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(staging, Files::isDirectory)) {
            entries.forEach(transfers::add);
        }
        List<Path> expired = filterExpired(transfers, now);
        // The wall clock may have jumped ahead, so check again with the trusted time, which ignores such jumps. The
        // trusted time is read only if a transfer seems to have expired.
        if (!expired.isEmpty()) {
            for (Path transfer : filterExpired(expired, TrustedTimeFiles.trustedTime(dataFolder, staging, now))) {
                deleteUnlessActive(instanceFolder, transfer);
            }
        }
    }

    private static List<Path> filterExpired(List<Path> transfers, Instant now) throws IOException {
        List<Path> expired = new ArrayList<>();
        for (Path transfer : transfers) {
            Path progress = transfer.resolve(PROGRESS_FILE);
            Path timestampSource = Files.exists(progress) ? progress : transfer;
            Duration age =
                    Duration.between(Files.getLastModifiedTime(timestampSource).toInstant(), now);
            if (age.compareTo(ProgressFile.recordsCompletion(progress) ? COMPLETED_TTL : INCOMPLETE_TTL) > 0) {
                expired.add(transfer);
            }
        }
        return expired;
    }

    private void deleteUnlessActive(Path instanceFolder, Path transfer) throws IOException {
        synchronized (lockOf(instanceFolder)) {
            if (!activeTransfers.containsKey(instanceFolder.getFileName() + "/" + transfer.getFileName())) {
                FileSystemUtils.deleteRecursively(transfer);
            }
        }
    }

    @Override
    public void close() {
        activeTransfers.values().forEach(this::release);
        syncers.values().forEach(DiskSyncer::close);
    }
}
