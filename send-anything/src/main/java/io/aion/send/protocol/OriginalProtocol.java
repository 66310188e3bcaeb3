package io.aion.send.protocol;

import com.google.protobuf.Empty;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;

/** Constants of the gRPC protocol of aion-core, the original AION. */
public final class OriginalProtocol {

    /**
     * The ports on which aion-core receives kanban. The first is the port of the process. The others are Kubernetes
     * node ports: for the namespace {@code default}, for the namespace {@code prj}, and for a master device.
     */
    public static final List<Integer> PORTS = List.of(11_011, 30_100, 31_100, 32_100);

    /** The largest message that aion-core accepts, which is gRPC's default. */
    public static final int MAX_MESSAGE_BYTES = 4 << 20;

    /**
     * A gRPC method that this AION implements and aion-core does not. If a peer on aion-core's port answers the call
     * without an error, the peer also supports this AION's own protocol.
     */
    public static final MethodDescriptor<Empty, Empty> NATIVE_PROTOCOL_PROBE =
            MethodDescriptor.<Empty, Empty>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("aion.Device/NotOriginal")
                    .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                    .build();

    private OriginalProtocol() {}
}
