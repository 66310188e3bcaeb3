package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.Kind;
import io.aion.ctl.trial.compare.Findings.Type;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Placeholders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Predicts, for a dry run of a changed services.yml, how many kanban a built-in connector would reject. Placeholders in
 * the connector's settings refer to kanban fields, and the connector rejects a kanban that lacks a required field.
 * Recorded kanban are checked against the old settings, and the dry run's simulated kanban against the new settings.
 */
final class PlaceholderComparison {

    private final Placeholders before;
    private final Placeholders after;
    private final Map<Kind, Difference> rejections = new LinkedHashMap<>();
    private long rejectedBefore;

    PlaceholderComparison(Placeholders before, Placeholders after) {
        this.before = before;
        this.after = after;
    }

    void addRecorded(OutputKanban kanban) {
        if (before.rejectionReason(kanban.kanban()).isPresent()) {
            rejectedBefore++;
        }
    }

    void addSimulated(OutputKanban kanban) {
        after.rejectionReason(kanban.kanban())
                .ifPresent(reason -> OutputComparison.count(
                        rejections,
                        new Kind(Type.GIVEN_UP, reason),
                        kanban.time(),
                        OutputComparison.preview(kanban.kanban().metadata())));
    }

    long rejectedBefore() {
        return rejectedBefore;
    }

    List<Difference> rejections() {
        return List.copyOf(rejections.values());
    }
}
