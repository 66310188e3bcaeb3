package io.aion.send.files;

import io.aion.kanban.KanbanId;
import io.aion.send.protocol.Frame;
import io.aion.time.DateFile;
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
 * The files that other devices are sending. They are written into a staging folder, which no rule of the data-sweeper
 * reaches, and end in {@code Data/<owner>/received}. {@link FilePlacement} chooses the staging folder.
 */
public final class IncomingFileStore implements AutoCloseable {

    static final String PROGRESS = "progress";
    static final String RECEIVED = "received";

    private static final Logger LOG = LoggerFactory.getLogger(IncomingFileStore.class);

    /** What has ended well is remembered for so long, should its kanban come again after a break. */
    private static final Duration REMEMBERED = Duration.ofHours(1);
    /** A device may be away for days in the middle of a transfer; payloads are kept as long. */
    private static final Duration KEPT = Duration.ofDays(7);

    private final Path data;
    private final long keepFree;
    private final DiskSyncer syncer = new DiskSyncer();
    private final Map<String, IncomingFiles> active = new HashMap<>();

    /**
     * Of this device.
     *
     * @param data folder {@code AION_HOME/Data}
     * @param keepFree bytes of its disk that stay free
     */
    public IncomingFileStore(Path data, long keepFree) {
        this.data = data;
        this.keepFree = keepFree;
    }

    /** What the files of a kanban are called here; no name that another device has chosen. */
    public static String key(String device, String queue, String kanban) {
        return KanbanId.derived(kanban, device + '\0' + queue, 0, 0);
    }

    /** Folder of an instance. */
    public Path folder(String owner) {
        return data.resolve(owner);
    }

    /** Where the files of a kanban are when all have arrived. */
    public Path place(String owner, String key) {
        return folder(owner).resolve(RECEIVED).resolve(key);
    }

    /**
     * Makes ready for the files of a kanban. Whoever had begun with the same ones before gets nothing more of them.
     *
     * @param owner the instance whose files they will be
     * @throws IOException if that is not possible now, for a person
     */
    public IncomingFiles begin(String owner, String key, Frame.Offer offer) throws IOException {
        return begin(owner, key, offer.fingerprint(), offer.bytes(), offer.fresh());
    }

    /** The same for files whose sizes are not known yet: {@link #expect} is told each. */
    IncomingFiles begin(String owner, String key) throws IOException {
        return begin(owner, key, 0, 0, true);
    }

    private synchronized IncomingFiles begin(String owner, String key, long fingerprint, long bytes, boolean fresh)
            throws IOException {
        IncomingFiles before = active.remove(owner + "/" + key);
        if (before != null) {
            before.close();
        }
        IncomingFiles incoming = new IncomingFiles(folder(owner), key, fingerprint, bytes, fresh, syncer, keepFree);
        try {
            checkFreeSpace(incoming.disk(), incoming.left());
        } catch (IOException e) {
            incoming.close();
            throw e;
        }
        active.put(owner + "/" + key, incoming);
        return incoming;
    }

    /**
     * So many bytes more are to come.
     *
     * @throws IOException if there is no room for them
     */
    synchronized void expect(IncomingFiles incoming, long bytes) throws IOException {
        checkFreeSpace(incoming.disk(), bytes);
        incoming.announce(bytes);
    }

    private void checkFreeSpace(ReceivingDisk disk, long bytes) throws IOException {
        long promised = active.values().stream()
                .filter(other -> other.disk().equals(disk))
                .mapToLong(IncomingFiles::left)
                .sum();
        disk.require(bytes, promised);
    }

    /** Nobody sends it any more, or it is complete. */
    public void end(IncomingFiles incoming) {
        synchronized (this) {
            active.values().remove(incoming);
        }
        try {
            incoming.close();
        } catch (IOException e) {
            LOG.debug("closing a transfer: {}", e.toString());
        }
    }

    /** The same, and nothing of it stays; unless another connection goes on with it, whose files these are then. */
    public synchronized void discard(IncomingFiles incoming) throws IOException {
        if (active.values().remove(incoming)) {
            incoming.discard();
        }
    }

    /** Forgets that the files of a kanban have arrived: they are taken once more. */
    public void forget(String owner, String key) throws IOException {
        for (Path staging : FilePlacement.stagingFolders(folder(owner))) {
            deleteIdle(folder(owner), staging.resolve(key));
        }
    }

    /** Deletes what is left of transfers that nobody goes on with. @param clock what the wall clock says */
    public void clean(Instant clock) {
        try (DirectoryStream<Path> owners = Files.newDirectoryStream(data)) {
            for (Path owner : owners) {
                for (Path staging : FilePlacement.stagingFolders(owner)) {
                    if (Files.isDirectory(staging)) {
                        clean(owner, staging, clock);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            // Nothing has come yet.
        } catch (IOException e) {
            LOG.warn("files of broken transfers can't be cleared away: {}", e.toString());
        }
    }

    private void clean(Path owner, Path staging, Instant clock) throws IOException {
        List<Path> transfers = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(staging, Files::isDirectory)) {
            all.forEach(transfers::add);
        }
        List<Path> old = old(transfers, clock);
        // Mostly there is none by any clock.
        if (!old.isEmpty()) {
            for (Path transfer : old(old, DateFile.believed(data, staging, clock))) {
                deleteIdle(owner, transfer);
            }
        }
    }

    private static List<Path> old(List<Path> transfers, Instant now) throws IOException {
        List<Path> old = new ArrayList<>();
        for (Path transfer : transfers) {
            Path progress = transfer.resolve(PROGRESS);
            Path dated = Files.exists(progress) ? progress : transfer;
            Duration age = Duration.between(Files.getLastModifiedTime(dated).toInstant(), now);
            if (age.compareTo(ProgressFile.isStored(progress) ? REMEMBERED : KEPT) > 0) {
                old.add(transfer);
            }
        }
        return old;
    }

    private synchronized void deleteIdle(Path owner, Path transfer) throws IOException {
        if (!active.containsKey(owner.getFileName() + "/" + transfer.getFileName())) {
            FileSystemUtils.deleteRecursively(transfer);
        }
    }

    @Override
    public synchronized void close() {
        active.values().forEach(incoming -> {
            try {
                incoming.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        active.clear();
        syncer.close();
    }
}
