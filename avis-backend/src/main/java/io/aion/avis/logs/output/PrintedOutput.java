package io.aion.avis.logs.output;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import java.util.List;

/**
 * A chunk of an instance's output, as the service broker sends it.
 *
 * @param instance the instance's name, such as {@code load-watch-001}
 * @param number the instance number
 * @param reached the read position after this chunk, from which reading can resume
 * @param at the timestamp in epoch milliseconds; 0 means the current time
 * @param text one or more complete lines
 */
record PrintedOutput(String instance, String service, int number, String reached, long at, String text) {

    List<LogLine> toLogLines(long now) {
        long timestamp = at == 0 ? now : at;
        // String.lines would also split at the carriage returns of a progress bar.
        return text.isEmpty()
                ? List.of()
                : List.of((text.endsWith("\n") ? text.substring(0, text.length() - 1) : text).split("\n", -1)).stream()
                        .map(line -> line.endsWith("\r") ? line.substring(0, line.length() - 1) : line)
                        .map(line -> new LogLine(
                                service, number, StandardStream.ANY, LevelDetector.detect(line), timestamp, line))
                        .toList();
    }
}
