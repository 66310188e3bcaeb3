package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.HealthFacts.Instance;
import io.aion.spring.PipelineTrouble;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Derives all health alerts ("troubles") from the facts that AION's services report, as a pure function. Every display
 * of health uses this one list. The "board" is the live status of queues and instances, and "parked" messages are dead
 * letters.
 */
final class Troubles {

    /** How long an alert stays after the last dead or lost kanban. */
    static final long ALERT_RETENTION_MS = 300_000;

    private static final int MAX_ALERTS = 100;
    private static final int FAILURES_UNTIL_DOWN = 3;
    /** How long a failed instance must run to count as recovered, so that its alert does not flap with each restart. */
    private static final long RECOVERY_TIME_MS = 10_000;

    /** How long an instance may be obstructed (unable to start) before it counts as down. */
    private static final long OBSTRUCTED_TIMEOUT_MS = 30_000;
    /** The startup timeout is long, because pulling a large image takes minutes. */
    private static final long STARTUP_TIMEOUT_MS = 300_000;
    /**
     * How long queue lengths may be missing before an alert. RabbitMQ is polled every 5 s, so this tolerates one missed
     * response.
     */
    private static final long QUEUE_LENGTHS_TIMEOUT_MS = 12_000;
    /**
     * The report age at which a worker counts as unreachable. Checking for the state {@code away} is not enough,
     * because a worker whose generated services.yml is invalid reports another state.
     */
    private static final long UNREACHABLE_AFTER_MS = 30_000;

    private static final int DISK_FULL_WARNING_HOURS = 24;
    /** The states in which a worker (a managed device) does not get its part, the services.yml generated for it. */
    private static final Set<String> NO_PART_STATES = Set.of("refused", "held", "removed");
    /** The alerts that depend on the live status. They are carried over while that status is unavailable. */
    private static final Set<String> LIVE_STATUS_CODES =
            Set.of("stuck", "outage", "cant-judge", "behind", "dead", "warning");

    private final List<DeviceTrouble> alerts = new ArrayList<>();

    private Troubles() {}

    /**
     * Returns the alerts of this device and then those of its workers, the most severe first.
     *
     * @param homeAlerts the alerts from {@link HomeWatch}
     * @param previousAlerts the previous result. An alert that is still present keeps its start time. The alerts in
     *     {@link #LIVE_STATUS_CODES} are carried over while the live status is unavailable
     */
    static List<DeviceTrouble> evaluate(
            HealthFacts facts, List<DeviceTrouble> homeAlerts, List<DeviceTrouble> previousAlerts, Instant now) {
        Troubles collector = new Troubles();
        collector.checkMicroservices(facts);
        collector.checkBroker(facts.broker());
        // room() is the report on remaining queue and disk space.
        collector.alerts.addAll(DiskSpaceTroubles.of(facts.broker().room()));
        collector.checkLiveStatus(facts.board(), facts.parked());
        collector.checkOtherServices(facts);
        collector.alerts.addAll(homeAlerts);
        // silent() lists the services that did not respond. uncountedMs() is null while RabbitMQ reports queue lengths.
        boolean isLiveStatusUnknown =
                facts.silent().containsKey("status-kanban") || facts.board().uncountedMs() != null;
        Map<List<String>, String> startTimes = new HashMap<>();
        for (DeviceTrouble previous : previousAlerts) {
            startTimes.put(previous.identity(), previous.since());
            collector.addIf(
                    isLiveStatusUnknown && previous.worker().isEmpty() && LIVE_STATUS_CODES.contains(previous.code()),
                    previous);
        }
        Map<List<String>, DeviceTrouble> alertsByIdentity = new LinkedHashMap<>();
        collector.alerts.forEach(alert -> alertsByIdentity.putIfAbsent(alert.identity(), alert));
        return alertsByIdentity.values().stream()
                .map(alert -> alert.since().isEmpty()
                        ? alert.withStart(startTimes.getOrDefault(alert.identity(), now.toString()))
                        : alert)
                .sorted(Comparator.comparing(
                                (DeviceTrouble alert) -> !alert.worker().isEmpty())
                        .thenComparing(DeviceTrouble::kind))
                .limit(MAX_ALERTS)
                .toList();
    }

    /**
     * Returns the alerts that affect this device's pipeline, the most severe first. Dead letters count only for a while
     * after their number has grown.
     *
     * @param deadLetterAlert the alert for the microservice that most recently produced dead letters
     */
    static List<DeviceTrouble> pipelineAlerts(
            List<DeviceTrouble> allAlerts,
            DeviceTrouble deadLetterAlert,
            long deadLetterCount,
            long msSinceLastDeadLetter) {
        List<DeviceTrouble> result = new ArrayList<>(allAlerts);
        result.removeIf(alert -> !alert.worker().isEmpty() || !alert.kind().harmsPipeline());
        if (deadLetterCount > 0 && msSinceLastDeadLetter < ALERT_RETENTION_MS) {
            result.addFirst(deadLetterAlert);
        }
        return result;
    }

    /** Returns the least healthy instance of each microservice. */
    static Collection<Instance> worstInstances(HealthFacts facts) {
        Map<String, Instance> worst = new LinkedHashMap<>();
        for (Instance instance : facts.broker().instances()) {
            worst.merge(instance.service(), instance, BinaryOperator.minBy(Comparator.comparing(Troubles::kindOf)));
        }
        return worst.values();
    }

    /**
     * Classifies an instance. {@link PipelineTrouble} lists the most severe kind first, so the smallest is the worst.
     */
    private static PipelineTrouble kindOf(Instance instance) {
        // failures() counts consecutive failures, and forMs() is how long the instance has been in its condition.
        boolean keepsFailing = instance.failures() >= FAILURES_UNTIL_DOWN;
        PipelineTrouble defaultKind = instance.failures() > 1 ? PipelineTrouble.CRASHING : PipelineTrouble.NONE;
        return switch (instance.condition()) {
            case FAILED -> PipelineTrouble.DOWN;
            case BACKING_OFF -> keepsFailing ? PipelineTrouble.DOWN : defaultKind;
            case OBSTRUCTED ->
                keepsFailing || instance.forMs() >= OBSTRUCTED_TIMEOUT_MS ? PipelineTrouble.DOWN : defaultKind;
            case STARTING ->
                keepsFailing || instance.forMs() >= STARTUP_TIMEOUT_MS ? PipelineTrouble.DOWN : defaultKind;
            case RUNNING -> keepsFailing && instance.forMs() < RECOVERY_TIME_MS ? PipelineTrouble.DOWN : defaultKind;
            case RESTING -> defaultKind;
            case NOT_HANDLING -> instance.failures() > 1 ? defaultKind : PipelineTrouble.STUCK;
            case OUTAGE -> instance.failures() > 1 ? defaultKind : PipelineTrouble.OUTAGE;
            case CANT_JUDGE -> PipelineTrouble.CANT_JUDGE;
        };
    }

    private void checkMicroservices(HealthFacts facts) {
        for (Instance worstInstance : worstInstances(facts)) {
            String name = worstInstance.service();
            PipelineTrouble kind = kindOf(worstInstance);
            // Rules (built-in processing steps) run inside status-kanban. If status-kanban is down, the alert about it
            // already covers the rules.
            boolean isSecondary = worstInstance.cause().equals("rule-not-run")
                    && facts.silent().containsKey("status-kanban");
            if (kind != PipelineTrouble.NONE && !isSecondary) {
                List<PipelineTrouble> kinds = facts.broker().instances().stream()
                        .filter(instance -> instance.service().equals(name))
                        .map(Troubles::kindOf)
                        .toList();
                double affectedCount = Collections.frequency(kinds, kind);
                double instanceNumber = worstInstance.number();
                // cure() is the suggested fix.
                alerts.add(kind.createAlert(name, worstInstance.reason())
                        .withCause(worstInstance.cause(), worstInstance.cure())
                        .withFigures(Map.of("number", instanceNumber, "affected", affectedCount, "instances", (double)
                                kinds.size())));
            } else if (facts.board().traffic().stream()
                    .anyMatch(traffic -> traffic.growing() && traffic.service().equals(name))) {
                alerts.add(PipelineTrouble.BEHIND.createAlert(name, ""));
            }
        }
    }

    private void checkBroker(HealthFacts.Broker broker) {
        addIf(!broker.blocked().isEmpty(), PipelineTrouble.BLOCKED.createAlert("", broker.blocked()));
        addIf(!broker.fileError().isEmpty(), PipelineTrouble.REFUSED_FILE.createAlert("", broker.fileError()));
        if (broker.rollout() instanceof HealthFacts.StoppedRollout(String summary, Instant stoppedAt)) {
            alerts.add(PipelineTrouble.ROLLOUT.createAlert("", summary).withStart(stoppedAt.toString()));
        }
        for (HealthFacts.Worker worker : broker.workers()) {
            String name = worker.name();
            if (worker.state().equals("away") || worker.ageMs() > UNREACHABLE_AFTER_MS) {
                alerts.add(PipelineTrouble.AWAY
                        .createAlert("", "the master receives no reports from this worker")
                        .withWorker(name));
            } else {
                addIf(
                        NO_PART_STATES.contains(worker.state()),
                        PipelineTrouble.NO_PART.createAlert("", worker.why()).withWorker(name));
                worker.troubles().forEach(alert -> alerts.add(alert.withWorker(name)));
            }
        }
    }

    private void checkLiveStatus(HealthFacts.Board board, Map<String, HealthFacts.ParkedCount> deadLetters) {
        addIf(
                board.lostAgoMs() instanceof Long agoMs && agoMs < ALERT_RETENTION_MS,
                PipelineTrouble.LOST.createAlert("", ""));
        if (board.uncountedMs() instanceof Long missingForMs && missingForMs >= QUEUE_LENGTHS_TIMEOUT_MS) {
            alerts.add(PipelineTrouble.UNKNOWN.createAlert("RabbitMQ", "it does not report its queue lengths"));
        }
        addIf(
                !board.redisWorks(),
                PipelineTrouble.UNKNOWN.createAlert(
                        "Redis",
                        "AION can't save the state of the rules in services.yml, such as running totals and active alarms"));
        addIf(
                board.ruleStorage().noReplica(),
                PipelineTrouble.NO_REPLICA.createAlert(
                        "Redis",
                        "a failover would lose the latest state of the rules in services.yml, such as running totals and active alarms"));
        board.ruleStorage()
                .stateLosses()
                .forEach((rule, time) -> alerts.add(PipelineTrouble.STATE_LOST
                        .createAlert(
                                rule,
                                "Redis lost this rule's latest state and returned an older one. Check whether the rule's totals and alarms are still correct")
                        .withStart(time.toString())));
        for (HealthFacts.MissedCycle cycle : board.cycles()) {
            String reason = cycle.onTime()
                    + " % of its kanban are delivered on time (before the next kanban is due), but the goal is "
                    + cycle.goal() + " %";
            alerts.add(PipelineTrouble.CYCLE
                    .createAlert(cycle.service(), reason)
                    .withCause(cycle.cause(), "")
                    .withFigures(Map.of("onTime", cycle.onTime(), "goal", cycle.goal())));
        }
        board.warnings().forEach((service, reason) -> alerts.add(PipelineTrouble.WARNING.createAlert(service, reason)));
        String hint = "'aionctl dead list' shows ";
        addIf(board.parked() > 0 && deadLetters.isEmpty(), PipelineTrouble.DEAD.createAlert("", hint + board.parked()));
        deadLetters.forEach((name, details) -> alerts.add(PipelineTrouble.DEAD
                .createAlert(name, hint + details.count() + ". The last reason: " + details.reason())
                .withFigures(Map.of("count", (double) details.count()))));
    }

    private void checkOtherServices(HealthFacts facts) {
        facts.silent().forEach((service, reason) -> alerts.add(PipelineTrouble.UNKNOWN.createAlert(service, reason)));
        for (var pageProblems :
                List.of(facts.avis().pageProblems(), facts.broker().refusedPages())) {
            pageProblems.forEach(
                    (page, reason) -> alerts.add(PipelineTrouble.PAGE.createAlert("page " + page, reason)));
        }
        if (facts.log() instanceof HealthFacts.Log(long seconds, String message) && !message.isEmpty()) {
            alerts.add(PipelineTrouble.LOG_BEHIND.createAlert("", message).withFigures(Map.of("seconds", (double)
                    seconds)));
        }
        // staysAtPercent() is the disk usage that remains after a sweep; null unless it is too high.
        if (facts.disk().staysAtPercent() instanceof Double percent) {
            String reason = "the data-sweeper's cleanup rules do not delete enough files";
            alerts.add(PipelineTrouble.DISK.createAlert("", reason).withFigures(Map.of("percent", percent)));
        } else if (facts.disk().hoursUntilFull() instanceof Double hours && hours <= DISK_FULL_WARNING_HOURS) {
            alerts.add(PipelineTrouble.DISK_FILLS.createAlert("", "").withFigures(Map.of("hours", hours)));
        }
    }

    private void addIf(boolean condition, DeviceTrouble trouble) {
        if (condition) {
            alerts.add(trouble);
        }
    }
}
