package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.DifferenceKind;
import io.aion.ctl.trial.compare.Findings.DifferenceType;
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

    private final Placeholders oldPlaceholders;
    private final Placeholders newPlaceholders;
    private final Map<DifferenceKind, Difference> simulatedRejections = new LinkedHashMap<>();
    private long recordedRejectionCount;

    PlaceholderComparison(Placeholders oldPlaceholders, Placeholders newPlaceholders) {
        this.oldPlaceholders = oldPlaceholders;
        this.newPlaceholders = newPlaceholders;
    }

    void addRecorded(OutputKanban kanban) {
        if (oldPlaceholders.rejectionReason(kanban.kanban()).isPresent()) {
            recordedRejectionCount++;
        }
    }

    void addSimulated(OutputKanban kanban) {
        newPlaceholders
                .rejectionReason(kanban.kanban())
                .ifPresent(reason -> OutputComparison.addToGroup(
                        simulatedRejections,
                        new DifferenceKind(DifferenceType.GIVEN_UP, reason),
                        kanban.eventTime(),
                        OutputComparison.preview(kanban.kanban().metadata())));
    }

    long recordedRejectionCount() {
        return recordedRejectionCount;
    }

    List<Difference> simulatedRejections() {
        return List.copyOf(simulatedRejections.values());
    }
}
