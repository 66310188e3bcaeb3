package io.aion.broker.api.original;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aion.fleet.master.OriginalWorkers;
import io.aion.services.ServicesFile;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gRPC stream {@code JoinMasterAion} of one worker device that runs aion-core, the original AION. When the stream
 * ends, the worker exits and forgets its configuration.
 */
final class JoinCall implements StreamObserver<ByteString>, OriginalWorkers.Connection {

    private final OriginalWorkers workers;
    private final ServerCallStreamObserver<ByteString> responses;
    private boolean joined;
    private ByteString lastSentMessage = ByteString.EMPTY;
    private boolean ended;

    JoinCall(OriginalWorkers workers, ServerCallStreamObserver<ByteString> responses) {
        this.workers = workers;
        this.responses = responses;
        // With a cancel handler set, gRPC does not throw when sending to a disconnected worker.
        responses.setOnCancelHandler(() -> workers.leave(this));
    }

    @Override
    public void onNext(ByteString message) {
        Map<String, Object> nodeMeta;
        try {
            nodeMeta = OriginalMessages.NODE_META.parse(message);
        } catch (InvalidProtocolBufferException e) {
            leaveAndEnd("could not parse the worker's message as NodeMeta: " + e.getMessage());
            return;
        }
        if (!joined) {
            joined = true;
            workers.join(
                    (String) nodeMeta.getOrDefault("name", ""), (String) nodeMeta.getOrDefault("address", ""), this);
        }
        Map<String, Boolean> runningByService = new TreeMap<>();
        ((Map<?, ?>) nodeMeta.getOrDefault("started", Map.of()))
                .forEach((name, running) -> runningByService.put((String) name, (Boolean) running));
        workers.recordStarted(this, runningByService);
    }

    @Override
    public void onError(Throwable error) {
        workers.leave(this);
    }

    @Override
    public void onCompleted() {
        leaveAndEnd("the worker has ended the call");
    }

    private void leaveAndEnd(String reason) {
        workers.leave(this);
        end(reason);
    }

    /**
     * Sends the worker's configuration, but only if it has changed: the worker restarts all its microservices on every
     * message.
     */
    @Override
    public synchronized void send(ServicesFile part) {
        ByteString message =
                OriginalMessages.APPLY.serialize(Map.of("setting", OriginalSetting.fromServicesFile(part)));
        if (!ended && !message.equals(lastSentMessage)) {
            lastSentMessage = message;
            responses.onNext(message);
        }
    }

    @Override
    public synchronized void end(String reason) {
        if (!ended) {
            ended = true;
            responses.onError(Status.ABORTED.withDescription(reason).asException());
        }
    }
}
