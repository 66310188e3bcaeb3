package io.aion.system;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.aion.kanbanpb.InitializeService;
import io.aion.kanbanpb.InitializeType;
import io.aion.kanbanpb.KanbanGrpc;
import io.aion.kanbanpb.Request;
import io.aion.kanbanpb.StatusKanban;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.nio.channels.ClosedChannelException;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Acts as one instance of a gRPC microservice of the original AION. It retries a failed call until it succeeds, reopens
 * a closed stream, and sends one kanban for each that it receives. It reconnects by itself, without being told that
 * status-kanban is back.
 */
final class GrpcCaller implements AutoCloseable {

    /** The timeout that the original's clients use. */
    private static final long CALL_SECONDS = 1;

    private static final int END_SECONDS = 5;

    private final String service;
    private final int number;
    private final ManagedChannel channel;
    private volatile boolean closing;

    GrpcCaller(int port, String service, int number) {
        this.service = service;
        this.number = number;
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /** Retries until the kanban is confirmed. Returns false if this caller was closed first. */
    boolean send(long n) {
        Request request = Request.newBuilder()
                .setMicroserviceName(service)
                .setMessage(StatusKanban.newBuilder()
                        .setProcessNumber(number)
                        .setMetadata(Struct.newBuilder()
                                .putFields(
                                        "n",
                                        Value.newBuilder().setNumberValue(n).build())))
                .build();
        while (!closing) {
            try {
                // Wait for the connection until the deadline, to avoid a busy retry loop.
                KanbanGrpc.newBlockingStub(channel)
                        .withWaitForReady()
                        .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                        .sendKanban(request);
                return true;
            } catch (StatusRuntimeException e) {
                throwUnlessTransient(e);
            }
        }
        return false;
    }

    /** Sends numbered kanban one at a time until this caller is closed. A delay does not cause a burst afterwards. */
    void sendSteadily(int perSecond, long first, LongConsumer confirmed) {
        long gap = TimeUnit.SECONDS.toNanos(1) / perSecond;
        long due = System.nanoTime();
        for (long n = first; send(n); n++) {
            confirmed.accept(n);
            due = Math.max(due + gap, System.nanoTime() - gap);
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
        }
    }

    /** Receives kanban until this caller is closed. Also handles the kanban that are left in a stream when it ends. */
    void receive(LongConsumer handler) {
        InitializeService who = InitializeService.newBuilder()
                .setInitType(InitializeType.START_SERVICE)
                .setMicroserviceName(service)
                .setProcessNumber(number)
                .build();
        while (!closing) {
            try {
                Iterator<StatusKanban> stream =
                        KanbanGrpc.newBlockingStub(channel).withWaitForReady().receiveKanban(who);
                while (stream.hasNext()) {
                    long n = (long)
                            stream.next().getMetadata().getFieldsOrThrow("n").getNumberValue();
                    handler.accept(n);
                    send(n);
                }
            } catch (StatusRuntimeException e) {
                throwUnlessTransient(e);
            }
        }
    }

    /** Ignores transient errors. Any other error fails the test. */
    private void throwUnlessTransient(StatusRuntimeException e) {
        // grpc-java reports UNKNOWN instead of UNAVAILABLE if it is writing when the server dies.
        if (e.getCause() instanceof ClosedChannelException) {
            return;
        }
        switch (e.getStatus().getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> {}
            default -> throw e;
        }
    }

    @Override
    public void close() {
        closing = true;
        channel.shutdownNow();
        try {
            channel.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
