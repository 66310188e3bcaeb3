package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.WorkerHealth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private final Map<String, Tally> services = new HashMap<>();
    /** The previous dead-letter counts. Null until first read, so that old dead letters do not count as new. */
    private @Nullable Map<String, HealthFacts.Parked> lastParked;

    /** The current number of dead letters; -1 until first read. */
    private long deadCount = -1;

    private long deadLettered;
    private long lastDeadAt = -Troubles.RECENT_MS;
    private DeviceTrouble deadLetterAlert = PipelineTrouble.GIVES_UP.createAlert("", "");
    private DeviceTrouble worstAlert = HEALTHY;
    private long worstSince;

    /** Sums per-instance counters, allowing for resets when a process restarts. */
    private static final class Counter {

        private final Map<Integer, Long> last = new HashMap<>();
        private long total;

        private void update(int number, long value) {
            long before = last.getOrDefault(number, 0L);
            total += value < before ? value : value - before;
            last.put(number, value);
        }
    }

    private static final class Tally {

        private final Counter handled = new Counter();
        private final Counter sent = new Counter();
        private final Counter work = new Counter();
        private final Counter restarts = new Counter();
        private final Counter errors = new Counter();
        private long deadLettered;
        private long waiting;
    }

    /** Updates the counters, and builds the health report from the facts and their alerts. */
    WorkerHealth health(HealthFacts facts, List<DeviceTrouble> troubles, long now) {
        // The counts are complete if RabbitMQ reports its queue lengths and these three services respond.
        boolean complete = facts.board().uncountedMs() == null
                && Stream.of("service-broker", "status-kanban", "avis-backend").noneMatch(facts.silent()::containsKey);
        count(facts);
        if (complete) {
            countParked(facts, now);
        }
        List<DeviceTrouble> pipelineAlerts =
                Troubles.pipelineAlerts(troubles, deadLetterAlert, deadCount, now - lastDeadAt);
        DeviceTrouble worst = pipelineAlerts.isEmpty() ? HEALTHY : pipelineAlerts.getFirst();
        worstSince = worst.identity().equals(worstAlert.identity()) ? worstSince : now;
        worstAlert = worst;
        return new WorkerHealth(
                now,
                complete,
                worst.kind().severity(),
                worst.code(),
                worst.subject(),
                worst.text(),
                worst.reason(),
                now - worstSince,
                facts.board().waiting(),
                Math.max(0, deadCount),
                facts.board().lost(),
                deadLettered,
                Troubles.worstInstances(facts).stream()
                        .map(one -> service(one, pipelineAlerts))
                        .sorted(Comparator.comparing(one -> PipelineTrouble.ofCode(one.trouble())))
                        .limit(MAX_SERVICES)
                        .toList(),
                troubles);
    }

    private void count(HealthFacts facts) {
        Set<String> names = new HashSet<>();
        for (HealthFacts.Instance instance : facts.broker().instances()) {
            names.add(instance.service());
            Tally tally = services.computeIfAbsent(instance.service(), _ -> new Tally());
            tally.restarts.update(instance.number(), instance.restarts());
            // Error lines are counted per microservice, not per instance, so they use the dummy instance number 0.
            tally.errors.update(0, facts.avis().errorLines().getOrDefault(instance.service(), 0L));
            tally.waiting = 0;
        }
        services.keySet().retainAll(names);
        for (HealthFacts.Traffic traffic : facts.board().traffic()) {
            if (services.get(traffic.service()) instanceof Tally tally) {
                tally.handled.update(traffic.number(), traffic.in());
                tally.sent.update(traffic.number(), traffic.out());
                tally.work.update(traffic.number(), traffic.workMicros());
                tally.waiting += traffic.waiting();
            }
        }
    }

    /** Counts the new dead letters, and points the dead-letter alert at the microservice that has the most new ones. */
    private void countParked(HealthFacts facts, long now) {
        if (deadCount >= 0 && facts.board().parked() > deadCount) {
            deadLettered += facts.board().parked() - deadCount;
            lastDeadAt = now;
        }
        deadCount = facts.board().parked();
        // The per-service counts may omit some dead letters. If none of them has grown, keep the previous alert: the
        // cause is probably the same.
        long maxGrowth = 0;
        for (Map.Entry<String, HealthFacts.Parked> entry : facts.parked().entrySet()) {
            HealthFacts.Parked before = lastParked == null ? null : lastParked.get(entry.getKey());
            long growth = entry.getValue().count() - (before == null ? 0L : before.count());
            if (growth > 0 && services.get(entry.getKey()) instanceof Tally tally) {
                tally.deadLettered += lastParked == null ? 0 : growth;
                if (growth > maxGrowth) {
                    maxGrowth = growth;
                    deadLetterAlert = PipelineTrouble.GIVES_UP.createAlert(
                            entry.getKey(), entry.getValue().reason());
                }
            }
        }
        // If there are dead letters but the map is empty, the per-service counts were not read. Keep the old counts in
        // that case.
        if (deadCount == 0 || !facts.parked().isEmpty()) {
            lastParked = facts.parked();
        }
    }

    private WorkerHealth.Service service(HealthFacts.Instance worst, List<DeviceTrouble> pipelineAlerts) {
        Tally tally = services.getOrDefault(worst.service(), new Tally());
        DeviceTrouble trouble = pipelineAlerts.stream()
                .filter(alert -> alert.subject().equals(worst.service()))
                .findFirst()
                .orElse(PipelineTrouble.NONE.createAlert("", worst.reason()));
        return new WorkerHealth.Service(
                worst.service(),
                worst.state(),
                trouble.code(),
                trouble.reason(),
                tally.waiting,
                tally.handled.total,
                tally.sent.total,
                tally.deadLettered,
                tally.work.total,
                tally.restarts.total,
                tally.errors.total);
    }
}
