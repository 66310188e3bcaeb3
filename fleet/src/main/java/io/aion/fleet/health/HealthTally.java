package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerHealth.Sender;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds this device's health report, and accumulates the counters in it. During a roll-out, the master compares its
 * workers (the devices that it manages) by these counters.
 *
 * <p>In {@link HealthFacts}, "parked" means dead letters, and the "board" is the live status of queues and instances.
 * Times are monotonic milliseconds.
 */
final class HealthTally {

    private static final int MAX_SERVICES = 200;
    private static final DeviceTrouble HEALTHY = PipelineTrouble.NONE.createAlert("", "");

    private final Function<String, Map<String, Long>> receivedCounts;
    private final Map<String, ServiceCounters> countersByService = new HashMap<>();
    /** The previous dead-letter counts. Null until first read, so that old dead letters do not count as new. */
    private @Nullable Map<String, HealthFacts.ParkedCount> lastDeadLetters;

    /** The current number of dead letters; -1 until first read. */
    private long deadLetterCount = -1;

    private long totalDeadLettered;
    /** The time of the last new dead letter. The initial value is old enough to raise no alert. */
    private long lastDeadLetterAtMs = -Troubles.ALERT_RETENTION_MS;

    private DeviceTrouble deadLetterAlert = PipelineTrouble.GIVES_UP.createAlert("", "");
    private DeviceTrouble worstAlert = HEALTHY;
    private long worstAlertSinceMs;

    /** Sums per-instance counters, allowing for resets when a process restarts. */
    private static final class InstanceSum {

        private final Map<Integer, Long> lastByInstance = new HashMap<>();
        private long total;

        private void update(int instanceNumber, long value) {
            long previous = lastByInstance.getOrDefault(instanceNumber, 0L);
            total += value < previous ? value : value - previous;
            lastByInstance.put(instanceNumber, value);
        }
    }

    private static final class ServiceCounters {

        private final InstanceSum handled = new InstanceSum();
        private final InstanceSum sent = new InstanceSum();
        private final InstanceSum workMicros = new InstanceSum();
        private final InstanceSum restarts = new InstanceSum();
        private final InstanceSum errorLines = new InstanceSum();
        private long deadLettered;
        private long queueLength;
    }

    HealthTally(Function<String, Map<String, Long>> receivedCounts) {
        this.receivedCounts = receivedCounts;
    }

    /** Updates the counters, and builds the health report from the facts and their alerts. */
    WorkerHealth buildReport(HealthFacts facts, List<DeviceTrouble> alerts, long nowMs) {
        // The counts are complete if RabbitMQ reports its queue lengths (uncountedMs is null), and none of these three
        // services is unreachable ("silent").
        boolean isComplete = facts.board().uncountedMs() == null
                && Stream.of("service-broker", "status-kanban", "avis-backend").noneMatch(facts.silent()::containsKey);
        updateCounters(facts);
        if (isComplete) {
            countDeadLetters(facts, nowMs);
        }
        List<DeviceTrouble> pipelineAlerts =
                Troubles.pipelineAlerts(alerts, deadLetterAlert, deadLetterCount, nowMs - lastDeadLetterAtMs);
        DeviceTrouble worst = pipelineAlerts.isEmpty() ? HEALTHY : pipelineAlerts.getFirst();
        worstAlertSinceMs = worst.identity().equals(worstAlert.identity()) ? worstAlertSinceMs : nowMs;
        worstAlert = worst;
        return new WorkerHealth(
                nowMs,
                isComplete,
                worst.kind().severity(),
                worst.code(),
                worst.subject(),
                worst.text(),
                worst.reason(),
                nowMs - worstAlertSinceMs,
                facts.board().waiting(),
                Math.max(0, deadLetterCount),
                facts.board().lost(),
                totalDeadLettered,
                Troubles.worstInstances(facts).stream()
                        .map(instance -> buildServiceReport(instance, pipelineAlerts))
                        .sorted(Comparator.comparing(service -> PipelineTrouble.ofCode(service.trouble())))
                        .limit(MAX_SERVICES)
                        .toList(),
                alerts);
    }

    private void updateCounters(HealthFacts facts) {
        Set<String> names = new HashSet<>();
        for (HealthFacts.Instance instance : facts.broker().instances()) {
            names.add(instance.service());
            ServiceCounters counters =
                    countersByService.computeIfAbsent(instance.service(), _ -> new ServiceCounters());
            counters.restarts.update(instance.number(), instance.restarts());
            // Error lines are counted per microservice, not per instance, so they use the dummy instance number 0.
            counters.errorLines.update(0, facts.avis().errorLines().getOrDefault(instance.service(), 0L));
            counters.queueLength = 0;
        }
        countersByService.keySet().retainAll(names);
        for (HealthFacts.Traffic traffic : facts.board().traffic()) {
            if (countersByService.get(traffic.service()) instanceof ServiceCounters counters) {
                counters.handled.update(traffic.number(), traffic.in());
                counters.sent.update(traffic.number(), traffic.out());
                counters.workMicros.update(traffic.number(), traffic.workMicros());
                counters.queueLength += traffic.waiting();
            }
        }
    }

    /** Counts the new dead letters, and points the dead-letter alert at the microservice that has the most new ones. */
    private void countDeadLetters(HealthFacts facts, long nowMs) {
        if (deadLetterCount >= 0 && facts.board().parked() > deadLetterCount) {
            totalDeadLettered += facts.board().parked() - deadLetterCount;
            lastDeadLetterAtMs = nowMs;
        }
        deadLetterCount = facts.board().parked();
        // The per-service counts may omit some dead letters. If none of them has grown, keep the previous alert: the
        // cause is probably the same.
        long maxGrowth = 0;
        for (Map.Entry<String, HealthFacts.ParkedCount> entry : facts.parked().entrySet()) {
            HealthFacts.ParkedCount previous = lastDeadLetters == null ? null : lastDeadLetters.get(entry.getKey());
            long growth = entry.getValue().count() - (previous == null ? 0L : previous.count());
            if (growth > 0 && countersByService.get(entry.getKey()) instanceof ServiceCounters counters) {
                counters.deadLettered += lastDeadLetters == null ? 0 : growth;
                if (growth > maxGrowth) {
                    maxGrowth = growth;
                    deadLetterAlert = PipelineTrouble.GIVES_UP.createAlert(
                            entry.getKey(), entry.getValue().reason());
                }
            }
        }
        // If there are dead letters but the map is empty, the per-service counts were not read. Keep the old counts in
        // that case.
        if (deadLetterCount == 0 || !facts.parked().isEmpty()) {
            lastDeadLetters = facts.parked();
        }
    }

    private WorkerHealth.Service buildServiceReport(
            HealthFacts.Instance worstInstance, List<DeviceTrouble> pipelineAlerts) {
        ServiceCounters counters = countersByService.getOrDefault(worstInstance.service(), new ServiceCounters());
        DeviceTrouble trouble = pipelineAlerts.stream()
                .filter(alert -> alert.subject().equals(worstInstance.service()))
                .findFirst()
                .orElse(PipelineTrouble.NONE.createAlert("", worstInstance.reason()));
        return new WorkerHealth.Service(
                worstInstance.service(),
                worstInstance.state(),
                trouble.code(),
                trouble.reason(),
                counters.queueLength,
                counters.handled.total,
                counters.sent.total,
                counters.deadLettered,
                counters.workMicros.total,
                counters.restarts.total,
                counters.errorLines.total,
                senders(worstInstance.service()));
    }

    /** Joins the kanban that other devices have sent to a microservice with its dead letters. */
    private Map<String, Sender> senders(String service) {
        Map<String, Sender> senders = new HashMap<>();
        receivedCounts.apply(service).forEach((device, count) -> senders.put(device, new Sender(count, 0, 0)));
        if (lastDeadLetters != null && lastDeadLetters.get(service) instanceof HealthFacts.ParkedCount parked) {
            // Failures count only where the total is known. It is not if a program has set nextDeviceName.
            senders.replaceAll((device, sender) -> sender.plus(parked.senders().getOrDefault(device, Sender.NONE)));
        }
        return senders;
    }
}
