package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.messaging.handling.HandlerFailures;
import io.aion.spring.StartFailure;
import java.util.ArrayList;
import java.util.List;

/** Finds the exception in a JSON log line that holds a whole stack trace, as AION's clients and Spring Boot write it. */
final class EmbeddedTrace {

    private EmbeddedTrace() {}

    /**
     * Returns the exception or its root cause, followed by the line's message on a second line. Such a line is then
     * shown and grouped like a printed stack trace. Returns any other text unchanged.
     */
    static String summarize(StoredLine line, String text) {
        if (!text.startsWith("{")
                || line.line().level().compareTo(LineLevel.WARNING) < 0
                || !StartFailure.describe(text).isEmpty()) {
            return text;
        }
        // Spring Boot has a field for the trace. The other clients append the trace to the message.
        String message = LineFields.find(text, "message").orElse("");
        String trace = LineFields.find(text, "stack_trace").orElse(message.replaceFirst(".*\\R?", ""));
        List<LogicalEntry> entries = new ArrayList<>();
        EntryAssembler assembler = new EntryAssembler(entries::add);
        // Without a level, a part that is JSON itself is not searched again.
        trace.lines().forEach(part -> assembler.add(withText(line, LineLevel.NONE, part), ""));
        assembler.flush();
        // An error of Go has no frames.
        boolean hasException = !entries.isEmpty()
                && (entries.getFirst().isTrace() || message.startsWith(HandlerFailures.STACK_TRACE_PREFIX));
        return hasException ? entries.getFirst().mainLine().line().text() + "\n" + LineMessage.of(text) : text;
    }

    /** Returns a copy of a line with another level and text. */
    static StoredLine withText(StoredLine stored, LineLevel level, String text) {
        LogLine line = stored.line();
        return new StoredLine(
                stored.sequence(),
                stored.blockId(),
                new LogLine(line.service(), line.instanceNumber(), line.stream(), level, line.timestamp(), text));
    }
}
