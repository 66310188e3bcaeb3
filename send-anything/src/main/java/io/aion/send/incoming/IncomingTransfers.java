package io.aion.send.incoming;

import io.aion.messaging.message.KanbanLogLine;
import io.aion.send.files.DiskWatchdog;
import io.aion.send.files.IncomingFileStore;
import io.aion.send.files.IncomingFiles;
import io.aion.send.plan.IncomingRoute;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolationException;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.send.transfer.Transfer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the file transfers of one incoming connection. The sender offers the files of a kanban (message), sends them
 * in chunks, and signals the end. The answer is {@code Stored}, {@code RetryLater} or {@code Refused}. An error in one
 * transfer ends only that transfer.
 */
final class IncomingTransfers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingTransfers.class);
    /** The number of checksum errors after which a transfer is refused. So many errors suggest faulty hardware. */
    private static final int MAX_CHECKSUM_ERRORS = 3;

    /**
     * A transfer in progress.
     *
     * @param owner the microservice instance whose folder receives the files
     * @param key identifies the transfer across connections
     * @param progress the progress that users see
     */
    private record ActiveTransfer(
            Frame.Offer offer, String owner, String key, IncomingFiles files, Transfer progress) {}

    private final String senderName;
    private final ReceiverContext context;
    private final IncomingFileStore fileStore;
    private final DiskWatchdog disks;
    private final DeviceTraffic traffic;
    private final Consumer<Frame> answerSink;
    private final Map<Long, ActiveTransfer> activeTransfers = new ConcurrentHashMap<>();
    private final Map<String, Integer> checksumErrors = new HashMap<>();
    /** The chunk buffer. It is allocated on demand, because most connections carry no files. */
    private @Nullable ChunkFrame chunk;
    /**
     * Identifies the last logged failure by its kanban and exception type, so that retries do not repeat the warning.
     */
    private volatile String lastLogKey = "";

    IncomingTransfers(String senderName, ReceiverContext context, Consumer<Frame> answerSink) {
        this.senderName = senderName;
        this.context = context;
        fileStore = context.fileStore();
        disks = fileStore.watchdog();
        traffic = context.transfers().traffic(senderName);
        this.answerSink = answerSink;
    }

    /** Starts the offered transfer, or answers that it is refused or must be retried later. */
    void begin(Frame.Offer offer) throws ProtocolViolationException {
        if (activeTransfers.size() >= Frame.Offer.MAX_CONCURRENT) {
            throw new ProtocolViolationException(
                    "more than " + Frame.Offer.MAX_CONCURRENT + " transfers were started at once");
        }
        IncomingRoute.Address address = new IncomingRoute.Address(
                offer.service(), offer.instanceNumber(), offer.routedByKey(), offer.connectionKey());
        Optional<LocalDevice> localDevice = context.localDevice().get();
        if (localDevice.isEmpty()) {
            answerSink.accept(
                    new Frame.RetryLater(offer.transferId(), "the receiving device has no valid services.yml"));
            return;
        }
        // A refusal may be postponed, because a services.yml that adds the target may be about to arrive.
        switch (localDevice.get().route(senderName, address)) {
            case IncomingRoute.Refused(String reason)
            when localDevice.get().refusalDelay().shouldWait(senderName, offer.service()) ->
                answerSink.accept(new Frame.RetryLater(offer.transferId(), reason));
            case IncomingRoute.Refused refused ->
                answerSink.accept(new Frame.Refused(offer.transferId(), refused.reason()));
            case IncomingRoute.Direct direct -> acceptOffer(offer, direct.folderName());
            case IncomingRoute.AsOutput asOutput -> acceptOffer(offer, asOutput.folderName());
        }
    }

    private void acceptOffer(Frame.Offer offer, String owner) {
        // The files of a duplicate must not replace those that were delivered with the original.
        if (context.publishers().isDuplicate(senderName, offer.queue(), offer.kanbanId())) {
            answerSink.accept(new Frame.Stored(offer.transferId(), owner));
            return;
        }
        String key = IncomingFileStore.transferKey(senderName, offer.queue(), offer.kanbanId());
        try {
            IncomingFiles files = disks.call(owner, () -> fileStore.begin(owner, key, offer), fileStore::release);
            if (files.isComplete()) {
                disks.run(owner, () -> fileStore.release(files));
                answerSink.accept(new Frame.Stored(offer.transferId(), owner));
                return;
            }
            ActiveTransfer transfer = new ActiveTransfer(offer, owner, key, files, newProgress(offer));
            traffic.add(transfer.progress());
            activeTransfers.put(offer.transferId(), transfer);
            // After a pipelined offer, the sender starts at chunk 0 at once. Otherwise it waits to hear where to
            // resume.
            if (!offer.isPipelined()) {
                answerSink.accept(new Frame.Resume(offer.transferId(), files.nextChunk()));
            }
        } catch (IOException e) {
            retryLater(offer, e);
        }
    }

    private Transfer newProgress(Frame.Offer offer) {
        var progress = new Transfer(new Transfer.Identity(
                offer.kanbanId(),
                offer.flowId(),
                offer.service(),
                offer.instanceNumber(),
                // False marks the transfer as incoming.
                false,
                context.clock().instant()));
        progress.setSize(offer.fileCount(), offer.totalBytes());
        return progress;
    }

    /** Reads a chunk and writes it to its files. */
    void receiveChunk(FrameSocket socket, int length) throws IOException {
        ChunkFrame buffer = chunk == null ? new ChunkFrame() : chunk;
        chunk = buffer;
        socket.receive(buffer, length);
        traffic.addReceivedBytes(length);
        ActiveTransfer transfer = activeTransfers.get(buffer.transferId());
        if (transfer == null) {
            // The chunk was already in flight when its transfer was refused.
            return;
        }
        if (!buffer.isIntact()) {
            onChecksumError(transfer, buffer.chunkNumber());
            return;
        }
        try {
            long remainingBytes =
                    disks.call(transfer.owner(), () -> transfer.files().write(buffer), _ -> {});
            transfer.progress().setTransferredBytes(transfer.offer().totalBytes() - remainingBytes);
        } catch (IOException e) {
            // An overdue write still reads the buffer.
            chunk = null;
            fail(transfer, e);
        }
    }

    private void onChecksumError(ActiveTransfer transfer, long chunkNumber) {
        String reason = "chunk " + chunkNumber + " of the kanban's files was corrupted in transit";
        if (checksumErrors.merge(transfer.key(), 1, Integer::sum) < MAX_CHECKSUM_ERRORS) {
            fail(transfer, new IOException(reason));
        } else {
            fail(
                    transfer,
                    new ProtocolViolationException(
                            reason + " " + MAX_CHECKSUM_ERRORS + " times; check the memory of both devices"));
        }
    }

    /** Completes a transfer after its last chunk, and answers once the files are stored. */
    void finish(Frame.Sent sent) {
        ActiveTransfer transfer = activeTransfers.get(sent.transferId());
        if (transfer == null) {
            return;
        }
        CompletableFuture<Optional<IOException>> result = new CompletableFuture<>();
        result.thenAccept(failure -> onFinished(transfer, failure));
        // An overdue sync continues, so that the sender's next attempt finds the files complete.
        disks.watch(transfer.owner(), result).whenComplete((_, failure) -> {
            if (failure != null
                    && failure.getCause() instanceof IOException timeout
                    && activeTransfers.remove(sent.transferId()) != null) {
                traffic.remove(transfer.progress());
                retryLater(transfer.offer(), timeout);
            }
        });
        disks.run(transfer.owner(), () -> {
            try {
                transfer.files().finish(sent.chunkCount(), failure -> result.complete(Optional.ofNullable(failure)));
            } catch (IOException e) {
                result.complete(Optional.of(e));
            } catch (RuntimeException e) {
                result.complete(Optional.of(new IOException(e)));
            }
        });
    }

    /** Answers the sender, unless the transfer was overdue or its connection has ended. */
    private void onFinished(ActiveTransfer transfer, Optional<IOException> failure) {
        failure.ifPresent(cause -> fail(transfer, cause));
        boolean isUnanswered = activeTransfers.remove(transfer.offer().transferId()) != null;
        traffic.remove(transfer.progress());
        fileStore.release(transfer.files());
        if (isUnanswered) {
            answerSink.accept(new Frame.Stored(transfer.offer().transferId(), transfer.owner()));
        }
    }

    /** Discards a transfer that the sender has cancelled. */
    void onWithdrawn(Frame.Withdrawn withdrawn) {
        ActiveTransfer transfer = activeTransfers.remove(withdrawn.transferId());
        if (transfer != null) {
            newWarning(transfer.offer())
                    .log("device {} has cancelled the file transfer of a kanban: {}", senderName, withdrawn.reason());
            discard(transfer);
        }
    }

    private void fail(ActiveTransfer transfer, IOException failure) {
        if (activeTransfers.remove(transfer.offer().transferId()) == null) {
            return;
        }
        if (isPermanent(failure)) {
            String reason = describe(failure);
            newWarning(transfer.offer()).log("refused the files of a kanban from device {}: {}", senderName, reason);
            discard(transfer);
            answerSink.accept(new Frame.Refused(transfer.offer().transferId(), reason));
        } else {
            release(transfer);
            retryLater(transfer.offer(), failure);
        }
    }

    private void release(ActiveTransfer transfer) {
        traffic.remove(transfer.progress());
        disks.run(transfer.owner(), () -> fileStore.release(transfer.files()));
    }

    private void discard(ActiveTransfer transfer) {
        traffic.remove(transfer.progress());
        disks.run(transfer.owner(), () -> {
            try {
                fileStore.discard(transfer.files());
            } catch (IOException e) {
                LOG.debug("could not delete the files of an incomplete transfer: {}", e.toString());
            }
        });
    }

    private void retryLater(Frame.Offer offer, IOException failure) {
        String reason = describe(failure);
        String logKey = offer.queue() + offer.kanbanId() + failure.getClass();
        if (!logKey.equals(lastLogKey)) {
            lastLogKey = logKey;
            newWarning(offer).log("cannot receive the files of a kanban from device {} yet: {}", senderName, reason);
        }
        answerSink.accept(new Frame.RetryLater(offer.transferId(), reason));
    }

    private static org.slf4j.spi.LoggingEventBuilder newWarning(Frame.Offer offer) {
        return KanbanLogLine.withIds(LOG.atWarn(), offer.kanbanId(), null);
    }

    /**
     * Returns whether a retry cannot help: after a protocol violation, or if a name or file is too big for this file
     * system.
     */
    private static boolean isPermanent(IOException failure) {
        return failure instanceof ProtocolViolationException
                || (failure instanceof FileSystemException fileError
                        && String.valueOf(fileError.getReason()).contains("too long"))
                || "File too large".equals(failure.getMessage());
    }

    /** Describes a failure for the operator of the sending device. */
    static String describe(Exception failure) {
        return switch (failure) {
            case AccessDeniedException denied ->
                "AION's user may not write to " + denied.getFile() + " on the receiving device";
            case FileAlreadyExistsException fileError ->
                fileError.getFile()
                        + " on the receiving device is not a folder, or is a broken symbolic link. If it links to an unmounted disk, mount that disk. Otherwise remove the file or link";
            case FileSystemException fileError
            when fileError.getReason() != null -> fileError.getReason() + ": " + fileError.getFile();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** Ends all transfers, and keeps their partial files for the next connection. */
    @Override
    public void close() {
        activeTransfers.values().forEach(this::release);
        activeTransfers.clear();
    }
}
