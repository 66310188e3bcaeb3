package io.aion.fleet.workers;

import java.util.Map;
import java.util.Objects;

/**
 * A call to the HTTP interface of the device at the other end of a worker's link.
 *
 * @param path from {@code /api/} on, with its query, escaped as in a URL
 * @param body at most {@link #LARGEST} bytes
 * @param operator whether the caller has the rights of the token, and not only those of a viewer
 * @param limit most bytes of the answer's body; no more than {@link #LARGEST}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
public record LinkCall(
        String method, String path, Map<String, String> headers, byte[] body, boolean operator, int limit) {

    /** Bytes of a body. Both sides hold it in memory, and reports wait while it crosses. */
    public static final int LARGEST = 4 << 20;

    public LinkCall {
        Objects.requireNonNull(method);
        Objects.requireNonNull(path);
        Objects.requireNonNull(body);
        headers = Map.copyOf(headers);
        limit = Math.clamp(limit, 0, LARGEST);
    }

    /** Reads as a viewer. */
    public static LinkCall get(String path) {
        return new LinkCall("GET", path, Map.of(), new byte[0], false, LARGEST);
    }
}
