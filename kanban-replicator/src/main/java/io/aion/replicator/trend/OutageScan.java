package io.aion.replicator.trend;

import io.aion.replicator.store.LogScan;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.SourceOutage;
import java.util.List;

/**
 * Adds the recorded outages of a machine to a finished {@link TrendScan}.
 *
 * @param connectors the current names of the connectors behind the readings
 */
record OutageScan(TrendScan trend, MachineReadings readings, List<String> connectors, ScanBudget budget)
        implements LogScan {

    @Override
    public Scope scope() {
        var allNames = connectors.stream().flatMap(name -> readings.renames.allNames(name).stream());
        return new Scope(List.of(LogSection.OUTAGES_KEY), List.of(SourceOutage.KEY), allNames.toList());
    }

    @Override
    public boolean shouldContinue(long timeMillis) {
        return !connectors.isEmpty() && timeMillis >= trend.firstSampleAt && !trend.endsAt(timeMillis, budget);
    }

    @Override
    public void add(StoredKanban kanban) {
        // A rule does not record which broker or camera a value came from, but the only one needs no record.
        SourceOutage.of(kanban.service(), kanban.metadata(), MachineReadings.eventTimeMillis(kanban))
                .filter(entry -> readings.isMachine(entry.machine())
                        || (connectors.size() == 1 && entry.machine().equals(entry.connector())))
                .ifPresent(trend.outages::add);
    }
}
