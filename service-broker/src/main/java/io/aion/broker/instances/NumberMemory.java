package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What has to be remembered of one number from one plan to the next. Losing it (a restart of the service broker) costs no
 * instance: pauses start again at the first, and what runs tells the rest. Each plan changes only a copy of its own.
 */
final class NumberMemory {
    /** Failures that still count. */
    Trouble trouble = Trouble.NONE;
    /** Runs that failed one after the other. */
    CrashStreak crashes = CrashStreak.NONE;
    /** Whether a person has asked for a start that is still to come. */
    boolean restartAsked;
    /** The run of each copy whose end has been dealt with. */
    final Map<Integer, String> taken = new HashMap<>();
    /** Runs that were seen to read their queue. */
    final Set<String> connected = new HashSet<>();
    /** Whether an {@code always} one has been started and so is kept. */
    boolean kept;
    /** Fingerprint with which it was started because AION is up. */
    Optional<String> startedAs = Optional.empty();
    /** For which {@code nextDue} was made. */
    Optional<Duration> interval = Optional.empty();
    /** Next due time. */
    Optional<Instant> nextDue = Optional.empty();
    /** Due times at which it still ran. */
    long skipped;
    /** Starts that followed an end nobody asked for. */
    int restarts;
    /** How it last ended. */
    Optional<Exit> lastExit = Optional.empty();
    /** Since when the queue of a removed one has been seen empty. */
    Optional<Instant> emptySince = Optional.empty();

    NumberMemory() {}

    NumberMemory(NumberMemory from) {
        trouble = from.trouble;
        crashes = from.crashes;
        restartAsked = from.restartAsked;
        taken.putAll(from.taken);
        connected.addAll(from.connected);
        kept = from.kept;
        startedAs = from.startedAs;
        interval = from.interval;
        nextDue = from.nextDue;
        skipped = from.skipped;
        restarts = from.restarts;
        lastExit = from.lastExit;
        emptySince = from.emptySince;
    }

    /** Earlier failures no longer count, neither for the pause nor against a kanban. */
    void forgetFailures() {
        trouble = Trouble.NONE;
        crashes = CrashStreak.NONE;
    }
}
