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
    private static final long SLOW = 50;
    /** The number of consecutive slow or rejected kanban that indicates a problem with the rule itself. */
    private static final int STREAK = 3;
    /**
     * The maximum time that a rule may use in one turn. The limit matters when, for example, the preceding rule splits
     * a long list into one kanban per element.
     */
    private static final long MAX_IN_TURN = 2_000;
    /** Shorter waits are not reported. */
    static final long REPORT_AFTER = 5_000;

    private final RuleDefinition definition;
    /** When the rule began its current kanban, or {@link Long#MAX_VALUE} if it is not handling one. */
    private long startedAt = Long.MAX_VALUE;

    private long lastDuration;
    private long turnTime;
    private long pausedUntil;
    /** Since when the rule's timers have been held up, or {@link Long#MAX_VALUE} if they are not. */
    private long overdueSince = Long.MAX_VALUE;

    private long slowInARow;
    private long refusedInARow;
    private boolean hasSucceeded;
    private String reason = "";

    RuleHealth(RuleDefinition definition) {
        this.definition = definition;
    }

    synchronized void started(long now) {
        startedAt = now;
    }

    /**
     * Records that the rule has finished with a kanban.
     *
     * @param refusal why the rule rejected the kanban, or empty if it was handled
     */
    synchronized void finished(String refusal, long now) {
        lastDuration = now - startedAt;
        // Cap the time per kanban, because a single long duration may be a pause of the whole process.
        turnTime += Math.min(lastDuration, SLOW);
        startedAt = Long.MAX_VALUE;
        slowInARow = lastDuration > SLOW ? slowInARow + 1 : 0;
        pausedUntil = slowInARow >= STREAK ? now + lastDuration : 0;
        refusedInARow = refusal.isEmpty() ? 0 : refusedInARow + 1;
        hasSucceeded |= refusal.isEmpty();
        reason = refusal;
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
        return turnTime > MAX_IN_TURN;
    }

    synchronized void turnEnded() {
        turnTime = 0;
    }

    /**
     * Records whether the rule's timers are held up.
     *
     * @param overdue whether an output was due more than a minute ago and is still waiting for older kanban
     */
    synchronized void setOverdue(boolean overdue, long now) {
        overdueSince = overdue ? Math.min(overdueSince, now) : Long.MAX_VALUE;
    }

    /**
     * Returns the first problem that keeps the rule from evaluating its input, if any.
     *
     * @param unrouted whether the rule is paused because its exchange is missing or unbound
     */
    synchronized Optional<RuleTrouble> trouble(RuleInbox inbox, RuleOutbox outbox, boolean unrouted, long now) {
        if (!inbox.isReading()) {
            return trouble(RuleTrouble.Cause.NO_QUEUE, "it can't read its queue; if this lasts, check RabbitMQ");
        }
        if (unrouted) {
            return trouble(
                    RuleTrouble.Cause.NO_QUEUE,
                    "it waits until the service broker has set up its routes; see: aionctl get services");
        }
        if (outbox.dead.oldestAge() > REPORT_AFTER) {
            return trouble(
                    RuleTrouble.Cause.DEAD_FULL,
                    "the queue dead is full, and does not take what it gives up; empty it with: aionctl dead drop --all");
        }
        if (outbox.next.oldestAge() > REPORT_AFTER) {
            return trouble(
                    RuleTrouble.Cause.NEXT_FULL,
                    StuckQueue.NEXT_QUEUE_FULL + "; see: aionctl explain "
                            + definition.instance().service());
        }
        // An alarm that has never accepted a kanban is reported at its first rejection.
        if (refusedInARow >= (hasSucceeded || !definition.has(Trait.RAISES_ALARMS) ? STREAK : 1)) {
            return trouble(RuleTrouble.Cause.GIVES_UP, "it gives up each kanban (aionctl dead list): " + reason);
        }
        if (now - startedAt > REPORT_AFTER || (slowInARow >= STREAK && inbox.unhandled() >= STREAK)) {
            return trouble(
                    RuleTrouble.Cause.SLOW,
                    "it takes " + Math.max(lastDuration, now - startedAt)
                            + " ms for one kanban; simplify its expressions and patterns");
        }
        if (now - overdueSince > REPORT_AFTER) {
            return trouble(
                    RuleTrouble.Cause.UPSTREAM,
                    "its outputs are over a minute late, because older kanban still wait; see: aionctl get services");
        }
        return Optional.empty();
    }

    private Optional<RuleTrouble> trouble(RuleTrouble.Cause cause, String text) {
        return Optional.of(RuleTrouble.of(definition.instance(), cause, text));
    }
}
