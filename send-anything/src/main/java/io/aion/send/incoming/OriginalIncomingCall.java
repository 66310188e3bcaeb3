package io.aion.send.incoming;

import com.google.protobuf.Message;
import io.aion.kanban.InvalidKanbanException;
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
import io.aion.send.protocol.MessageProperties;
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
    private static final long MAX_SKIPPED_BYTES = 64L << 20;

    private final ReceiverContext context;
    private final String remote;
    private final ServerCallStreamObserver<UploadStatus> response;
    private final Runnable onEnd;
    private final String id;
    private final AtomicBoolean answered = new AtomicBoolean();

    private @Nullable CallState state;
    /** Whether the last message has arrived. */
    private volatile boolean complete;

    /** The reason why the kanban is refused; empty if it is not. */
    private volatile String refusal = "";
    private long skippedBytes;

    /**
     * The state that the first message establishes.
     *
     * @param device the name of this device, to which the kanban is addressed
     * @param transfer the progress that users see
     */
    private record CallState(
            String device,
            SendKanban message,
            Kanban kanban,
            OriginalFileReceiver files,
            OriginalIncomingTransfer transfer) {}

    /**
     * Creates the handler for a new call.
     *
     * @param remote the sending host
     * @param onEnd runs when the call ends, with or without a response
     */
    OriginalIncomingCall(
            ReceiverContext context, String remote, ServerCallStreamObserver<UploadStatus> response, Runnable onEnd) {
        this.context = context;
        this.remote = remote;
        this.response = response;
        this.onEnd = onEnd;
        id = KanbanId.newFlowId(context.clock());
    }

    @Override
    public void onNext(SendContext message) {
        if (complete) {
            return;
        }
        if (!refusal.isEmpty()) {
            skippedBytes += message.getSerializedSize();
            if (skippedBytes > MAX_SKIPPED_BYTES) {
                respond(UploadStatusCode.Failed, refusal);
            }
            return;
        }
        try {
            dispatch(message);
            if (state != null && !complete) {
                state.transfer().recordBytes(message.getSerializedSize(), state.files());
            }
        } catch (IOException | InvalidKanbanException e) {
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
            case SendingFile_Info -> files().begin(unpack(message, FileInfo.class));
            case SendingFile_CONT -> files().append(unpack(message, Chunk.class));
            case SendingFile_EOF -> files().end(unpack(message, FileInfo.class));
            case SendingFile_FAILED ->
                throw new ProtocolViolationException("the sending device has given up a file of it");
            case SendingDirInfo -> files().begin(unpack(message, DirInfo.class));
            case EndOfSendingDir -> files().endFolder();
            case EOS -> finish();
            case EndOfSendingFile, SendingStatus -> LOG.trace("nothing to do for {}", message.getCode());
            case UNRECOGNIZED ->
                throw new ProtocolViolationException("a message has the unknown code " + message.getCodeValue());
        }
    }

    private static <T extends Message> T unpack(SendContext message, Class<T> type) throws IOException {
        return message.getContext().unpack(type);
    }

    private OriginalFileReceiver files() throws ProtocolViolationException {
        return state().files();
    }

    private CallState state() throws ProtocolViolationException {
        if (state == null) {
            throw new ProtocolViolationException("files came without a kanban");
        }
        return state;
    }

    private void begin(SendKanban message) throws IOException {
        if (state != null) {
            throw new ProtocolViolationException("a second kanban came; each has a call of its own");
        }
        if (message.getNextService().isEmpty()) {
            throw new ProtocolViolationException("the kanban names no next microservice");
        }
        LocalDevice local = context.local()
                .get()
                .orElseThrow(() -> new ProtocolViolationException("there is no valid services.yml yet"));
        Kanban kanban = KanbanCodec.fromProto(message.getAfterKanban());
        String owner = switch (IncomingRoute.of(local.file(), local.name(), address(message, kanban))) {
            case IncomingRoute.Refused refused -> throw new ProtocolViolationException(refused.reason());
            case IncomingRoute.Direct direct -> direct.owner();
            case IncomingRoute.Finished finished -> finished.owner();
        };
        state = new CallState(
                local.name(),
                message,
                kanban,
                new OriginalFileReceiver(context.fileStore(), owner, id),
                OriginalIncomingTransfer.of(context, local, remote, id, message));
    }

    private static IncomingRoute.Address address(SendKanban message, Kanban kanban) {
        return new IncomingRoute.Address(
                // False means that the target is named explicitly, instead of being chosen by the connection key.
                message.getNextService(), message.getNextNumber(), false, kanban.routingConnectionKey());
    }

    private void finish() throws IOException {
        CallState call = state();
        complete = true;
        call.files().finish(failure -> {
            try {
                if (failure != null) {
                    throw failure;
                }
                call.files().close();
                publish(call);
            } catch (IOException | InvalidKanbanException e) {
                refuse(IncomingTransfers.describe(e));
                respond(UploadStatusCode.Failed, refusal);
            }
        });
    }

    /**
     * Publishes the kanban like any other, by wrapping it in a frame of AION's own protocol. The frame needs no
     * sequence number, and no paths in it must be rewritten, because they are already local. {@code SERVICE.NUMBER}
     * stands in for the sender's queue name.
     */
    private void publish(CallState call) throws ProtocolViolationException {
        Kanban kanban = call.kanban();
        if (!kanban.dataPath().isEmpty() || !kanban.fileList().isEmpty()) {
            kanban = kanban.withFiles(
                    call.files().targetPath().toString(), call.files().fileList());
        }
        Trail trail = Trail.first(id, "", 0, Micros.now(context.clock()));
        SendKanban message = call.message();
        Frame.KanbanMessage frame = new Frame.KanbanMessage(
                0,
                message.getNextService() + "." + message.getNextNumber(),
                message.getNextService(),
                message.getNextNumber(),
                false,
                kanban.routingConnectionKey(),
                MessageProperties.pack(TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE)),
                KanbanCodec.toJson(kanban, KanbanLimits.GRPC),
                false,
                "");
        context.publishers().enqueueOriginal(remote, call.device(), frame, outcome -> onOutcome(call, outcome));
    }

    private void onOutcome(CallState call, Outcome outcome) {
        switch (outcome) {
            case Outcome.Taken _ -> {
                context.taken().run();
                respond(UploadStatusCode.OK, "");
            }
            case Outcome.Refused(String reason) -> {
                // RabbitMQ's thread reports the outcome, and must not wait for the disk.
                Thread.ofVirtual().name("discard").start(() -> discard(call.files()));
                respond(UploadStatusCode.Failed, reason);
            }
            // Keep the files, because the kanban may have reached its queue.
            case Outcome.Unknown() ->
                respond(UploadStatusCode.Failed, "RabbitMQ there has not confirmed it; send it again");
        }
    }

    /** Records the refusal and deletes the received files. It does not send the response. */
    private void refuse(String reason) {
        refusal = reason;
        KanbanLogLine.withIds(LOG.atWarn(), id, id)
                .log("a kanban of {}, a device with the original AION, is refused: {}", remote, reason);
        if (state != null) {
            discard(state.files());
        }
    }

    private static void discard(OriginalFileReceiver files) {
        try {
            files.close();
            files.discard();
        } catch (IOException e) {
            LOG.warn("files of a kanban that is refused can't be deleted: {}", e.toString());
        }
    }

    /** Sends the response at most once, because a call can end in several ways concurrently. */
    private void respond(UploadStatusCode code, String message) {
        if (answered.compareAndSet(false, true)) {
            end();
            try {
                response.onNext(UploadStatus.newBuilder()
                        .setStatusCode(code)
                        .setMessage(message)
                        .build());
                response.onCompleted();
            } catch (IllegalStateException | StatusRuntimeException e) {
                LOG.debug("{} is gone: {}", remote, e.toString());
            }
        }
    }

    @Override
    public void onCompleted() {
        if (refusal.isEmpty() && !complete) {
            refuse("the stream ended before its last message");
        }
        if (!refusal.isEmpty()) {
            respond(UploadStatusCode.Failed, refusal);
        }
    }

    /** Handles a lost sender. A kanban that arrived completely is still delivered. */
    @Override
    public void onError(Throwable cause) {
        if (!complete && refusal.isEmpty()) {
            refuse("the connection broke off");
        }
        if (!complete && answered.compareAndSet(false, true)) {
            end();
        }
    }
}
