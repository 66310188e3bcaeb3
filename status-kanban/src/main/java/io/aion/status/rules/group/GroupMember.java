package io.aion.status.rules.group;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.Micros;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.rules.RuleOutput;
import io.aion.rules.StateEntry;
import io.aion.rules.Step;
import io.aion.status.rules.journal.LinkedRule;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One running rule instance in a group, a set of connected rules that share one thread. Each pass of that thread's loop
 * is a <em>turn</em>. The rule's inbox consumes its RabbitMQ queue, its outbox sends to RabbitMQ, and its journal holds
 * the state that is committed to Redis.
 *
 * <p>Kanban from the preceding rules ({@code previousMembers}) reach it in one of three ways:
 *
 * <ul>
 *   <li>Normally they are passed directly, in memory.
 *   <li>While it is <em>stalled</em>, they are diverted to its queue, so that the other rules can continue.
 *   <li>After a stall or a start it is <em>behind</em>. The preceding rules wait until it has drained its queue, which
 *     preserves the order.
 * </ul>
 *
 * <p>A rule is stalled if it cannot send its outputs, or is paused for being slow. It is <em>ready</em> if it is not
 * stalled, and its outbox and all following rules ({@code nextMembers}) can take an output.
 *
 * <p>A change of services.yml must preserve the order too. A removed (<em>leaving</em>) rule keeps running until it has
 * worked off its queue. It is also <em>draining</em>, unless it must still emit its open time windows. A
 * <em>detour</em> is a queue from which the service broker is still moving kanban, for example after a rename.
 */
final class GroupMember implements LinkedRule.RuleRuntime, AutoCloseable {

    /** Limits the size of a commit, even when one rule that splits lists into single kanban feeds another. */
    private static final int MAX_WAITING_OUTPUTS = 1_000;
    /** The maximum time in the behind state. Without a limit, other senders could keep the queue filled forever. */
    private static final long MAX_BEHIND_MILLIS = 60_000;
    /** If the rule takes longer than this to handle or send its kanban, the timers of downstream rules wait. */
    private static final long MAX_LAG_MILLIS = 500;

    /**
     * The time without activity after which the rule counts as idle. A removed rule is then stopped, so this must cover
     * the few seconds that the service broker needs to route kanban around it.
     */
    private static final long IDLE_AFTER_MILLIS = 5_000;

    /** Bounds the tracked senders, because plain AMQP clients can claim any name. */
    private static final int MAX_SENDERS = 1_000;

    final RuleDefinition definition;
    final RuleJournal journal;
    final LinkedRule rule;
    final RuleInbox inbox;
    final RuleOutbox outbox;
    final RuleHealth health;
    final RulePayloads payloads;
    final OutstandingWindows windows = new OutstandingWindows();

    private final long createdAt = Uptime.millis();
    private final GroupContext context;
    private final GroupLog log;
    private final List<GroupMember> nextMembers;
    private final List<GroupMember> previousMembers = new ArrayList<>();
    private final Map<Instance, Long> lastSentAtBySender = new HashMap<>();

    /**
     * The number of kanban that were diverted to the rule's queue and have not reached its inbox yet. On a busy device,
     * the round trip through RabbitMQ takes seconds.
     */
    private int divertedCount;

    private boolean stalled;
    private boolean ready;
    /**
     * Whether the last check found the rule's former queues empty. A rule has former queues after a rename or a change
     * of queue type.
     */
    private boolean isMoveComplete;

    private volatile boolean behind;

    /**
     * When the group's thread began handling this rule's kanban in the current turn, or {@code Long.MAX_VALUE} if it
     * has not.
     */
    private volatile long busySince = Long.MAX_VALUE;

    private volatile long lastBusyAt = Uptime.millis();
    private long behindSince = Uptime.millis();
    /**
     * When the rule's input last went through a detour. This is wall-clock time, because it is compared with the times
     * of kanban that may arrive much later.
     */
    private long lastDetourAt;

    /**
     * Creates a member.
     *
     * @param memberLookup looks up the downstream members, which must already exist
     */
    GroupMember(
            RuleDefinition definition,
            RuleJournal journal,
            RuleInbox inbox,
            Function<Instance, GroupMember> memberLookup,
            GroupLog log,
            GroupContext context) {
        this.definition = definition;
        this.journal = journal;
        this.inbox = inbox;
        this.log = log;
        this.context = context;
        lastDetourAt = context.upstream().lastDetourAt(definition.instance());
        context.resentOutputs().add(definition.instance(), journal.waitingOutputIds());
        outbox = new RuleOutbox(definition, context);
        health = new RuleHealth(definition);
        payloads = new RulePayloads(definition, context);
        rule = new LinkedRule(definition, journal, instance -> memberLookup.apply(instance).rule, this);
        nextMembers = definition.nextRules().stream().map(memberLookup).toList();
        for (GroupMember nextMember : nextMembers) {
            nextMember.previousMembers.add(this);
            // The next rule starts out behind, unless this rule was removed. A removed rule must not wait for the next
            // rule's queue, because its own backlog is older than the kanban in that queue.
            nextMember.behind |= !definition.isLeaving();
        }
    }

    /** Determines whether the rule may handle kanban now. Must be called for the downstream members first. */
    void updateReadiness(long now) {
        if (context.upstream().hasDetour(definition)) {
            lastDetourAt = context.clock().millis();
        }
        // A slow rule pauses only to leave time for the other rules of its group.
        boolean isAlone = nextMembers.isEmpty() && previousMembers.isEmpty();
        stalled = (!isAlone && health.isPaused(now))
                || outbox.toNext.isFullAndStalled()
                || outbox.toDeadLetters.isFullAndStalled()
                || isUnrouted();
        ready = !stalled && !isWaitingForRoutes() && !outbox.toNext.isFull() && !outbox.toDeadLetters.isFull();
        // If a draining rule's backlog were diverted to a stalled rule's queue, the backlog would end up behind newer
        // kanban. The draining rule therefore waits, unless that would hold up another rule.
        boolean mayDivert = !isDraining() || nextMembers.size() > 1;
        for (GroupMember nextMember : nextMembers) {
            // Each next rule must be able to take an output: in its queue if it is stalled, and otherwise directly.
            stalled |= nextMember.stalled && nextMember.outbox.toOwnQueue.isFullAndStalled();
            ready &= nextMember.stalled
                    ? mayDivert && !nextMember.outbox.toOwnQueue.isFull()
                    : nextMember.ready && !nextMember.behind;
            // A draining rule's backlog must not overtake older kanban that are still being moved to the next rule.
            if (ready && isDraining() && inbox.unhandledCount() > 0 && nextMember.inbox.unhandledCount() == 0) {
                ready = !nextMember.isAwaitingMove();
            }
        }
        if (stalled) {
            behindSince = now;
        }
        if (isFirstKanbanDiverted()) {
            behind = true;
            behindSince = now;
        }
    }

    /** Takes the first kanban from the inbox. */
    QueueDelivery takeFromInbox() {
        if (divertedCount > 0 && isFirstKanbanDiverted()) {
            divertedCount--;
        }
        return inbox.take();
    }

    /** Returns whether older kanban are still in a queue of the rule's former name or type. May query RabbitMQ. */
    private boolean isAwaitingMove() {
        boolean wasMoveComplete = isMoveComplete;
        isMoveComplete = context.upstream().isMoveComplete(definition.instance().service()::equals);
        if (isMoveComplete && !wasMoveComplete) {
            // The last kanban have left the old queue, but may not have reached the inbox yet.
            inbox.expectMore();
        }
        return !isMoveComplete;
    }

    /** Returns whether the first kanban in the inbox was diverted by a rule of this group. */
    private boolean isFirstKanbanDiverted() {
        for (GroupMember sender : previousMembers) {
            if (inbox.isFirstFrom(sender.definition.instance())) {
                return true;
            }
        }
        return false;
    }

    boolean isReady() {
        return ready;
    }

    /**
     * Returns whether the rule has lacked its routes for so long that the rules before it must stop waiting for it.
     * Thread-safe.
     */
    boolean isUnrouted() {
        return log.retries.mustPause(definition.instance())
                || (isWaitingForRoutes() && Uptime.millis() - createdAt >= LogRetries.MAX_WAIT_MILLIS);
    }

    private boolean isWaitingForRoutes() {
        return definition.role() == RuleDefinition.Role.WAITING;
    }

    boolean isBehind() {
        return behind;
    }

    /** Returns whether the rule was removed from services.yml, and runs only to work off its queue. */
    boolean isDraining() {
        return definition.role() == RuleDefinition.Role.DRAINING;
    }

    /** Returns whether the rule forwards its kanban without delay. Thread-safe. */
    boolean isKeepingUp() {
        return Uptime.millis() - busySince < MAX_LAG_MILLIS && outbox.toNext.oldestAgeMillis() < MAX_LAG_MILLIS;
    }

    /** Returns whether the rule has had nothing to do for a few seconds. Thread-safe. */
    boolean isIdle() {
        return busySince == Long.MAX_VALUE
                && Uptime.millis() - lastBusyAt > IDLE_AFTER_MILLIS
                && inbox.isDrainedAndAcked()
                && !log.retries.hasPending(definition.instance())
                && outbox.unconfirmedCount() == 0;
    }

    /** Returns the end times of the windows that the rule may still emit. */
    Set<Long> openWindowEnds() {
        return isDraining() ? Set.of() : journal.read((_, state) -> state.possibleWindowEnds(journal.now()));
    }

    /** Called at the end of a turn, one pass of the group's loop, when all the rule's outputs are in the outbox. */
    void onTurnEnded(long now) {
        Set<Long> windowEnds = openWindowEnds();
        windows.update(windowEnds, now);
        health.onTurnEnded();
        if (busySince != Long.MAX_VALUE || !windowEnds.isEmpty()) {
            lastBusyAt = now;
        }
        busySince = Long.MAX_VALUE;
    }

    /**
     * Leaves the behind state if the queue is empty and nothing is in transit to it, or after {@link #MAX_BEHIND_MILLIS}. May
     * query RabbitMQ.
     */
    void updateBehindState(long now) {
        if (!behind || stalled) {
            return;
        }
        // After a start, a sender's stored outputs may be meant for this queue.
        if (divertedCount > 0
                || !outbox.toOwnQueue.isEmpty()
                || previousMembers.stream()
                        .anyMatch(sender -> !sender.outbox.toNext.isEmpty() && !sender.outbox.toNext.isStalled())
                || isAwaitingMove()) {
            inbox.expectMore();
        }
        behind = now - behindSince < MAX_BEHIND_MILLIS
                && !(inbox.isDrained() && context.connections().queueProber.isEmpty(definition.queueName()));
        if (!behind) {
            divertedCount = 0;
        }
    }

    /** Copies the state, with its timers converted from the rule's own clock to the wall clock. */
    RuleSnapshot snapshot() {
        long clockOffset = context.clock().millis() - journal.now();
        Map<String, StateEntry> entries = journal.read((_, state) -> new HashMap<>(state.entries()));
        entries.replaceAll((_, entry) -> entry.due() == StateEntry.NEVER
                ? entry
                : new StateEntry(entry.value(), entry.due() + clockOffset, entry.evictable()));
        Map<String, Long> lastSentAt = new HashMap<>();
        lastSentAtBySender.forEach(
                (sender, sentAt) -> lastSentAt.put(sender.service() + "." + sender.number(), sentAt));
        return new RuleSnapshot(definition.instance(), definition.kind(), entries, lastSentAt);
    }

    @Override
    public long nowMicros() {
        return Micros.now(context.clock());
    }

    @Override
    public boolean wasRerouted(long time) {
        // The margin covers the kanban that were still in transit when the detour ended.
        return time <= lastDetourAt + LinkedRule.TIMER_SLACK_MILLIS;
    }

    @Override
    public boolean wasReceivedByFormerRoute(Trail trail) {
        // Case 1: a rule was inserted before this one, and this rule has already handled the kanban's parent.
        for (String parent : trail.parents()) {
            if (journal.wasHandled(parent)
                    && context.resentOutputs().senderOf(parent).orElse(null) instanceof Instance sender) {
                // If services.yml has both routes, the kanban is meant to arrive twice.
                return !definition.sendingRules().contains(sender);
            }
        }
        for (GroupMember sender : previousMembers) {
            // Case 2: the preceding rule was removed, and has already handled this kanban and passed on the result.
            if (sender.isDraining() && sender.journal.wasHandled(trail.id())) {
                return context.resentOutputs().senderOf(trail.id()).isPresent();
            }
        }
        return false;
    }

    /**
     * Returns whether the next kanban can be passed in memory. If not, enters the behind state and counts the kanban as
     * diverted.
     */
    @Override
    public boolean tryAcceptDirect() {
        long now = Uptime.millis();
        if (behind
                || stalled
                || health.isPaused(now)
                || health.hasUsedUpTurn()
                || journal.waitingOutputCount() >= MAX_WAITING_OUTPUTS) {
            behind = true;
            behindSince = now;
            divertedCount++;
        }
        return !behind;
    }

    @Override
    public void onHandlerStart(Trail trail) {
        health.recordStart(Uptime.millis());
        busySince = Math.min(busySince, Uptime.millis());
        Instance sender = new Instance(trail.service(), trail.number());
        if (lastSentAtBySender.size() < MAX_SENDERS || lastSentAtBySender.containsKey(sender)) {
            lastSentAtBySender.put(sender, trail.sent());
        }
    }

    @Override
    public Kanban annotatePayloads(Kanban kanban) {
        return payloads.annotate(kanban);
    }

    @Override
    public Step preparePayloads(@Nullable Kanban received, Step step) {
        return payloads.prepare(received, step);
    }

    @Override
    public void onHandled(Kanban kanban, List<RuleOutput> outputs) {
        // An empty reason means that the kanban was not rejected.
        health.recordEnd("", Uptime.millis());
        payloads.onHandled(kanban, outputs);
    }

    @Override
    public void onRejected(String reason) {
        health.recordEnd(reason, Uptime.millis());
    }

    @Override
    public boolean hasPending(long from, long until) {
        return context.upstream().hasPendingWindow(definition, from, until);
    }

    @Override
    public void logReceipt(Trail trail) {
        log.addReceipt(definition.instance(), trail);
    }

    @Override
    public void logCopy(LogBatch.KanbanCopy copy, boolean endsFlow) {
        log.addCopy(definition.instance(), copy, endsFlow);
    }

    @Override
    public void close() {
        context.upstream().remove(this, lastDetourAt);
        journal.discardChanges();
        outbox.close();
        payloads.close();
    }
}
