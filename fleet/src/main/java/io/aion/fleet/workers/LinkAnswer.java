package io.aion.fleet.workers;

import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

/**
 * The HTTP response to a {@link LinkCall}. A transport failure is represented as a problem detail (RFC 9457) with
 * status 502 or 503.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
public record LinkAnswer(int status, Map<String, String> headers, byte[] body) {

    public LinkAnswer {
        Objects.requireNonNull(body);
        headers = Map.copyOf(headers);
    }

    static LinkAnswer failed(int status, String detail) {
        return new LinkAnswer(
                status,
                Map.of("Content-Type", "application/problem+json"),
                JsonMapper.shared().writeValueAsBytes(Map.of("status", status, "detail", detail)));
    }

    /** Returns the error message, or an empty string on success. */
    public String errorMessage() {
        return status < 300 ? "" : json().path("detail").asString("status " + status);
    }

    /** Parses the body. Returns a null node if it is not JSON. */
    JsonNode json() {
        try {
            return body.length == 0
                    ? NullNode.getInstance()
                    : JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            return NullNode.getInstance();
        }
    }
}
