package io.aion.send.outgoing;

import io.aion.cache.CacheException;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.receiving.Delivery;
import io.aion.send.files.ChunkPacker;
import io.aion.send.files.OutgoingFiles;
import io.aion.send.files.UnsendableException;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.Frame;
import io.aion.send.transfer.Transfer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the files of one kanban (message) to another device, with retries. Each attempt offers the files, learns which
 * chunks are missing, sends those, and waits for the answer. The first attempt of a small transfer is pipelined
 * instead: it sends all chunks right after the offer, and handles the answer asynchronously.
 *
 * @param filesStored completes with the instance that owns the files on the other device, or an empty string if
 *     there are no files
 */
record OutgoingTransfer(
        OutgoingTransfers transfers,
        Peer.DeviceQueue queue,
        Delivery delivery,
        Transfer progress,
        CompletableFuture<String> filesStored) {

    /**
     * Retries until the files are stored or the transfer fails permanently. After a pipelined attempt, it returns
     * without waiting for the answer.
     *
     * @param isFirstAttempt false if the other device may already have some of the chunks
     */
    void run(boolean isFirstAttempt) {
        Backoff backoff = transfers.newBackoff();
        boolean isPipelined = isFirstAttempt;
        try {
            while (!filesStored.isDone()) {
                String retryReason;
                try (OutgoingFiles files =
                        OutgoingFiles.list(transfers.fileSources().dataFolder(), delivery.kanban(), delivery.trail())) {
                    if (files.isEmpty()) {
                        filesStored.complete("");
                        break;
                    }
                    if (transfers.kanbanConnection().version() < Frame.FILES_SINCE_VERSION) {
                        throw new UnsendableException(
                                "the device's AION version cannot receive files; update it, then send the kanban again with"
                                        + " aionctl dead resend");
                    }
                    progress.setSize(files.fileCount(), files.totalBytes());
                    isPipelined &= files.totalBytes() <= FileConnections.MAX_SMALL_TRANSFER_BYTES;
                    FileConnection.Upload upload = send(files, isPipelined);
                    if (isPipelined) {
                        upload.result.whenComplete(this::onAnswer);
                        return;
                    }
                    retryReason = processAnswer(upload.result.get());
                } catch (FileConnection.ConnectionEndedException e) {
                    transfers.kanbanConnection().socket().close();
                    throw e;
                } catch (IOException | CacheException e) {
                    retryReason = e.getMessage() == null ? e.toString() : e.getMessage();
                }
                isPipelined = false;
                if (!filesStored.isDone()) {
                    awaitRetry(backoff, retryReason);
                }
            }
            transfers.clearWait(queue);
        } catch (ExecutionException e) {
            fail(e.getCause() == null ? e : e.getCause());
        } catch (UnsendableException | IOException | RuntimeException e) {
            fail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            filesStored.completeExceptionally(e);
        }
    }

    private void fail(Throwable reason) {
        transfers.clearWait(queue);
        filesStored.completeExceptionally(reason);
    }

    private void awaitRetry(Backoff backoff, String reason)
            throws IOException, UnsendableException, InterruptedException {
        if (!progress.cancelReason().isEmpty()) {
            throw new UnsendableException(progress.cancelReason());
        }
        progress.setWaitReason(reason);
        transfers.reportWait(queue, delivery, reason);
        progress.awaitRetry(backoff.next());
        if (transfers.isClosed()) {
            throw new IOException("the connection has ended");
        }
    }

    /** Handles the answer to a pipelined attempt. A retry runs in parallel with the following transfers. */
    private void onAnswer(@Nullable Frame answer, @Nullable Throwable failure) {
        if (answer == null) {
            filesStored.completeExceptionally(failure == null ? new IOException("no answer") : failure);
            return;
        }
        try {
            if (!processAnswer(answer).isEmpty()) {
                Thread.ofVirtual().name("retry-files").start(() -> run(false));
            }
        } catch (UnsendableException e) {
            filesStored.completeExceptionally(e);
        }
    }

    /** Processes an answer. Returns the reason to retry, or an empty string if the files are stored. */
    private String processAnswer(Frame answer) throws UnsendableException {
        return switch (answer) {
            case Frame.Stored stored -> {
                filesStored.complete(stored.owner());
                yield "";
            }
            case Frame.Refused refused -> throw new UnsendableException(refused.reason());
            case Frame.RetryLater retryLater -> retryLater.reason();
            default -> throw new IllegalStateException("unexpected response to a file transfer: " + answer);
        };
    }

    /**
     * Offers the files and sends the missing chunks. Sends no chunks if the receiver answers the offer with a final
     * result.
     */
    private FileConnection.Upload send(OutgoingFiles files, boolean isPipelined)
            throws IOException, UnsendableException, InterruptedException, ExecutionException {
        FileConnection connection = transfers.connections().forSize(files.totalBytes());
        FileConnection.Upload upload = connection.begin();
        progress.startAttempt(reason -> connection.cancel(upload, reason));
        connection.send(new Frame.Offer(
                upload.transferId,
                queue.queue(),
                OutgoingTransfers.routingService(queue, delivery.trail()),
                OutgoingTransfers.routingInstanceNumber(queue, delivery.trail()),
                // Whether the receiver derives the target from the connection key.
                queue.service().isEmpty(),
                delivery.kanban().routingConnectionKey(),
                delivery.trail().id(),
                files.fingerprint(),
                files.totalBytes(),
                isPipelined,
                delivery.trail().flow(),
                files.fileCount()));
        long firstChunk = 0;
        if (!isPipelined) {
            Object answer = CompletableFuture.anyOf(upload.firstMissingChunk, upload.result)
                    .get();
            if (!(answer instanceof Long chunkNumber)) {
                return upload;
            }
            firstChunk = chunkNumber;
            transfers.reportResume(delivery.trail().id(), firstChunk);
        }
        progress.setWaitReason("");
        ChunkFrame chunk = transfers.acquireChunk();
        try (ChunkPacker packer = new ChunkPacker(files, transfers.payloadsFor(queue))) {
            // If the transfer was cancelled between attempts, it is withdrawn only now, after the offer. The offer
            // tells the peer which files to delete.
            if (!progress.cancelReason().isEmpty()) {
                throw new UnsendableException(progress.cancelReason());
            }
            if (!packer.skipTo(firstChunk, chunk)) {
                throw new UnsendableException("the receiving device reports more chunks than the files have");
            }
            sendChunks(connection, upload, packer, chunk);
            return upload;
        } catch (FileConnection.ConnectionEndedException e) {
            throw e;
        } catch (UnsendableException | CacheException | IOException e) {
            connection.withdraw(upload, String.valueOf(e.getMessage()));
            throw e;
        } finally {
            transfers.releaseChunk(chunk);
        }
    }

    /** Sends the remaining chunks, followed by the end marker. Stops early if the transfer has a result already. */
    private void sendChunks(
            FileConnection connection, FileConnection.Upload upload, ChunkPacker packer, ChunkFrame chunk)
            throws IOException, UnsendableException {
        progress.setTransferredBytes(packer.byteCount());
        while (!upload.result.isDone()) {
            if (!packer.pack(chunk)) {
                connection.send(new Frame.Sent(upload.transferId, packer.chunkCount()));
                return;
            }
            chunk.seal(upload.transferId, packer.chunkCount() - 1);
            connection.send(chunk);
            progress.setTransferredBytes(packer.byteCount());
        }
    }
}
