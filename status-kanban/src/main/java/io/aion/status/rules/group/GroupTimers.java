package io.aion.status.rules.group;

import io.aion.catalog.Trait;
import io.aion.rules.StateEntry;
import io.aion.status.rules.journal.LinkedRule;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.Map;

/** Lets the time of a group's rules pass while no kanban come. Times are milliseconds. */
final class GroupTimers {

    /** The longest pause between two calls. */
    private static final long TICK = 1_000;
    /** Between two questions about a queue that is not empty. */
    private static final long RETRY = 100;
    /** Kanban that wait before an earlier microservice hold an alarm up for so long. That one may never run again. */
    private static final long HOLD_ALARM = 60_000;
    /** A late sum is better than a short one. */
    private static final long HOLD_WINDOW = 3_600_000;
    /** Kanban that were held for so long get as much time again to pass the rules and programs that have just taken them. */
    private static final long SETTLE = 1_000;

    /** Keeps a commit short when many windows close at once. */
    private static final int MAX_WAKES = 200;

    private final Map<Instance, GroupMember> members;
    private final GroupContext context;
    private long counted = Uptime.millis();
    private long notBefore;

    /** Since when each rule has found kanban before its queue, at each look. */
    private final Map<Instance, Long> heldSince = new HashMap<>();

    private final Map<Instance, Long> settledAt = new HashMap<>();

    /** @param members each before those to which it hands on */
    GroupTimers(Map<Instance, GroupMember> members, GroupContext context) {
        this.members = members;
        this.context = context;
    }

    /** A long gap means that this process stood still, so it counts only in part. */
    void passTime(long now) {
        long passed = Math.min(now - counted, TICK + 2 * RETRY);
        counted = now;
        for (GroupMember member : members.values()) {
            if (isScheduled(member)) {
                long before = member.journal.now();
                member.journal.setNow(context.clock().millis());
                if (member.journal.now() < before) {
                    member.rule.start();
                }
            } else if (member.inbox.isReading() && !member.isDraining()) {
                member.journal.pass(passed);
            }
        }
    }

    /** Wakes the rules whose time has come. Returns the pause until the next call. */
    long wake(long now) {
        if (now < notBefore) {
            return notBefore - now;
        }
        long pause = TICK;
        for (GroupMember member : members.values()) {
            long until = member.journal.now() - (isScheduled(member) ? 0 : LinkedRule.SLACK);
            long next = member.isDraining() ? StateEntry.NEVER : member.journal.nextTime();
            if (member.isBehind() || !member.isReady()) {
                member.checkCaughtUp(now);
                notBefore = now + RETRY;
            } else if (next > until) {
                heldSince.remove(member.definition.instance());
                pause = Math.min(until + pause, next) - until;
            } else if (member.inbox.isReading() && (isScheduled(member) || nothingWaits(member, until - next))) {
                for (int i = 0; member.rule.wake(until); i++) {
                    if (i == MAX_WAKES || members.values().stream().anyMatch(one -> one.journal.hasLargeOutputs())) {
                        // The rules after it must get the rest before their own time passes.
                        return 0;
                    }
                }
                notBefore = now + RETRY;
            } else {
                notBefore = now + RETRY;
            }
            // A compute's timers only forget.
            boolean sends = !member.definition.has(Trait.HANDS_ON_EACH);
            member.health.stands(sends && member.journal.nextTime() < until - HOLD_ALARM, now);
            // The rules after it must know of the windows that it has opened in this turn.
            member.owed.add(member.openWindows());
        }
        return notBefore > now ? RETRY : pause;
    }

    /** Its own queue comes last, where a kanban from one of the others would be by then. */
    private boolean nothingWaits(GroupMember member, long overdue) {
        RuleDefinition rule = member.definition;
        long due = context.clock().millis() - LinkedRule.SLACK - overdue;
        Upstream upstream = context.upstream();
        if (overdue > (rule.has(Trait.RAISES_ALARMS) ? HOLD_ALARM : HOLD_WINDOW)) {
            return upstream.isEmpty(rule.instance());
        }
        return hasSettled(rule.instance(), upstream.isClear(rule, members.keySet(), due))
                && upstream.isEmpty(rule.instance())
                && !context.connections().queues.hasJustReturned();
    }

    private boolean hasSettled(Instance rule, boolean clear) {
        long now = Uptime.millis();
        if (!clear) {
            heldSince.putIfAbsent(rule, now);
        } else if (heldSince.remove(rule) instanceof Long since && now - since >= SETTLE) {
            settledAt.put(rule, now + SETTLE);
        }
        return clear && now >= settledAt.getOrDefault(rule, now);
    }

    /** A schedule follows the wall clock, and waits for no kanban. */
    private static boolean isScheduled(GroupMember member) {
        return member.definition.has(Trait.SOURCE);
    }
}
