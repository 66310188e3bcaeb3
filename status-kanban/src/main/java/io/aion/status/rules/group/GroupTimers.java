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

    /** The longest time between two calls of {@link #wake}. */
    private static final long TICK = 1_000;
    /** The interval between checks of a queue that is not empty. */
    private static final long RETRY = 100;
    /** How long an upstream backlog may delay an alarm's timer. The upstream microservice may never run again. */
    private static final long MAX_ALARM_HOLD = 60_000;
    /** How long an upstream backlog may delay a window. A late total is better than an incomplete one. */
    private static final long MAX_WINDOW_HOLD = 3_600_000;
    /**
     * The extra wait after an upstream backlog has cleared, so that its last kanban can pass through the upstream
     * handlers. It applies only if the backlog itself lasted at least this long.
     */
    private static final long SETTLE = 1_000;

    /**
     * Limits the timers that a rule fires in one call. This keeps the commit of its state short when many windows close
     * at once.
     */
    private static final int MAX_WAKES = 200;

    private final Map<Instance, GroupMember> members;
    private final GroupContext context;
    private long lastAdvance = Uptime.millis();
    /** The earliest time at which {@link #wake} checks the timers again. */
    private long notBefore;

    /** Since when each rule has continuously had an upstream backlog. */
    private final Map<Instance, Long> heldSince = new HashMap<>();

    private final Map<Instance, Long> settledAt = new HashMap<>();

    /**
     * Creates the timers.
     *
     * @param members the members in topological order, upstream first
     */
    GroupTimers(Map<Instance, GroupMember> members, GroupContext context) {
        this.members = members;
        this.context = context;
    }

    /** Advances the rules' clocks. The step is capped, because a long gap means that this process was suspended. */
    void advance(long now) {
        long elapsed = Math.min(now - lastAdvance, TICK + 2 * RETRY);
        lastAdvance = now;
        for (GroupMember member : members.values()) {
            if (isScheduled(member)) {
                long before = member.journal.now();
                member.journal.setNow(context.clock().millis());
                if (member.journal.now() < before) {
                    // The wall clock was set back, so the schedule must compute its next time again.
                    member.rule.start();
                }
            } else if (member.inbox.isReading() && !member.isDraining()) {
                member.journal.advance(elapsed);
            }
        }
    }

    /** Fires the timers that are due. Returns the time until the next call. */
    long wake(long now) {
        if (now < notBefore) {
            return notBefore - now;
        }
        long pause = TICK;
        for (GroupMember member : members.values()) {
            // Timers fire slightly late, so that kanban in transit arrive first. A schedule has no input to wait for.
            long until = member.journal.now() - (isScheduled(member) ? 0 : LinkedRule.SLACK);
            long next = member.isDraining() ? StateEntry.NEVER : member.journal.nextTime();
            if (member.isBehind() || !member.isReady()) {
                // The rule must first work off its queue, or can't pass on outputs now.
                member.checkCaughtUp(now);
                notBefore = now + RETRY;
            } else if (next > until) {
                // No timer is due yet, so sleep at most until the next one.
                heldSince.remove(member.definition.instance());
                pause = Math.min(until + pause, next) - until;
            } else if (member.inbox.isReading() && (isScheduled(member) || nothingWaits(member, until - next))) {
                for (int i = 0; member.rule.wake(until); i++) {
                    if (i == MAX_WAKES || members.values().stream().anyMatch(one -> one.journal.hasLargeOutputs())) {
                        // Continue in the next turn. The downstream rules must receive the remaining outputs before
                        // their own timers fire.
                        return 0;
                    }
                }
                notBefore = now + RETRY;
            } else {
                notBefore = now + RETRY;
            }
            // A rule that passes on each kanban, such as compute, uses timers only to expire its state.
            boolean sends = !member.definition.has(Trait.HANDS_ON_EACH);
            member.health.setOverdue(sends && member.journal.nextTime() < until - MAX_ALARM_HOLD, now);
            // The downstream rules must know about the windows that were opened in this turn.
            member.windows.add(member.openWindows());
        }
        return notBefore > now ? RETRY : pause;
    }

    /**
     * Returns whether no older kanban can still reach the rule. The rule's own queue is checked last, to catch a kanban
     * that has just left an upstream queue. Once the timer has been held for the maximum time, only the rule's own
     * queue counts.
     *
     * @param overdue how long ago the timer was due
     */
    private boolean nothingWaits(GroupMember member, long overdue) {
        RuleDefinition rule = member.definition;
        long due = context.clock().millis() - LinkedRule.SLACK - overdue;
        Upstream upstream = context.upstream();
        if (overdue > (rule.has(Trait.RAISES_ALARMS) ? MAX_ALARM_HOLD : MAX_WINDOW_HOLD)) {
            return upstream.isEmpty(rule.instance());
        }
        return hasSettled(rule.instance(), upstream.isClear(rule, members.keySet(), due))
                && upstream.isEmpty(rule.instance())
                && !context.connections().queues.hasJustRecovered();
    }

    /**
     * Records whether the upstream queues are clear. Returns {@code true} if they are, and any grace period has passed.
     */
    private boolean hasSettled(Instance rule, boolean clear) {
        long now = Uptime.millis();
        if (!clear) {
            heldSince.putIfAbsent(rule, now);
        } else if (heldSince.remove(rule) instanceof Long since && now - since >= SETTLE) {
            settledAt.put(rule, now + SETTLE);
        }
        return clear && now >= settledAt.getOrDefault(rule, now);
    }

    /** Returns whether the rule is a schedule, which follows the wall clock and does not wait for kanban. */
    private static boolean isScheduled(GroupMember member) {
        return member.definition.has(Trait.SOURCE);
    }
}
