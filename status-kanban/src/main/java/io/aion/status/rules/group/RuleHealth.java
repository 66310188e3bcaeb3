package io.aion.status.rules.group;

import io.aion.catalog.Trait;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.StuckQueue;
import java.util.Optional;

/**
 * Tracks the health of one instance of a rule, a built-in processing step such as an alarm. Times are in milliseconds.
 *
 * <p>Connected rules form a {@link RuleGroup} and share one thread, so a slow rule delays the others. A <em>turn</em>
 * is one pass of that thread's loop. The group's thread updates this object, and any thread may read it.
 */
final class RuleHealth {

    /** The handling time above which a kanban counts as slow. A normal kanban takes microseconds. */
    private static final long SLOW_MILLIS = 50;
    /** The number of consecutive slow or rejected kanban that indicates a problem with the rule itself. */
    private static final int STREAK_THRESHOLD = 3;
    /**
     * The maximum time that a rule may use in one turn. The limit matters when, for example, the preceding rule splits
     * a long list into one kanban per element.
     */
    private static final long MAX_TURN_MILLIS = 2_000;
    /** How long a delay must last before it is reported as a problem. */
    static final long REPORT_AFTER_MILLIS = 5_000;

    private final RuleDefinition definition;
    /** When the rule began its current kanban, or {@link Long#MAX_VALUE} if it is not handling one. */
    private long startedAt = Long.MAX_VALUE;

    private long lastDurationMillis;
    private long millisUsedInTurn;
    private long pausedUntil;
    /** Since when the rule's timers have been held up, or {@link Long#MAX_VALUE} if they are not. */
    private long overdueSince = Long.MAX_VALUE;

    private long slowStreak;
    private long rejectedStreak;
    private boolean hasSucceeded;
    private String lastRejection = "";

    RuleHealth(RuleDefinition definition) {
        this.definition = definition;
    }

    synchronized void recordStart(long now) {
        startedAt = now;
    }

    /**
     * Records that the rule has finished with a kanban.
     *
     * @param rejection why the rule rejected the kanban, or empty if it was handled
     */
    synchronized void recordEnd(String rejection, long now) {
        lastDurationMillis = now - startedAt;
        // Cap the time per kanban, because a single long duration may be a pause of the whole process.
        millisUsedInTurn += Math.min(lastDurationMillis, SLOW_MILLIS);
        startedAt = Long.MAX_VALUE;
        slowStreak = lastDurationMillis > SLOW_MILLIS ? slowStreak + 1 : 0;
        // A repeatedly slow rule pauses for as long as its last kanban took.
        pausedUntil = slowStreak >= STREAK_THRESHOLD ? now + lastDurationMillis : 0;
        rejectedStreak = rejection.isEmpty() ? 0 : rejectedStreak + 1;
        hasSucceeded |= rejection.isEmpty();
        lastRejection = rejection;
    }

    /** Returns whether the rule must pause. A slow rule leaves half of the thread's time to the rest of its group. */
    synchronized boolean isPaused(long now) {
        return now < pausedUntil;
    }

    /**
     * Returns whether the rule has used up its time in this turn. Further kanban from the preceding rule then go to the
     * rule's RabbitMQ queue, so that the group can do its other work.
     */
    synchronized boolean hasUsedUpTurn() {
        return millisUsedInTurn > MAX_TURN_MILLIS;
    }

    synchronized void onTurnEnded() {
        millisUsedInTurn = 0;
    }

    /**
     * Records whether the rule's timers are held up.
     *
     * @param isOverdue whether an output was due more than a minute ago and is still waiting for older kanban
     */
    synchronized void setOverdue(boolean isOverdue, long now) {
        overdueSince = isOverdue ? Math.min(overdueSince, now) : Long.MAX_VALUE;
    }

    /**
     * Returns the first problem that keeps the rule from evaluating its input, if any.
     *
     * @param isUnrouted whether the rule is paused because its exchange is missing or unbound
     */
    synchronized Optional<RuleTrouble> findTrouble(RuleInbox inbox, RuleOutbox outbox, boolean isUnrouted, long now) {
        if (!inbox.isReading()) {
            return troubleOf(
                    RuleTrouble.Cause.NO_QUEUE, "the rule can't read its queue; if this lasts, check RabbitMQ");
        }
        if (isUnrouted) {
            return troubleOf(
                    RuleTrouble.Cause.NO_QUEUE,
                    "the rule is waiting for the service broker to set up its routes; see: aionctl get services");
        }
        if (outbox.toDeadLetters.oldestAgeMillis() > REPORT_AFTER_MILLIS) {
            return troubleOf(
                    RuleTrouble.Cause.DEAD_FULL,
                    "the dead-letter queue is full, so this rule cannot move failed kanban there. Empty that queue"
                            + " with: aionctl dead drop --all");
        }
        if (outbox.toNext.oldestAgeMillis() > REPORT_AFTER_MILLIS) {
            return troubleOf(
                    RuleTrouble.Cause.NEXT_FULL,
                    StuckQueue.NEXT_QUEUE_FULL + "; see: aionctl explain "
                            + definition.instance().service());
        }
        // An alarm that has never accepted a kanban is reported at its first rejection.
        if (rejectedStreak >= (hasSucceeded || !definition.has(Trait.RAISES_ALARMS) ? STREAK_THRESHOLD : 1)) {
            return troubleOf(
                    RuleTrouble.Cause.GIVES_UP,
                    "the rule moves every kanban to the dead-letter queue (see 'aionctl dead list'). Last reason: "
                            + lastRejection);
        }
        if (now - startedAt > REPORT_AFTER_MILLIS
                || (slowStreak >= STREAK_THRESHOLD && inbox.unhandledCount() >= STREAK_THRESHOLD)) {
            return troubleOf(
                    RuleTrouble.Cause.SLOW,
                    "the rule takes " + Math.max(lastDurationMillis, now - startedAt)
                            + " ms for one kanban; simplify its expressions and patterns");
        }
        if (now - overdueSince > REPORT_AFTER_MILLIS) {
            return troubleOf(
                    RuleTrouble.Cause.UPSTREAM,
                    "the rule's outputs are over a minute late, because older kanban are still waiting; see: aionctl get services");
        }
        return Optional.empty();
    }

    private Optional<RuleTrouble> troubleOf(RuleTrouble.Cause cause, String text) {
        return Optional.of(RuleTrouble.of(definition.instance(), cause, text));
    }
}
