package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A log line in the HTTP API.
 *
 * @param id the id for {@code GET /api/logs/{id}}
 * @param at the timestamp, in ISO 8601 format
 * @param number the instance number, or 0 if there is none
 * @param stream {@code out} or {@code err}, or empty if unknown
 * @param level {@code error}, {@code warning}, {@code info} or {@code debug}, or empty if the line has no level
 */
record LineView(String id, String at, String service, int number, String stream, String level, String text) {

    private static final DateTimeFormatter TIMESTAMP_FORMAT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * A page of search results, newest first.
     *
     * @param next the value of the parameter {@code page} for older lines, or {@code null} if there are none
     * @param reached the oldest time that the search has covered, or {@code null} if the search is complete
     */
    record Page(
            List<LineView> lines,
            @Nullable String next,
            @Nullable String reached) {}

    /**
     * A log line with its surrounding lines, oldest first.
     *
     * @param hit the id of the requested line
     * @param older the value of the parameter {@code page} for earlier lines, or {@code null} if there are none or the
     *     request paged towards later lines
     * @param newer the value of the parameter {@code page} for later lines, or {@code null} if there are none or the
     *     request paged towards earlier lines
     */
    record LineContext(
            List<LineView> lines,
            String hit,
            @Nullable String older,
            @Nullable String newer) {}

    /**
     * A batch of new log lines.
     *
     * @param left the number of lines that were skipped because they arrived too fast
     */
    record LineBatch(List<LineView> lines, long left) {}

    /**
     * The number, size and time range of a service's stored lines. {@code newest} is the arrival time of the newest
     * line.
     */
    record ServiceUsage(String service, long lines, long bytes, String oldest, String newest) {
        static ServiceUsage of(BlockIndex.ServiceUsage usage) {
            return new ServiceUsage(
                    usage.service(),
                    usage.lines(),
                    usage.bytes(),
                    formatTimestamp(usage.oldestTimestamp()),
                    formatTimestamp(usage.newestArrival()));
        }
    }

    static LineView of(StoredLine stored) {
        LogLine line = stored.line();
        return new LineView(
                LineId.of(stored).format(),
                formatTimestamp(line.timestamp()),
                line.service(),
                line.instanceNumber(),
                line.stream().apiName(),
                line.level().apiName(),
                line.text());
    }

    static List<LineView> of(List<StoredLine> lines) {
        return lines.stream().map(LineView::of).toList();
    }

    static String formatTimestamp(long millis) {
        return TIMESTAMP_FORMAT.format(Instant.ofEpochMilli(millis));
    }
}
