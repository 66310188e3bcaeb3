package io.aion.status.gateway;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Makes the client's IP address available to the handler of a gRPC call. */
final class ClientAddressInterceptor implements ServerInterceptor {

    private static final Context.Key<InetAddress> ADDRESS_KEY =
            Context.keyWithDefault("client address", InetAddress.getLoopbackAddress());

    /** Returns the client address of the call that the current thread is handling. */
    static InetAddress currentAddress() {
        return ADDRESS_KEY.get();
    }

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress client
                ? Contexts.interceptCall(
                        Context.current().withValue(ADDRESS_KEY, client.getAddress()), call, headers, next)
                : next.startCall(call, headers);
    }
}
