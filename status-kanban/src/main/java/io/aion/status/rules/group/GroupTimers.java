package io.aion.status.rules.group;

import io.aion.catalog.Trait;
import io.aion.rules.StateEntry;
import io.aion.status.rules.journal.LinkedRule;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.Map;

/**
 * Advances the clocks of a group's rules and fires their timers while no kanban arrive. A timer, such as the end of a
 * window or of an alarm's delay, is held back while older kanban may still be on their way to the rule.
 *
 * <p>A rule is a built-in microservice, such as an alarm. A group is a set of connected rule instances (members) that
 * run on one thread. A draining member was removed from services.yml and only works off its queue, so its timers do not
 * fire.
 *
 * <p>Times are in milliseconds. The parameter {@code now} is the {@link Uptime}. Timers use the rule's own clock,
 * {@code journal.now()}, which runs only while the rule reads its queue. A schedule's clock is the wall clock.
 */
final class GroupTimers {

    /** The longest time between two calls of {@link #fireDueTimers}. */
    private static final long TICK_MILLIS = 1_000;
    /** The interval between checks of a queue that is not empty. */
    private static final long RETRY_MILLIS = 100;
    /** How long an upstream backlog may delay an alarm's timer. The upstream microservice may never run again. */
    private static final long MAX_ALARM_HOLD_MILLIS = 60_000;
    /** How long an upstream backlog may delay a window. A late total is better than an incomplete one. */
    private static final long MAX_WINDOW_HOLD_MILLIS = 3_600_000;
    /**
     * The extra wait after an upstream backlog has cleared, so that its last kanban can pass through the upstream
     * handlers. It applies only if the backlog itself lasted at least this long.
     */
    private static final long GRACE_PERIOD_MILLIS = 1_000;

    /** How long senders get to publish their buffered kanban after RabbitMQ has blocked them. */
    private static final long UNBLOCK_WAIT_MILLIS = 2_000;

    /**
     * Limits the timers that a rule fires in one call. This keeps the commit of its state short when many windows close
     * at once.
     */
    private static final int MAX_TIMERS_PER_CALL = 200;

    private final Map<Instance, GroupMember> members;
    private final GroupContext context;
    private long lastAdvanceAt = Uptime.millis();
    /** The earliest time at which {@link #fireDueTimers} checks the timers again. */
    private long nextCheckAt;

    /** Since when each rule has continuously had an upstream backlog. */
    private final Map<Instance, Long> backlogSince = new HashMap<>();

    private final Map<Instance, Long> gracePeriodEnd = new HashMap<>();

    /**
     * Creates the timers.
     *
     * @param members the members in topological order, upstream first
     */
    GroupTimers(Map<Instance, GroupMember> members, GroupContext context) {
        this.members = members;
        this.context = context;
    }

    /**
     * Advances the rules' clocks by the elapsed time. That time is capped at slightly more than one tick, because a
     * longer gap means that this process was suspended.
     */
    void advanceClocks(long now) {
        long elapsed = Math.min(now - lastAdvanceAt, TICK_MILLIS + 2 * RETRY_MILLIS);
        lastAdvanceAt = now;
        for (GroupMember member : members.values()) {
            if (isSchedule(member)) {
                long previousTime = member.journal.now();
                member.journal.setNow(context.clock().millis());
                if (member.journal.now() < previousTime) {
                    // The wall clock was set back, so the schedule must compute its next time again.
                    member.rule.start();
                }
            } else if (member.inbox.isReading() && !member.isDraining()) {
                member.journal.advanceClock(elapsed);
            }
        }
    }

    /** Fires the timers that are due. Returns the time until the next call. */
    long fireDueTimers(long now) {
        if (now < nextCheckAt) {
            return nextCheckAt - now;
        }
        long sleepMillis = TICK_MILLIS;
        for (GroupMember member : members.values()) {
            // Timers fire slightly late, so that kanban in transit arrive first. A schedule has no input to wait for.
            long cutoffTime = member.journal.now() - (isSchedule(member) ? 0 : LinkedRule.TIMER_SLACK_MILLIS);
            long nextTimerAt = member.isDraining() ? StateEntry.NEVER : member.journal.nextTimerAt();
            if (member.isBehind() || !member.isReady()) {
                // The rule must first work off its queue, or can't pass on outputs now.
                member.updateBehindState(now);
                nextCheckAt = now + RETRY_MILLIS;
            } else if (nextTimerAt > cutoffTime) {
                // No timer is due yet, so sleep at most until the next one.
                backlogSince.remove(member.definition.instance());
                sleepMillis = Math.min(cutoffTime + sleepMillis, nextTimerAt) - cutoffTime;
            } else if (member.inbox.isReading()
                    && (isSchedule(member) || hasNoOlderKanban(member, cutoffTime - nextTimerAt))) {
                for (int i = 0; member.rule.fireNextTimer(cutoffTime); i++) {
                    if (i == MAX_TIMERS_PER_CALL
                            || members.values().stream().anyMatch(other -> other.journal.hasLargeOutputs())) {
                        // Continue in the next turn. The downstream rules must receive the remaining outputs before
                        // their own timers fire.
                        return 0;
                    }
                }
                nextCheckAt = now + RETRY_MILLIS;
            } else {
                // A timer is due, but older kanban may still arrive.
                nextCheckAt = now + RETRY_MILLIS;
            }
            // A rule that passes on each kanban, such as compute, uses timers only to expire its state.
            boolean timersSendOutputs = !member.definition.has(Trait.HANDS_ON_EACH);
            member.health.setOverdue(
                    timersSendOutputs && member.journal.nextTimerAt() < cutoffTime - MAX_ALARM_HOLD_MILLIS, now);
            // The downstream rules must know about the windows that were opened in this turn.
            member.windows.add(member.openWindowEnds());
        }
        return nextCheckAt > now ? RETRY_MILLIS : sleepMillis;
    }

    /**
     * Returns whether no older kanban can still reach the rule. The rule's own queue is checked last, to catch a kanban
     * that has just left an upstream queue. Once the timer has been held for the maximum time, only the rule's own
     * queue counts.
     *
     * @param overdueMillis how long ago the timer was due
     */
    private boolean hasNoOlderKanban(GroupMember member, long overdueMillis) {
        RuleDefinition rule = member.definition;
        long dueAt = context.clock().millis() - LinkedRule.TIMER_SLACK_MILLIS - overdueMillis;
        UpstreamTracker upstream = context.upstream();
        boolean isAlarm = rule.has(Trait.RAISES_ALARMS);
        if (isAlarm && overdueMillis > MAX_ALARM_HOLD_MILLIS) {
            return upstream.isQueueDrained(rule.instance());
        }
        PublishProbe probe = context.connections().publishProbe;
        if (!probe.acceptsMessages() || probe.millisSinceBlock() < UNBLOCK_WAIT_MILLIS) {
            return false;
        }
        // A block does not count towards the maximum, because the upstream microservices could not work meanwhile.
        return (Math.min(overdueMillis, probe.millisSinceBlock()) > MAX_WINDOW_HOLD_MILLIS
                        || isClearAfterGracePeriod(
                                rule.instance(), upstream.isUpstreamClear(rule, members.keySet(), dueAt)))
                && upstream.isQueueDrained(rule.instance())
                && !context.connections().queueProber.hasJustRecovered();
    }

    /**
     * Records whether the upstream queues are clear. Returns {@code true} if they are, and any grace period has passed.
     */
    private boolean isClearAfterGracePeriod(Instance rule, boolean isClear) {
        long now = Uptime.millis();
        if (!isClear) {
            backlogSince.putIfAbsent(rule, now);
        } else if (backlogSince.remove(rule) instanceof Long since && now - since >= GRACE_PERIOD_MILLIS) {
            gracePeriodEnd.put(rule, now + GRACE_PERIOD_MILLIS);
        }
        return isClear && now >= gracePeriodEnd.getOrDefault(rule, now);
    }

    /** Returns whether the rule is a schedule, which follows the wall clock and does not wait for kanban. */
    private static boolean isSchedule(GroupMember member) {
        return member.definition.has(Trait.SOURCE);
    }
}
