package io.aion.status.gateway;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the executor for gRPC calls, which may block while RabbitMQ applies backpressure. */
final class CallThreads {

    /**
     * The number of pooled threads, enough for the concurrent calls of a busy device. Threads are reused because Netty
     * keeps buffers per writing thread. Allocating those buffers for every call would cause a third of the garbage when
     * all of AION runs in one process.
     */
    private static final int POOL_SIZE = 16;

    private static final int KEEP_ALIVE_SECONDS = 60;

    private CallThreads() {}

    /** Creates the executor. When all pooled threads are busy, each further call runs on a virtual thread. */
    static ExecutorService create() {
        return new ThreadPoolExecutor(
                0,
                POOL_SIZE,
                KEEP_ALIVE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name("grpc-", 0).factory(),
                (call, pool) -> Thread.ofVirtual().name("grpc").start(call));
    }
}
