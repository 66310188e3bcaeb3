package io.aion.avis.gateway;

import io.aion.spring.ProblemException;
import java.util.HashSet;
import java.util.Set;

/** Tracks and limits the requests that the gateway is forwarding. Each request runs on its own virtual thread. */
final class ActiveRequests {

    private final int limit;
    private final Set<Thread> threads = new HashSet<>();
    private boolean closed;

    ActiveRequests(int limit) {
        this.limit = limit;
    }

    /** Registers the current thread's request. The caller must call {@link #unregister} afterwards. */
    synchronized void register() {
        if (closed) {
            throw ProblemException.unavailable("avis-backend is stopping");
        }
        if (threads.size() == limit) {
            throw ProblemException.unavailable(
                    "avis-backend is already forwarding " + limit
                            + " API requests, which is the limit of aion.avis-backend.gateway.calls. Close some of AION's browser tabs, or raise the limit.");
        }
        threads.add(Thread.currentThread());
    }

    synchronized void unregister() {
        threads.remove(Thread.currentThread());
    }

    /** Interrupts all requests, because event streams never end on their own. */
    synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
