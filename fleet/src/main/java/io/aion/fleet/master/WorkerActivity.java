package io.aion.fleet.master;

import io.aion.fleet.rollout.Activity;
import io.aion.fleet.rollout.ActivityHistory;
import io.aion.fleet.rollout.AffectedWorker;
import io.aion.fleet.rollout.Baseline;
import io.aion.fleet.rollout.ComparedWorker;
import io.aion.fleet.rollout.PartChanges;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.StepVerdict;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recent reports of workers, and converts them to the inputs of roll-out decisions.
 *
 * <p>A worker is a device that this one, the master, manages. It runs a services.yml generated for it, whose hash is
 * its <em>version</em>. A roll-out gives the workers their new versions in steps, and stops if their metrics get worse.
 * A worker is <em>changed</em> once it reports the new version. Metrics are recorded in time <em>slots</em> of equal
 * length.
 */
final class WorkerActivity {

    private final long slotNanos;
    private final LongSupplier nanoClock;
    private final Map<String, ActivityHistory> histories = new TreeMap<>();
    private Map<String, WorkerReport> latestReports = Map.of();

    /**
     * Creates an empty history.
     *
     * @param slotNanos the length of a slot of {@link ActivityHistory}
     */
    WorkerActivity(long slotNanos, LongSupplier nanoClock) {
        this.slotNanos = slotNanos;
        this.nanoClock = nanoClock;
    }

    /** Records the reports of all connected workers, and what became of their kanban on other devices. */
    void recordReports(Map<String, WorkerReport> reports, @Nullable WorkerHealth masterHealth) {
        latestReports = reports;
        long slot = currentSlot();
        reports.forEach(
                (name, report) -> historyOf(name).add(slot, report.file().version(), report.health()));
        reports.forEach((name, report) -> recordReceivers(name, report.health()));
        // Each worker reports the master's name.
        reports.values().stream()
                .limit(1)
                .forEach(any -> recordReceivers(any.master().name(), masterHealth));
    }

    /** Adds the kanban that a device's microservices have received to the histories of the workers that sent them. */
    private void recordReceivers(String device, @Nullable WorkerHealth health) {
        if (health == null || !health.complete()) {
            return;
        }
        for (WorkerHealth.Service service : health.services()) {
            service.senders().forEach((worker, counts) -> {
                if (histories.get(worker) instanceof ActivityHistory history) {
                    long arrival = nanoClock.getAsLong() - counts.failedAgeMs() * 1_000_000;
                    history.addReceiver(currentSlot(), Math.floorDiv(arrival, slotNanos), device, service, counts);
                }
            });
        }
    }

    /** Forgets the history of every worker that is not in the set. */
    void retainOnly(Set<String> workers) {
        histories.keySet().retainAll(workers);
    }

    Map<String, ActivityHistory> histories() {
        return Collections.unmodifiableMap(histories);
    }

    /**
     * Describes a worker that the roll-out changes.
     *
     * @param change the worker's new version, and the microservices that must process messages to test it
     * @param isHeld whether the master currently sends this worker no new version
     * @param isPreferredFirst whether the operator wants this worker in the first step
     */
    AffectedWorker describeAffected(
            String name, PartChanges.WorkerChange change, boolean isHeld, boolean isPreferredFirst) {
        WorkerReport report = latestReports.get(name);
        ActivityHistory history = historyOf(name);
        boolean runsNewVersion = history.version().equals(change.newVersion());
        // An empty version during an upgrade means that the worker is restarting into the new AION. Count the worker as
        // changed. Otherwise the roll-out would move on and give further workers an untested version.
        boolean isUpgrading =
                change.change().changesAionVersion() && history.version().isEmpty();
        // The second argument, isAvailable, is whether the worker can help to test now. It must be reporting and not
        // upgrading. If it runs the new version, it must send metrics. If it does not, it must not be held.
        //
        // The fifth argument, wouldAccept, is whether the worker would accept the change. It must be reporting, not be
        // held, let this master manage it ("obeys"), and not have refused this version.
        return new AffectedWorker(
                name,
                report != null && !isUpgrading && !(runsNewVersion ? history.lacksMetrics(currentSlot()) : isHeld),
                isHeld,
                isPreferredFirst,
                report != null
                        && !isHeld
                        && report.obeys()
                        && !report.refusedVersion().equals(change.newVersion()),
                runsNewVersion || isUpgrading,
                history.hasAlert(),
                history.isIdle(),
                change.change().after().microservices().keySet(),
                change.servicesToTest().stream()
                        .collect(Collectors.toMap(
                                service -> service,
                                service -> runsNewVersion ? history.sinceChange(service) : Activity.NONE)));
    }

    /** Returns the reason if a worker has failed to upgrade to the AION version that comes with this change. */
    Optional<String> upgradeFailure(Map<String, PartChanges.WorkerChange> changes) {
        return changes.entrySet().stream()
                .filter(worker -> worker.getValue().change().changesAionVersion())
                .flatMap(worker -> Optional.ofNullable(latestReports.get(worker.getKey()))
                        .flatMap(report -> report.file()
                                .upgradeError(worker.getValue().change().after()))
                        .map(failure -> worker.getKey() + " " + failure)
                        .stream())
                .findFirst();
    }

    /**
     * Compares the metrics of the changed workers with their baselines from before the change, and with the other
     * workers (the control group).
     */
    StepVerdict compare(RolloutState state, Rollout rollout, Map<String, PartChanges.WorkerChange> changes) {
        List<ComparedWorker> changedWorkers = new ArrayList<>();
        List<ComparedWorker> controlGroup = new ArrayList<>();
        histories.forEach((name, history) -> {
            PartChanges.WorkerChange workerChange = changes.get(name);
            Map<String, Baseline> baselines = state.baselines().getOrDefault(name, Map.of());
            if (workerChange == null || !rollout.shouldEvaluate(name)) {
                controlGroup.add(new ComparedWorker(name, history, baselines, false));
            } else if (history.version().equals(workerChange.newVersion())) {
                changedWorkers.add(new ComparedWorker(
                        name, history, baselines, workerChange.change().changesWiring()));
            }
        });
        return StepVerdict.of(changedWorkers, controlGroup);
    }

    private long currentSlot() {
        return Math.floorDiv(nanoClock.getAsLong(), slotNanos);
    }

    private ActivityHistory historyOf(String worker) {
        return histories.computeIfAbsent(worker, _ -> new ActivityHistory());
    }
}
