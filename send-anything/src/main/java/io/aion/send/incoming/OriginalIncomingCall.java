package io.aion.send.incoming;

import com.google.protobuf.Message;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.kanbanpb.devices.Chunk;
import io.aion.kanbanpb.devices.DirInfo;
import io.aion.kanbanpb.devices.FileInfo;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.SendKanban;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.kanbanpb.devices.UploadStatusCode;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.send.files.OriginalFileReceiver;
import io.aion.send.incoming.QueuePublisher.Outcome;
import io.aion.send.plan.IncomingRoute;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.MessagePropertiesCodec;
import io.aion.send.protocol.ProtocolViolationException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one gRPC call in which a device with aion-core, the original AION, sends a kanban (message) and its files.
 * The kanban arrives first, then the files, then {@code EOS} (end of stream). The kanban is then published to RabbitMQ,
 * and the outcome is the call's response.
 *
 * <p>That protocol has no kanban IDs, so a kanban that is resent after a lost response counts as a new one.
 */
final class OriginalIncomingCall implements StreamObserver<SendContext> {

    private static final Logger LOG = LoggerFactory.getLogger(OriginalIncomingCall.class);
    /**
     * After a refusal, the remaining messages are discarded and the response is held back, because the sender reads it
     * only at the end of its stream. Once this many bytes have been discarded, the response is sent anyway.
     */
    private static final long MAX_DISCARDED_BYTES = 64L << 20;

    private final ReceiverContext context;
    private final String remoteHost;
    private final ServerCallStreamObserver<UploadStatus> responseObserver;
    private final Runnable onEnd;
    private final String kanbanId;
    private final AtomicBoolean hasResponded = new AtomicBoolean();

    /** Null until the kanban, which is the first message, has arrived. */
    private @Nullable CallState state;
    /** Whether the last message has arrived. */
    private volatile boolean isStreamComplete;

    /** The reason why the kanban is refused; empty if it is not. */
    private volatile String refusalReason = "";

    private long discardedBytes;

    /**
     * The state that the first message establishes.
     *
     * @param localDeviceName the name of this device, to which the kanban is addressed
     * @param transfer the progress that users see
     */
    private record CallState(
            String localDeviceName,
            SendKanban message,
            Kanban kanban,
            OriginalFileReceiver files,
            OriginalIncomingTransfer transfer) {}

    /**
     * Creates the handler for a new call.
     *
     * @param remoteHost the sending host
     * @param onEnd runs when the call ends, with or without a response
     */
    OriginalIncomingCall(
            ReceiverContext context,
            String remoteHost,
            ServerCallStreamObserver<UploadStatus> responseObserver,
            Runnable onEnd) {
        this.context = context;
        this.remoteHost = remoteHost;
        this.responseObserver = responseObserver;
        this.onEnd = onEnd;
        kanbanId = KanbanId.newFlowId(context.clock());
    }

    @Override
    public void onNext(SendContext message) {
        if (isStreamComplete) {
            return;
        }
        if (!refusalReason.isEmpty()) {
            discardedBytes += message.getSerializedSize();
            if (discardedBytes > MAX_DISCARDED_BYTES) {
                respond(UploadStatusCode.Failed, refusalReason);
            }
            return;
        }
        try {
            dispatch(message);
            if (state != null && !isStreamComplete) {
                state.transfer().recordBytes(message.getSerializedSize(), state.files());
            }
        } catch (IOException | BadKanban e) {
            refuse(IncomingTransfers.describe(e));
        }
    }

    private void end() {
        if (state != null) {
            state.transfer().end();
        }
        onEnd.run();
    }

    private void dispatch(SendContext message) throws IOException {
        switch (message.getCode()) {
            case SendingKanban -> begin(unpack(message, SendKanban.class));
            case SendingFile_Info -> fileReceiver().begin(unpack(message, FileInfo.class));
            case SendingFile_CONT -> fileReceiver().append(unpack(message, Chunk.class));
            case SendingFile_EOF -> fileReceiver().end(unpack(message, FileInfo.class));
            case SendingFile_FAILED ->
                throw new ProtocolViolationException("the sending device has aborted the transfer of a file");
            case SendingDirInfo -> fileReceiver().begin(unpack(message, DirInfo.class));
            case EndOfSendingDir -> fileReceiver().endFolder();
            case EOS -> finish();
            case EndOfSendingFile, SendingStatus -> LOG.trace("nothing to do for {}", message.getCode());
            case UNRECOGNIZED ->
                throw new ProtocolViolationException("a message has the unknown code " + message.getCodeValue());
        }
    }

    private static <T extends Message> T unpack(SendContext message, Class<T> type) throws IOException {
        return message.getContext().unpack(type);
    }

    private OriginalFileReceiver fileReceiver() throws ProtocolViolationException {
        return requireState().files();
    }

    private CallState requireState() throws ProtocolViolationException {
        if (state == null) {
            throw new ProtocolViolationException("received files without a kanban");
        }
        return state;
    }

    private void begin(SendKanban message) throws IOException {
        if (state != null) {
            throw new ProtocolViolationException("received a second kanban; each kanban needs its own call");
        }
        if (message.getNextService().isEmpty()) {
            throw new ProtocolViolationException("the kanban does not specify a next microservice");
        }
        LocalDevice local = context.localDevice()
                .get()
                .orElseThrow(
                        () -> new ProtocolViolationException("the receiving device has no valid services.yml yet"));
        Kanban kanban = KanbanCodec.fromProto(message.getAfterKanban());
        String owner = switch (IncomingRoute.of(local.servicesFile(), local.name(), targetAddress(message, kanban))) {
            case IncomingRoute.Refused refused -> throw new ProtocolViolationException(refused.reason());
            case IncomingRoute.Direct direct -> direct.folderName();
            case IncomingRoute.AsOutput asOutput -> asOutput.folderName();
        };
        state = new CallState(
                local.name(),
                message,
                kanban,
                new OriginalFileReceiver(context.fileStore(), owner, kanbanId),
                OriginalIncomingTransfer.of(context, local, remoteHost, kanbanId, message));
    }

    private static IncomingRoute.Address targetAddress(SendKanban message, Kanban kanban) {
        return new IncomingRoute.Address(
                // False means that the target is named explicitly, instead of being chosen by the connection key.
                message.getNextService(), message.getNextNumber(), false, kanban.routingConnectionKey());
    }

    private void finish() throws IOException {
        CallState call = requireState();
        isStreamComplete = true;
        call.files().finish(failure -> {
            try {
                if (failure != null) {
                    throw failure;
                }
                call.files().close();
                publish(call);
            } catch (IOException | BadKanban e) {
                refuse(IncomingTransfers.describe(e));
                respond(UploadStatusCode.Failed, refusalReason);
            }
        });
    }

    /**
     * Wraps the kanban in a frame of AION's own protocol, and publishes it like any other. The frame needs no sequence
     * number. The kanban's paths are already local, so the frame does not ask for them to be rewritten. aion-core sends
     * no queue name, so {@code SERVICE.NUMBER} of the target is used instead.
     */
    private void publish(CallState call) throws ProtocolViolationException {
        Kanban kanban = call.kanban();
        if (!kanban.dataPath().isEmpty() || !kanban.fileList().isEmpty()) {
            kanban = kanban.withFiles(
                    call.files().targetPath().toString(), call.files().fileList());
        }
        Trail trail = Trail.first(kanbanId, "", 0, Micros.now(context.clock()));
        SendKanban message = call.message();
        Frame.KanbanMessage frame = new Frame.KanbanMessage(
                0,
                message.getNextService() + "." + message.getNextNumber(),
                message.getNextService(),
                message.getNextNumber(),
                false,
                kanban.routingConnectionKey(),
                MessagePropertiesCodec.pack(TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE)),
                KanbanCodec.toJson(kanban, KanbanLimits.GRPC),
                false,
                "");
        context.publishers()
                .enqueueOriginal(remoteHost, call.localDeviceName(), frame, outcome -> onOutcome(call, outcome));
    }

    private void onOutcome(CallState call, Outcome outcome) {
        switch (outcome) {
            case Outcome.Confirmed _ -> {
                context.onConfirmed().run();
                respond(UploadStatusCode.OK, "");
            }
            case Outcome.Refused(String reason) -> {
                // RabbitMQ's thread reports the outcome, and must not wait for the disk.
                Thread.ofVirtual().name("discard").start(() -> discard(call.files()));
                respond(UploadStatusCode.Failed, reason);
            }
            // Keep the files, because the kanban may have reached its queue.
            case Outcome.Unknown() ->
                respond(
                        UploadStatusCode.Failed,
                        "RabbitMQ on the receiving device has not confirmed the kanban; send it again");
        }
    }

    /** Records the refusal and deletes the received files. It does not send the response. */
    private void refuse(String reason) {
        refusalReason = reason;
        KanbanLogLine.withIds(LOG.atWarn(), kanbanId, kanbanId)
                .log("refused a kanban from {}, which runs the original AION: {}", remoteHost, reason);
        if (state != null) {
            discard(state.files());
        }
    }

    private static void discard(OriginalFileReceiver files) {
        try {
            files.close();
            files.discard();
        } catch (IOException e) {
            LOG.warn("could not delete the files of a refused kanban: {}", e.toString());
        }
    }

    /** Sends the response at most once, because a call can end in several ways concurrently. */
    private void respond(UploadStatusCode code, String message) {
        if (hasResponded.compareAndSet(false, true)) {
            end();
            try {
                responseObserver.onNext(UploadStatus.newBuilder()
                        .setStatusCode(code)
                        .setMessage(message)
                        .build());
                responseObserver.onCompleted();
            } catch (IllegalStateException | StatusRuntimeException e) {
                LOG.debug("{} is gone: {}", remoteHost, e.toString());
            }
        }
    }

    @Override
    public void onCompleted() {
        if (refusalReason.isEmpty() && !isStreamComplete) {
            refuse("the stream ended before its last message");
        }
        if (!refusalReason.isEmpty()) {
            respond(UploadStatusCode.Failed, refusalReason);
        }
    }

    /** Handles a lost sender. A kanban that arrived completely is still delivered. */
    @Override
    public void onError(Throwable cause) {
        if (!isStreamComplete && refusalReason.isEmpty()) {
            refuse("the connection was interrupted");
        }
        if (!isStreamComplete && hasResponded.compareAndSet(false, true)) {
            end();
        }
    }
}
