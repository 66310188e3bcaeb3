package io.aion.fleet.workers;

import java.util.Map;
import java.util.Objects;

/**
 * An HTTP request that is tunneled over the connection between a worker and its master.
 *
 * @param path the URL-encoded path and query, starting with {@code /api/}
 * @param body the body, of at most {@link #MAX_BODY_BYTES} bytes
 * @param operator whether the caller has operator rights rather than viewer rights
 * @param limit the maximum size of the response body in bytes, capped at {@link #MAX_BODY_BYTES}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
public record LinkCall(
        String method, String path, Map<String, String> headers, byte[] body, boolean operator, int limit) {

    /** The maximum body size. Both sides hold a body in memory, and sending it delays the worker's reports. */
    public static final int MAX_BODY_BYTES = 4 << 20;

    public LinkCall {
        Objects.requireNonNull(method);
        Objects.requireNonNull(path);
        Objects.requireNonNull(body);
        headers = Map.copyOf(headers);
        limit = Math.clamp(limit, 0, MAX_BODY_BYTES);
    }

    /** Creates a GET request with viewer rights. */
    public static LinkCall get(String path) {
        return new LinkCall("GET", path, Map.of(), new byte[0], false, MAX_BODY_BYTES);
    }
}
