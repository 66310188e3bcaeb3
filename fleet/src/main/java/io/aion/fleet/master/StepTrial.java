package io.aion.fleet.master;

import io.aion.fleet.rollout.AffectedWorker;
import io.aion.fleet.rollout.PartChanges;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.TrialResult;
import io.aion.fleet.rollout.TrialVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * A dry run for one step of a roll-out. A roll-out gives a changed services.yml to the worker devices in steps, some
 * workers at a time. The dry run replays one worker's logged kanban through the changed rules.
 *
 * @param worker the worker whose log is replayed
 * @param changedServices the changed microservices to test
 * @param isRewired whether the change alters the set of microservices, their routes or their intervals
 */
record StepTrial(String worker, Set<String> changedServices, boolean isRewired, Future<TrialResult> result) {

    /**
     * Starts a dry run on one worker of the current step. That worker must be connected and run a changed ready-made,
     * which is a rule or connector built into AION. Returns empty if there is no such worker. Changed user programs do
     * not count, because the dry run skips them.
     *
     * @param changes the changes to each worker's share of services.yml, by worker name
     */
    static Optional<StepTrial> start(
            TrialStarter trialStarter,
            RolloutState state,
            Rollout rollout,
            List<AffectedWorker> workers,
            Map<String, PartChanges.WorkerChange> changes) {
        List<String> stepWorkers = rollout.currentStep().devices();
        List<PartChanges.WorkerChange> stepChanges = stepWorkers.stream()
                .filter(changes::containsKey)
                .map(changes::get)
                .toList();
        return workers.stream()
                .filter(worker -> worker.hasNewPart() && worker.isAvailable() && stepWorkers.contains(worker.name()))
                .map(AffectedWorker::name)
                .filter(name -> changes.get(name) instanceof PartChanges.WorkerChange workerChange
                        && changesReadyMade(workerChange))
                .findFirst()
                .map(name -> new StepTrial(
                        name,
                        stepChanges.stream()
                                .flatMap(workerChange -> workerChange.servicesToTest().stream())
                                .collect(Collectors.toSet()),
                        stepChanges.stream()
                                .anyMatch(workerChange -> workerChange.change().changesWiring()),
                        trialStarter.start(name, state.target(), state.earlier().revision(), rollout.startedAt())));
    }

    private static boolean changesReadyMade(PartChanges.WorkerChange workerChange) {
        return workerChange.servicesToTest().stream()
                .flatMap(name -> workerChange.change().after().microservice(name).stream())
                .anyMatch(service -> service.readyMade().isPresent());
    }

    TrialVerdict verdict() {
        return switch (result.state()) {
            case RUNNING -> TrialVerdict.running(worker);
            case SUCCESS -> TrialVerdict.of(worker, result.resultNow(), changedServices, isRewired);
            case FAILED ->
                TrialVerdict.failed(worker, String.valueOf(result.exceptionNow().getMessage()));
            case CANCELLED -> TrialVerdict.NONE;
        };
    }
}
