package io.aion.status.gateway;

import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

/** Records how a gRPC call has ended. A call's own cancel handler cannot tell a closed stream from a broken one. */
final class CallEndTracer extends ServerStreamTracer {

    private static final Context.Key<CallEndTracer> KEY = Context.key("call end");
    /** gRPC reports a connection that the client has closed only with this description. */
    private static final String CLOSED_BY_PEER = "connection terminated for unknown reason";

    private volatile Status status = Status.UNKNOWN;

    /** Returns the tracer of the call that the current thread is handling. */
    static CallEndTracer current() {
        return KEY.get();
    }

    /**
     * Returns whether the client has cancelled the call, closed its connection or asked for the end. Returns false if
     * the server has stopped, or has given up on a silent connection.
     */
    boolean wasEndedByClient() {
        return status.isOk()
                || status.getCode() == Status.Code.CANCELLED
                || CLOSED_BY_PEER.equals(status.getDescription());
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    @Override
    public void streamClosed(Status finalStatus) {
        status = finalStatus;
    }
}
