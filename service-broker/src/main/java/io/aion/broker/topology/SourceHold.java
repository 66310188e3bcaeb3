package io.aion.broker.topology;

import io.aion.broker.topology.TopologyEffects.TopologyResult;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.services.change.MovedEdges.Rejection;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a services.yml that {@linkplain MovedEdges moves an edge}, that is, reroutes kanban between microservices.
 * The change has four steps:
 *
 * <ul>
 *   <li>Hold back the new kanban of the sources (the microservices upstream of the change) in a queue.
 *   <li>Wait until the kanban on the old path have been handled.
 *   <li>Let the file take effect.
 *   <li>Release the held kanban to the new routes.
 * </ul>
 *
 * <p>Only the topology thread uses this class.
 */
final class SourceHold {

    /** How long until all queue counts are fresh. RabbitMQ updates each every 5 s, but not simultaneously. */
    private static final Duration STATISTICS_DELAY = Duration.ofSeconds(10);

    /** How long a sender may still retry a rejected kanban. Clients retry within 5 s. */
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(8);
    /** The maximum wait for users' programs. It is short, because the change may be meant to bypass a stuck program. */
    private static final Duration PROGRAM_TIMEOUT = Duration.ofMinutes(1);

    /**
     * The maximum wait for AION's own parts: its routes, and its rules (microservices that run inside AION). These
     * parts recover by themselves after an outage.
     */
    private static final Duration INTERNAL_TIMEOUT = Duration.ofMinutes(3);

    /**
     * The maximum wait for the rules to adopt the new file. Rules need the file, because they pass kanban to each other
     * directly. They run in the service status-kanban. If they have not adopted the file in time, that service must be
     * down or paused. It will then read the file before it handles its next kanban.
     */
    private static final Duration RULE_UPDATE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Delays the release until the next reconciliation, because the file may have taken effect during the current one.
     */
    private static final Duration RELEASE_DELAY = Duration.ofMillis(500);

    /** What the change is waiting for. */
    private enum HoldPhase {
        NONE,
        /** A disk buffer on the old path must empty. */
        SPILLED,
        /** Senders must stop retrying rejected kanban. */
        REFUSED,
        /** The hold must be set up. */
        CLOSING,
        /** The old path must empty. */
        DRAINING,
        /** The held kanban must be sent on. */
        RELEASING
    }

    private final TopologyEffects effects;
    private final BypassedBacklogs bypassedBacklogs;
    private final InstantSource clock;
    private final Duration newQueuePause;

    private HoldPhase phase = HoldPhase.NONE;
    private Instant waitStart = Instant.EPOCH;
    /** When the release last waited for the routes. The rules can adopt the new file only after that. */
    private Instant lastRouteWaitAt = Instant.EPOCH;
    /**
     * The backlog of each microservice at the start of the wait. The wait is extended as long as the backlogs of rules
     * keep shrinking.
     */
    private Map<String, Long> initialBacklogs = Map.of();

    /** The last time at which a queue may have rejected a kanban. */
    private final Map<Rejection, Instant> lastRejectedAt = new HashMap<>();
    /** Whether the last release stopped before it had sent on all held kanban. */
    private boolean isPartlyReleased;

    SourceHold(
            TopologyEffects effects, BypassedBacklogs bypassedBacklogs, InstantSource clock, Duration newQueuePause) {
        this.effects = effects;
        this.bypassedBacklogs = bypassedBacklogs;
        this.clock = clock;
        this.newQueuePause = newQueuePause;
    }

    /** Records where kanban may be rejected now, and returns all rejections whose sender may still be retrying. */
    Set<Rejection> trackRejections(Set<Rejection> current) {
        current.forEach(rejection -> lastRejectedAt.put(rejection, clock.instant()));
        lastRejectedAt.values().removeIf(last -> last.plus(RETRY_WINDOW).isBefore(clock.instant()));
        return Set.copyOf(lastRejectedAt.keySet());
    }

    /**
     * Returns whether the previous change must be completed before the next one. For example, an interrupted release
     * must be retried on the same routes, since some receivers may already have the kanban.
     */
    boolean mustRelease(HoldPlan plan, MovedEdges nextMove) {
        return isPartlyReleased || bypassedBacklogs.isWaitingForRoutes() || plan.isHoldingOtherThan(nextMove.sources());
    }

    /**
     * Takes the next step in draining the old path, and returns whether the new file may take effect. If a wait times
     * out, the change goes ahead, and the operator gets an alert.
     */
    boolean drain(HoldPlan plan, MovedEdges movedEdges, ServicesFile file) throws IOException, InterruptedException {
        if (movedEdges.awaitsSpill()) {
            phase = HoldPhase.SPILLED;
            return false;
        }
        boolean isHolding = phase == HoldPhase.CLOSING || phase == HoldPhase.DRAINING;
        // Before the hold starts, let senders finish retrying kanban that a full queue rejected. A sender's other
        // receivers may already have such a kanban, and they recognize the retry as a duplicate only if it takes the
        // same path.
        if (!isHolding && rejectedSenders().anyMatch(movedEdges.senders()::contains) && !plan.hasHoldQueue()) {
            if (!enterAndCheckElapsed(HoldPhase.REFUSED, INTERNAL_TIMEOUT)) {
                return false;
            }
            bypassedBacklogs.raiseAlert(
                    movedEdges.senders(),
                    "A queue downstream of this microservice stayed at least half full while AION waited to change a route");
        }
        if (movedEdges.sources().isEmpty()) {
            return true;
        }
        if (!plan.isHoldingAll(movedEdges.sources())) {
            execute(plan.planHold(movedEdges.sources(), clock.instant().minus(newQueuePause)));
            if (!enterAndCheckElapsed(HoldPhase.CLOSING, INTERNAL_TIMEOUT)) {
                return false;
            }
            bypassedBacklogs.raiseAlert(
                    movedEdges.sources(),
                    "AION could not pause the delivery of this microservice's output before a route change");
            return true;
        }
        // The hold is in place. Wait until the microservices on the old path have finished their backlogs.
        Map<String, Long> currentBacklogs =
                plan.backlogs(movedEdges.intermediates(), file, clock.instant().minus(STATISTICS_DELAY));
        if (!enterAndCheckElapsed(HoldPhase.DRAINING, STATISTICS_DELAY)) {
            initialBacklogs = currentBacklogs;
            return false;
        }
        if (currentBacklogs.keySet().stream().allMatch(bypassedBacklogs::hasOutage)) {
            // No microservice is busy, except those that report an outage.
            bypassedBacklogs.raiseAlert(
                    currentBacklogs.keySet(),
                    "The microservice reports an outage, such as an unreachable database, and could not empty its queue before a route change");
            return true;
        }
        boolean isAnyProgramBusy = currentBacklogs.keySet().stream()
                .flatMap(name -> file.microservice(name).stream())
                .anyMatch(service -> !service.isRule());
        if (!enterAndCheckElapsed(HoldPhase.DRAINING, isAnyProgramBusy ? PROGRAM_TIMEOUT : INTERNAL_TIMEOUT)) {
            return false;
        }
        // Only rules are busy and a backlog has shrunk, so wait for another period.
        if (!isAnyProgramBusy
                && initialBacklogs.entrySet().stream()
                        .anyMatch(earlier -> currentBacklogs.getOrDefault(earlier.getKey(), 0L) < earlier.getValue())) {
            initialBacklogs = currentBacklogs;
            waitStart = clock.instant();
            return false;
        }
        currentBacklogs.forEach((name, remaining) -> bypassedBacklogs.raiseAlert(
                Set.of(name),
                "The microservice still had " + remaining
                        + " kanban queued when the time limit for a route change expired"));
        return true;
    }

    /**
     * Takes the next step in ending a hold, and returns whether to run again immediately. It waits for the new routes
     * and for the rules, sends the held kanban on, and then removes the hold.
     *
     * @param areRoutesPending whether the routes on RabbitMQ still differ from those in the file
     * @param rulesUpdated whether the rules have adopted the current file
     */
    boolean release(HoldPlan plan, boolean areRoutesPending, BooleanSupplier rulesUpdated, ServicesFile file)
            throws IOException, InterruptedException {
        // Without a queue of held kanban or a backlog that waits for the new routes, only the cleanup remains.
        if (!plan.hasHoldQueue() && !bypassedBacklogs.isWaitingForRoutes()) {
            reset();
            return execute(plan.planRemoval());
        }
        if (!enterAndCheckElapsed(HoldPhase.RELEASING, areRoutesPending ? INTERNAL_TIMEOUT : RELEASE_DELAY)) {
            lastRouteWaitAt = clock.instant();
            return false;
        }
        if (lastRouteWaitAt.plus(RULE_UPDATE_TIMEOUT).isAfter(clock.instant())
                && file.microservices().values().stream().anyMatch(Microservice::isRule)
                && !rulesUpdated.getAsBoolean()) {
            return false;
        }
        bypassedBacklogs.onRoutesSwitched();
        if (!plan.hasHoldQueue()) {
            return true;
        }
        TopologyResult result = effects.releaseHeld(file, () -> execute(plan.planRelease()));
        isPartlyReleased = !result.waitReasons().isEmpty();
        if (isPartlyReleased) {
            return result.changeCount() > 0;
        }
        return !plan.planRelease().isEmpty() || execute(plan.planRemoval());
    }

    /** Describes the change in progress for the operator. */
    List<String> describePending() {
        if (phase == HoldPhase.SPILLED) {
            return List.of(
                    "a route change in services.yml takes effect only after the kanban buffered on disk for the previous route are delivered");
        }
        if (phase == HoldPhase.REFUSED) {
            return List.of("a change of services.yml waits for free space in a queue downstream of "
                    + rejectedSenders().collect(Collectors.joining(", ")));
        }
        return phase == HoldPhase.NONE
                ? List.of()
                : List.of("a route in services.yml has changed: new kanban wait in the queue " + Names.HOLD_QUEUE
                        + " until the kanban already in transit have been processed");
    }

    /**
     * Restarts the current wait. Call this while RabbitMQ blocks publishers, because no kanban can be finished then.
     */
    void restartWait() {
        waitStart = clock.instant();
    }

    /** Resets the state, so that all waits start over. */
    void reset() {
        bypassedBacklogs.onRoutesSwitched();
        phase = HoldPhase.NONE;
        isPartlyReleased = false;
    }

    private Stream<String> rejectedSenders() {
        return lastRejectedAt.keySet().stream().map(Rejection::sender).distinct();
    }

    /**
     * Enters the phase, and returns whether the phase has lasted for the given time. The timer restarts only if the
     * phase changes.
     */
    private boolean enterAndCheckElapsed(HoldPhase newPhase, Duration duration) {
        if (phase != newPhase) {
            phase = newPhase;
            waitStart = clock.instant();
        }
        return !waitStart.plus(duration).isAfter(clock.instant());
    }

    /** Executes the actions, and returns whether any of them changed something. */
    private boolean execute(List<TopologyAction> actions) throws IOException, InterruptedException {
        return effects.execute("held kanban", actions, effects::mayAct).changeCount() > 0;
    }
}
