package io.aion.fleet.workers;

import io.aion.spring.WorkerReport;
import io.aion.spring.WorkerReport.Assignment;
import org.jspecify.annotations.Nullable;

/**
 * What a master and a worker send each other. It has at most one of its parts. Without any, the master says that the worker is
 * listed, and that the master is still there.
 *
 * @param report from the worker
 * @param part from the master, to apply
 * @param refusal why the master closes the connection, for a person
 * @param id of the call, or of the call that is answered
 */
record LinkMessage(
        @Nullable WorkerReport report,
        @Nullable Assignment part,
        @Nullable String refusal,
        long id,
        @Nullable LinkCall call,
        @Nullable LinkAnswer answer) {

    static final LinkMessage ALIVE = offering(null);

    /** The largest body of a call in Base64, with room for its path and headers. A part has at most 1 MiB, and JSON may double that. */
    static final int LARGEST = 6 << 20;

    static LinkMessage reporting(WorkerReport report) {
        return new LinkMessage(report, null, null, 0, null, null);
    }

    static LinkMessage offering(@Nullable Assignment part) {
        return new LinkMessage(null, part, null, 0, null, null);
    }

    static LinkMessage refusing(String refusal) {
        return new LinkMessage(null, null, refusal, 0, null, null);
    }
}
