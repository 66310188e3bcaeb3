package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.search.LineId;
import io.aion.avis.picks.entries.LineMessage;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.groups.Pick.ContextLine;
import io.aion.avis.picks.state.PickReasons.RatedReason;
import io.aion.spring.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates picks, the entries in the list of important log lines. Truncates their lines for display. */
final class PickFactory {

    /** The number of characters to keep of each line. */
    private static final int MAX_LINE_CHARS = 300;

    private PickFactory() {}

    /**
     * Creates a pick for a line. The last three arguments of {@link Pick} hold its notification state, which starts
     * empty.
     */
    static Pick of(RatedReason rated, StoredLine mainLine, List<StoredLine> context, long epochMillis) {
        int instanceNumber = mainLine.line().instanceNumber();
        return new Pick(
                rated.severity(),
                rated.reason(),
                instanceNumber > 0 ? List.of(instanceNumber) : List.of(),
                epochMillis,
                epochMillis,
                LineMessage.truncate(LineMessage.of(mainLine.line().text()), MAX_LINE_CHARS),
                toContext(context, mainLine.sequence()),
                "",
                Map.of(),
                Map.of());
    }

    /** Creates a pick for an event without a line, such as silence. The last lines are its context. */
    static Pick of(RatedReason rated, List<StoredLine> lastLines, long epochMillis) {
        return new Pick(
                rated.severity(),
                rated.reason(),
                List.of(),
                epochMillis,
                epochMillis,
                "",
                // No line has the sequence number 0, so none is marked.
                toContext(lastLines, 0),
                "",
                Map.of(),
                Map.of());
    }

    /** Converts context lines, and marks the one with the sequence number {@code mainSequence}, if any. */
    private static List<ContextLine> toContext(List<StoredLine> lines, long mainSequence) {
        List<ContextLine> context = new ArrayList<>(lines.size());
        for (StoredLine line : lines) {
            String startFailure =
                    String.join(" ", StartFailure.describe(line.line().text()));
            String text =
                    LineMessage.truncate(startFailure.isEmpty() ? line.line().text() : startFailure, MAX_LINE_CHARS);
            context.add(new ContextLine(
                    LineId.of(line).format(), line.line().timestamp(), text, line.sequence() == mainSequence));
        }
        return context;
    }
}
