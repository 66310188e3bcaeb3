package io.aion.broker.api;

import io.aion.broker.explain.Explainer;
import io.aion.broker.explain.FullQueueEffects;
import io.aion.broker.rabbit.NamedQueueMonitor;
import io.aion.broker.rabbit.NamedQueueUsage;
import io.aion.broker.rabbit.SpillReport;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.master.WorkerStatus;
import io.aion.fleet.rollout.RolloutView;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.WorkerHealth;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the facts that the service broker contributes to the health report of the device. */
@RestController
public final class BrokerFactsController {

    private final ShownInstances instances;
    private final InstanceConditions conditions;
    private final TopologyReconciler topology;
    private final DesiredFile file;
    private final WorkerController workers;
    private final RolloutController rollouts;
    private final PublishedPorts ports;
    private final NamedQueueUsage namedQueueUsage;
    private final Clock clock;

    public BrokerFactsController(
            ShownInstances instances,
            Explainer explainer,
            TopologyReconciler topology,
            DesiredFile file,
            WorkerController workers,
            RolloutController rollouts,
            PublishedPorts ports,
            NamedQueueMonitor namedQueueMonitor,
            Clock clock) {
        this.instances = instances;
        this.conditions = new InstanceConditions(explainer);
        this.topology = topology;
        this.file = file;
        this.workers = workers;
        this.rollouts = rollouts;
        this.ports = ports;
        this.namedQueueUsage = namedQueueMonitor.usage();
        this.clock = clock;
    }

    /**
     * Returns the service broker's facts for the health evaluation. If the roll-out of a services.yml was rolled back,
     * the errors of that file are not reported.
     */
    @GetMapping("/api/facts/service-broker")
    public HealthFacts.Broker facts() {
        RolloutView rollout = rollouts.rollout();
        return new HealthFacts.Broker(
                conditions.evaluate(
                        instances.facts(), clock.instant(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime())),
                topology.status().alarm(),
                file.inEffect().isSourceRolledBack() ? "" : ApplyResult.firstError(file.faults()),
                rollout.state().equals("stopped") && rollout.endedAt() instanceof Instant endedAt
                        ? new HealthFacts.StoppedRollout(rollout.summary(), endedAt)
                        : null,
                workers.workers().stream()
                        .map(BrokerFactsController::workerFacts)
                        .toList(),
                storageFacts(topology.spills().report()),
                ports.refusedPages());
    }

    /**
     * Collects the storage facts: spills (disk buffers for stalled receivers), queues that stay full, low disk space,
     * and the queue overflows of the last hour. Each full queue is listed with the alarm rules whose input it blocks.
     */
    private HealthFacts.RemainingSpace storageFacts(SpillReport report) {
        Map<String, List<String>> blockedAlarmsByReceiver = new TreeMap<>();
        report.fullQueues().stream()
                .filter(SpillReport.FullQueue::staysFull)
                .forEach(fullQueue -> blockedAlarmsByReceiver.put(
                        FullQueueEffects.receiverOf(fullQueue.queue()),
                        FullQueueEffects.blindAlarms(file.current(), fullQueue.queue())));
        // List the backlogs of named queues, which microservices name in their `env`, together with the spills.
        List<HealthFacts.SpillStatus> spills = new ArrayList<>(namedQueueUsage.backlogs());
        report.spills()
                .forEach(spill -> spills.add(new HealthFacts.SpillStatus(
                        FullQueueEffects.receiverOf(spill.target()),
                        spill.since(),
                        spill.totalKanban(),
                        spill.hoursLeft(),
                        spill.dropped(),
                        spill.ended())));
        Instant hourAgo = clock.instant().minus(Duration.ofHours(1));
        return new HealthFacts.RemainingSpace(
                spills,
                blockedAlarmsByReceiver,
                report.diskSpace().warning(),
                namedQueueUsage.overflows().stream()
                        .filter(overflow ->
                                overflow.ended() == null || overflow.ended().isAfter(hourAgo))
                        .toList());
    }

    private static HealthFacts.Worker workerFacts(WorkerStatus status) {
        List<DeviceTrouble> troubles =
                status.health() instanceof WorkerHealth health ? health.ownTroubles() : List.of();
        return new HealthFacts.Worker(
                status.name(), status.state(), status.why(), Objects.requireNonNullElse(status.ageMs(), 0L), troubles);
    }
}
