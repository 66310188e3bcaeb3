package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.search.LineId;
import io.aion.avis.picks.entries.LineMessage;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.groups.Pick.ContextLine;
import io.aion.avis.picks.state.PickReasons.RatedReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates picks (entries in the list of important log lines), and truncates their lines for display. */
final class PickMaker {

    /** The number of characters to keep of each line. */
    private static final int MAX_CHARS = 300;

    private PickMaker() {}

    /**
     * Creates a pick for a line. The last three arguments of {@link Pick} hold its notification state, which starts
     * empty.
     */
    static Pick of(RatedReason rated, StoredLine main, List<StoredLine> context, long date) {
        int number = main.line().number();
        return new Pick(
                rated.severity(),
                rated.reason(),
                number > 0 ? List.of(number) : List.of(),
                date,
                date,
                LineMessage.cut(LineMessage.of(main.line().text()), MAX_CHARS),
                toContext(context, main.place()),
                "",
                Map.of(),
                Map.of());
    }

    /** Creates a pick for an event without a line, such as silence. The last lines are its context. */
    static Pick of(RatedReason rated, List<StoredLine> last, long date) {
        return new Pick(
                rated.severity(),
                rated.reason(),
                List.of(),
                date,
                date,
                "",
                // No line has the sequence number 0, so none is marked.
                toContext(last, 0),
                "",
                Map.of(),
                Map.of());
    }

    /** Converts context lines, and marks the one with the sequence number {@code main}, if any. */
    private static List<ContextLine> toContext(List<StoredLine> lines, long main) {
        List<ContextLine> context = new ArrayList<>(lines.size());
        for (StoredLine line : lines) {
            String text = LineMessage.cut(line.line().text(), MAX_CHARS);
            context.add(new ContextLine(LineId.of(line).text(), line.line().at(), text, line.place() == main));
        }
        return context;
    }
}
