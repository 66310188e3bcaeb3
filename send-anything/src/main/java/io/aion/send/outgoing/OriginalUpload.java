package io.aion.send.outgoing;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.aion.kanbanpb.devices.Chunk;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.SendKanban;
import io.aion.kanbanpb.devices.UploadRequestCode;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.kanbanpb.devices.UploadStatusCode;
import io.aion.send.files.OriginalFileSender;
import io.aion.send.files.UnsendableException;
import io.aion.send.protocol.OriginalProtocol;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.send.transfer.Transfer;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends one kanban with its files to a device that runs aion-core (the original AION), at most once. The upload is a
 * gRPC stream with the kanban as its first message, followed by the files. After that first message, aion-core delivers
 * the kanban even if the upload fails, so every retry would create a duplicate.
 */
final class OriginalUpload {

    /**
     * The assumed speed of a slow disk. It extends the timeout, because the device may reread all files before it
     * responds.
     */
    private static final long DISK_BYTES_PER_SECOND = 10_000_000;

    private static final String DUPLICATE_WARNING =
            ". The original AION delivers a kanban even if its transfer fails, so the receiving microservice may"
                    + " already have this kanban, perhaps without its files; check that before you run 'aionctl dead resend'";

    private final OriginalChannel channel;
    private final Duration idleTimeout;
    private final DeviceTraffic traffic;
    private final Transfer transfer;
    private long sentBytes;
    private boolean isStarted;
    private volatile boolean isLastMessageSent;

    /**
     * Creates an upload.
     *
     * @param idleTimeout idle time after which the connection counts as lost
     */
    OriginalUpload(OriginalChannel channel, Duration idleTimeout, DeviceTraffic traffic, Transfer transfer) {
        this.channel = channel;
        this.idleTimeout = idleTimeout;
        this.traffic = traffic;
        this.transfer = transfer;
    }

    /** Returns whether the first message has been sent. */
    boolean isStarted() {
        return isStarted;
    }

    /**
     * Sends the kanban, and waits until the device has accepted it.
     *
     * @param messages one message for each target microservice
     * @throws IOException if the connection ended before anything was sent, so that the kanban can be retried
     * @throws UnsendableException if the kanban must move to the dead-letter queue
     */
    void send(List<SendKanban> messages, OriginalFileSender files)
            throws IOException, UnsendableException, InterruptedException {
        for (SendKanban message : messages) {
            if (pack(UploadRequestCode.SendingKanban, message).getSerializedSize()
                    > OriginalProtocol.MAX_MESSAGE_BYTES) {
                throw new UnsendableException(
                        "the device runs the original AION, which accepts at most 4 MiB per kanban; put the data in a file and list it in fileList");
            }
        }
        try {
            for (SendKanban message : messages) {
                upload(channel.startCall(), message, files);
            }
        } catch (IOException | UnsendableException | IllegalStateException e) {
            // gRPC throws IllegalStateException for a write to a cancelled call.
            String cancelReason = transfer.cancelReason();
            if (isStarted) {
                throw new UnsendableException(
                        (cancelReason.isEmpty() ? e.getMessage() : cancelReason) + DUPLICATE_WARNING);
            }
            if (!cancelReason.isEmpty()) {
                throw new UnsendableException(cancelReason);
            }
            throw e;
        }
    }

    private void upload(
            BlockingClientCall<SendContext, UploadStatus> call, SendKanban message, OriginalFileSender files)
            throws IOException, UnsendableException, InterruptedException {
        isLastMessageSent = false;
        sentBytes = 0;
        transfer.startAttempt(reason -> cancel(call, reason));
        try {
            if (!transfer.cancelReason().isEmpty()) {
                throw new UnsendableException(transfer.cancelReason());
            }
            write(call, UploadRequestCode.SendingKanban, message);
            isStarted = true;
            files.send((code, content) -> write(call, code, content));
            isLastMessageSent = true;
            call.halfClose();
            checkAnswer(call, idleTimeout.plusSeconds(files.totalBytes() / DISK_BYTES_PER_SECOND));
        } finally {
            // Does nothing to a call that has ended.
            call.cancel("given up", null);
        }
    }

    /** Cancels the call and returns true, unless its last message has been sent already. */
    private boolean cancel(BlockingClientCall<?, ?> call, String reason) {
        if (isLastMessageSent) {
            return false;
        }
        call.cancel(reason, null);
        return true;
    }

    private static SendContext pack(UploadRequestCode code, Message content) {
        return SendContext.newBuilder()
                .setCode(code)
                .setContext(Any.pack(content))
                .build();
    }

    private void write(BlockingClientCall<SendContext, UploadStatus> call, UploadRequestCode code, Message content)
            throws IOException, InterruptedException {
        SendContext message = pack(code, content);
        if (content instanceof Chunk chunk) {
            // Wait until the rate limit has allowed the whole message, one slice at a time.
            for (int remaining = message.getSerializedSize(); remaining > 0; ) {
                remaining -= traffic.acquireSlice(remaining);
            }
            sentBytes += chunk.getContext().size();
            transfer.setTransferredBytes(sentBytes);
        } else {
            traffic.acquireKanban(message.getSerializedSize());
        }
        try {
            // A write returns false if the device has already ended the call. Its answer may say why.
            if (!call.write(message, idleTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                checkAnswer(call, idleTimeout);
                throw new IOException("the device replied before it had received all files");
            }
        } catch (StatusException e) {
            throw toIoException(e);
        } catch (TimeoutException e) {
            throw new IOException("the device has accepted no data for " + idleTimeout.toSeconds() + " s", e);
        }
    }

    private static void checkAnswer(BlockingClientCall<SendContext, UploadStatus> call, Duration timeout)
            throws IOException, InterruptedException {
        try {
            UploadStatus answer = call.read(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (answer == null || answer.getStatusCode() != UploadStatusCode.OK) {
                throw new IOException("it reports a failure: "
                        + (answer == null || answer.getMessage().isEmpty() ? "no reason" : answer.getMessage()));
            }
        } catch (StatusException e) {
            throw toIoException(e);
        } catch (TimeoutException e) {
            throw new IOException("the device did not respond within " + timeout.toSeconds() + " s", e);
        }
    }

    private static IOException toIoException(StatusException e) {
        return new IOException("the upload was interrupted (" + e.getMessage() + ")", e);
    }
}
