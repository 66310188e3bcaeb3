package io.aion.avis.picks;

import io.aion.avis.logs.lines.LineCopyHolder;
import io.aion.avis.logs.lines.LogLine;
import io.aion.spring.ProblemException;
import java.util.function.Predicate;

/**
 * Erases the copies of log lines that picks hold, when those lines are erased from the logs. A pick is an entry in the
 * list of important log lines.
 */
record PickErasure(Picker picker) implements LineCopyHolder {

    @Override
    public void erase(Predicate<LogLine> isErased) {
        if (!picker.isLoaded()) {
            throw ProblemException.unavailable("MongoDB does not answer");
        }
        picker.change(picks -> picks.changes().erase(isErased));
    }
}
