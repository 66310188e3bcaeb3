package io.aion.broker.api.original;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Simulates the original AION's aionctl and workers, following its {@code internal/services/client.go} and
 * {@code cmd/service-broker/main.go}. It accesses fields by number, so it shares no schema with the server.
 */
public final class OriginalClient implements AutoCloseable {

    private final ManagedChannel channel;

    public OriginalClient(int port) {
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
                .build();
    }

    /** Builds a message from pairs of a field number and a String, an Integer or a message. */
    static ByteString message(Object... pairs) {
        UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
        for (int i = 0; i < pairs.length; i += 2) {
            Field.Builder field = switch (pairs[i + 1]) {
                case Integer number -> Field.newBuilder().addVarint(number);
                case ByteString bytes -> Field.newBuilder().addLengthDelimited(bytes);
                default -> Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(pairs[i + 1].toString()));
            };
            fields.mergeField((Integer) pairs[i], field.build());
        }
        return fields.build().toByteString();
    }

    /** Builds a map entry. */
    static ByteString entry(String key, Object value) {
        return message(1, key, 2, value);
    }

    static Field field(ByteString message, int number) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(number);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a required string or message field. */
    static ByteString bytes(ByteString message, int number) {
        return field(message, number).getLengthDelimitedList().getFirst();
    }

    static Map<String, ByteString> map(ByteString message, int number) {
        Map<String, ByteString> entries = new TreeMap<>();
        field(message, number)
                .getLengthDelimitedList()
                .forEach(entry -> entries.put(bytes(entry, 1).toStringUtf8(), bytes(entry, 2)));
        return entries;
    }

    ByteString call(String name, ByteString request) {
        return ClientCalls.blockingUnaryCall(
                channel,
                method(MethodType.UNARY, "projectpb.Project/" + name),
                CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES),
                request);
    }

    /** Returns the response's code (1: OK, 2: Failed) and its message. */
    String answer(String name, ByteString setting) {
        ByteString response = call(name, setting);
        List<Long> code = field(response, 2).getVarintList();
        return code.getFirst() + " " + bytes(response, 1).toStringUtf8();
    }

    public Map<String, String> status() {
        Map<String, String> status = new TreeMap<>();
        map(call("Status", ByteString.EMPTY), 2).forEach((node, json) -> status.put(node, json.toStringUtf8()));
        return status;
    }

    /** Joins as a worker: sends its name and address, and keeps the call open. */
    Joined join(String name, String address) {
        Joined worker = new Joined();
        worker.reports = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(
                        method(MethodType.BIDI_STREAMING, "clusterpb.Cluster/JoinMasterAion"), CallOptions.DEFAULT),
                worker);
        worker.reports.onNext(message(1, name, 2, address));
        return worker;
    }

    /** A worker's open call. */
    static final class Joined implements StreamObserver<ByteString> {
        private final BlockingQueue<ByteString> received = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @SuppressWarnings("NullAway.Init") // by join
        StreamObserver<ByteString> reports;

        /** Returns the next AionSetting. The real worker crashes on an Apply without one. */
        ByteString next() throws InterruptedException {
            ByteString apply = received.poll(1, TimeUnit.MINUTES);
            if (apply == null) {
                throw new AssertionError("no Apply came; the call: " + end);
            }
            return bytes(apply, 1);
        }

        String whyEnded() throws Exception {
            return String.valueOf(end.get(1, TimeUnit.MINUTES).getDescription());
        }

        @Override
        public void onNext(ByteString apply) {
            received.add(apply);
        }

        @Override
        public void onError(Throwable error) {
            end.complete(Status.fromThrowable(error));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }

    private static MethodDescriptor<ByteString, ByteString> method(MethodType type, String name) {
        MethodDescriptor.Marshaller<ByteString> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(ByteString message) {
                return message.newInput();
            }

            @Override
            public ByteString parse(InputStream message) {
                try {
                    return ByteString.readFrom(message);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setType(type)
                .setFullMethodName(name)
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
