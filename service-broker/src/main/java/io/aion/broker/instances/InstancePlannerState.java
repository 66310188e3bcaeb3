package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state that the planner keeps for one microservice instance. The planner decides what to start and stop. A run is
 * one execution of the instance, as a process or pod.
 *
 * <p>Each planning round modifies its own clone of this state. Losing the state in a restart of the service broker is
 * harmless: backoffs and counters are reset, and the rest is derived again from the observed runs.
 */
final class InstancePlannerState {
    /** The failures that determine the backoff, including those blamed on a kanban. */
    FailureState backoff = FailureState.NONE;
    /** The consecutive failed runs that are reported to the operator. */
    CrashStreak crashes = CrashStreak.NONE;
    /** Whether a requested restart is pending. */
    boolean restartPending;
    /**
     * The ID of the last run whose exit has been processed, by copy number. With {@code multiple}, several copies of an
     * instance run at once.
     */
    final Map<Integer, String> processedRunIds = new HashMap<>();
    /** The IDs of runs that were seen consuming their queue. */
    final Set<String> consumingRunIds = new HashSet<>();
    /** Whether the instance has been started. An {@code always} instance is kept running from then on. */
    boolean everStarted;
    /**
     * The fingerprint (digest) of the definition that was last started. It ensures that a {@code startup} instance
     * starts only once per definition.
     */
    Optional<String> lastFingerprint = Optional.empty();
    /** The interval from which {@code nextStartAt} was computed. */
    Optional<Duration> interval = Optional.empty();
    /** The next scheduled start. */
    Optional<Instant> nextStartAt = Optional.empty();
    /** The number of scheduled starts that were skipped because the instance was still running. */
    long skippedStarts;
    /** The number of starts after an unrequested exit. It is counted only for an {@code always} instance. */
    int restarts;
    /** How the last run ended. */
    Optional<Exit> lastExit = Optional.empty();
    /** Since when the queue of a removed instance has been empty. */
    Optional<Instant> emptySince = Optional.empty();

    InstancePlannerState() {}

    InstancePlannerState(InstancePlannerState other) {
        backoff = other.backoff;
        crashes = other.crashes;
        restartPending = other.restartPending;
        processedRunIds.putAll(other.processedRunIds);
        consumingRunIds.addAll(other.consumingRunIds);
        everStarted = other.everStarted;
        lastFingerprint = other.lastFingerprint;
        interval = other.interval;
        nextStartAt = other.nextStartAt;
        skippedStarts = other.skippedStarts;
        restarts = other.restarts;
        lastExit = other.lastExit;
        emptySince = other.emptySince;
    }

    /** Resets the backoff, the crash streak and the failures blamed on a kanban. */
    void forgetFailures() {
        backoff = FailureState.NONE;
        crashes = CrashStreak.NONE;
    }
}
