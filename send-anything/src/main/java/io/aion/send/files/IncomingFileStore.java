package io.aion.send.files;

import io.aion.kanban.KanbanId;
import io.aion.send.protocol.Frame;
import io.aion.time.TrustedTimeFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final DiskSyncer syncer = new DiskSyncer();
    /** The transfers in progress, keyed by {@code owner/transferKey}. */
    private final Map<String, IncomingFiles> activeTransfers = new HashMap<>();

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
    private synchronized IncomingFiles begin(String owner, String key, long fingerprint, long bytes, boolean fromStart)
            throws IOException {
        IncomingFiles previous = activeTransfers.remove(owner + "/" + key);
        if (previous != null) {
            previous.close();
        }
        IncomingFiles incoming =
                new IncomingFiles(instanceFolder(owner), key, fingerprint, bytes, fromStart, syncer, minFreeBytes);
        try {
            checkFreeSpace(incoming.disk(), incoming.remainingBytes());
        } catch (IOException e) {
            incoming.close();
            throw e;
        }
        activeTransfers.put(owner + "/" + key, incoming);
        return incoming;
    }

    /**
     * Reserves space for more bytes.
     *
     * @throws IOException if the disk has too little space
     */
    synchronized void reserve(IncomingFiles incoming, long bytes) throws IOException {
        checkFreeSpace(incoming.disk(), bytes);
        incoming.addAnnouncedBytes(bytes);
    }

    private void checkFreeSpace(ReceivingDisk disk, long requiredBytes) throws IOException {
        long reservedBytes = activeTransfers.values().stream()
                .filter(other -> other.disk().equals(disk))
                .mapToLong(IncomingFiles::remainingBytes)
                .sum();
        disk.requireSpace(requiredBytes, reservedBytes);
    }

    /** Releases a completed or interrupted transfer, and keeps its files. */
    public void release(IncomingFiles incoming) {
        synchronized (this) {
            activeTransfers.values().remove(incoming);
        }
        try {
            incoming.close();
        } catch (IOException e) {
            LOG.debug("closing a transfer: {}", e.toString());
        }
    }

    /** Releases a transfer and deletes its staged files, unless another connection has taken it over. */
    public synchronized void discard(IncomingFiles incoming) throws IOException {
        if (activeTransfers.values().remove(incoming)) {
            incoming.discard();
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
            LOG.warn("files of broken transfers can't be cleared away: {}", e.toString());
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

    private synchronized void deleteUnlessActive(Path instanceFolder, Path transfer) throws IOException {
        if (!activeTransfers.containsKey(instanceFolder.getFileName() + "/" + transfer.getFileName())) {
            FileSystemUtils.deleteRecursively(transfer);
        }
    }

    @Override
    public synchronized void close() {
        activeTransfers.values().forEach(incoming -> {
            try {
                incoming.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        activeTransfers.clear();
        syncer.close();
    }
}
