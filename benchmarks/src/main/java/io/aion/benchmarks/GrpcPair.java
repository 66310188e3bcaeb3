package io.aion.benchmarks;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.aion.kanbanpb.InitializeService;
import io.aion.kanbanpb.InitializeType;
import io.aion.kanbanpb.KanbanGrpc;
import io.aion.kanbanpb.Request;
import io.aion.kanbanpb.Response;
import io.aion.kanbanpb.StatusKanban;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * A sender and a receiver that use the gRPC API of aion-core, AION's predecessor. The gateway service status-kanban
 * connects them to RabbitMQ. Like a real gRPC microservice, the receiver answers each kanban with one of its own.
 */
final class GrpcPair implements ClientPair {

    /** The gRPC port of status-kanban and all-in-one (see docs/reference/ports.md). */
    private static final int GRPC_PORT = 11_010;

    private static final int CLOSE_TIMEOUT_SECONDS = 5;

    private final String senderName;
    private final String receiverName;
    private final int maxInFlight;
    /** Each unanswered request holds one permit. */
    private final Semaphore inFlightPermits;

    private final ManagedChannel senderChannel = openChannel();
    private final ManagedChannel receiverChannel = openChannel();
    private final KanbanGrpc.KanbanStub sender = KanbanGrpc.newStub(senderChannel);
    private final KanbanGrpc.KanbanStub receiver = KanbanGrpc.newStub(receiverChannel);
    private volatile boolean closing;

    GrpcPair(String senderName, String receiverName, int maxInFlight) {
        this.senderName = senderName;
        this.receiverName = receiverName;
        this.maxInFlight = maxInFlight;
        this.inFlightPermits = new Semaphore(maxInFlight);
    }

    private static ManagedChannel openChannel() {
        return NettyChannelBuilder.forAddress("127.0.0.1", GRPC_PORT)
                .usePlaintext()
                .build();
    }

    @Override
    public String name() {
        return "AION over gRPC";
    }

    @Override
    public void receive(LongConsumer handler) {
        InitializeService init = InitializeService.newBuilder()
                .setInitType(InitializeType.START_SERVICE)
                .setMicroserviceName(receiverName)
                .setProcessNumber(1)
                .build();
        receiver.receiveKanban(init, new ErrorReportingObserver<>(status -> closing, () -> {}) {
            @Override
            public void onNext(StatusKanban kanban) {
                handler.accept(
                        (long) kanban.getMetadata().getFieldsOrThrow("tag").getNumberValue());
                receiver.sendKanban(
                        newRequest(receiverName, Struct.getDefaultInstance()),
                        new ErrorReportingObserver<Response>(status -> closing, () -> {}));
            }
        });
    }

    @Override
    public void send(long tag, int bytes) throws InterruptedException {
        // The tag identifies the message. The rest of the kanban takes about 190 bytes, and "fill" pads it to size.
        Struct metadata = Struct.newBuilder()
                .putFields("tag", Value.newBuilder().setNumberValue(tag).build())
                .putFields(
                        "fill",
                        Value.newBuilder()
                                .setStringValue("x".repeat(Math.max(0, bytes - 190)))
                                .build())
                .build();
        inFlightPermits.acquire();
        sender.sendKanban(
                newRequest(senderName, metadata),
                new ErrorReportingObserver<Response>(status -> closing, inFlightPermits::release));
    }

    private static Request newRequest(String service, Struct metadata) {
        return Request.newBuilder()
                .setMicroserviceName(service)
                .setMessage(StatusKanban.newBuilder()
                        .setConnectionKey("default")
                        .setProcessNumber(1)
                        .setPriorSuccess(true)
                        .setMetadata(metadata))
                .build();
    }

    @Override
    public void awaitConfirms() throws InterruptedException {
        // Each unanswered request holds a permit, so this waits for all responses.
        inFlightPermits.acquire(maxInFlight);
        inFlightPermits.release(maxInFlight);
    }

    @Override
    public void close() throws InterruptedException {
        awaitConfirms();
        closing = true;
        for (ManagedChannel channel : new ManagedChannel[] {receiverChannel, senderChannel}) {
            channel.shutdownNow().awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }
}
