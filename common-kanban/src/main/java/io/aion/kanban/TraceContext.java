package io.aion.kanban;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The W3C Trace Context of a kanban. The trace ID is the 32 digits of the flow ID, and the span ID is derived from the
 * kanban ID, so no header is needed. If the kanban has a {@code traceparent} header, the trace ID comes from that
 * header instead.
 *
 * @param traceId 32 hexadecimal digits
 * @param spanId 16 hexadecimal digits, which identify the handler call that produced the kanban
 * @param parents the IDs of the parent spans; empty for a root span. The kanban belongs to the flow of the first parent
 * @param sampled whether the sender requests recording
 */
public record TraceContext(String traceId, String spanId, List<String> parents, boolean sampled) {

    /** Matches {@code 00-<trace ID>-<parent span ID>-<flags>}. The standard forbids IDs that are all zeros. */
    private static final Pattern TRACEPARENT_PATTERN =
            Pattern.compile("00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})");

    private static final Pattern UUID_PATTERN =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");
    private static final int TRACE_ID_DIGITS = 32;
    private static final int SPAN_ID_DIGITS = 16;

    public TraceContext {
        parents = List.copyOf(parents);
    }

    /**
     * Returns the context for a kanban's {@link Trail}, which holds its ID, origin and timing. Ignores a malformed
     * {@code traceparent}.
     */
    public static TraceContext of(Trail trail) {
        List<String> parents = new ArrayList<>(trail.parents().size());
        trail.parents().forEach(parent -> parents.add(toSpanId(parent)));
        Matcher header = TRACEPARENT_PATTERN.matcher(trail.traceparent());
        if (!header.matches()) {
            return new TraceContext(toHexDigits(trail.flow()), toSpanId(trail.id()), parents, true);
        }
        if (parents.isEmpty()) {
            parents.add(header.group(2));
        }
        // The lowest bit of the flags means "sampled".
        boolean sampled = (Integer.parseInt(header.group(3), 16) & 1) == 1;
        return new TraceContext(header.group(1), toSpanId(trail.id()), parents, sampled);
    }

    /** Returns the header to pass to your own tracer, so that its spans become children of this kanban's span. */
    public String traceparent() {
        return "00-" + traceId + "-" + spanId + (sampled ? "-01" : "-00");
    }

    /** Derives a span ID from the second half of a kanban ID, which has enough random bits. */
    private static String toSpanId(String id) {
        String span = toHexDigits(id).substring(TRACE_ID_DIGITS - SPAN_ID_DIGITS);
        // The standard forbids a span ID of all zeros.
        return span.equals("0".repeat(SPAN_ID_DIGITS)) ? "0".repeat(SPAN_ID_DIGITS - 1) + "1" : span;
    }

    /** Returns the digits of a UUID. Hashes any other ID, because third-party senders can use any format. */
    private static String toHexDigits(String id) {
        if (UUID_PATTERN.matcher(id).matches()) {
            return id.replace("-", "");
        }
        byte[] hash = KanbanId.sha256().digest(id.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, TRACE_ID_DIGITS / 2);
    }
}
