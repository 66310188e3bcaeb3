package io.aion.status.rules.group;

import io.aion.catalog.Trait;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.status.rules.journal.Rejection;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.journal.UnsentOutput;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;

/**
 * One run of a group of connected rules, from loading its state until it stops or fails. Confined to the group's
 * thread. Times are in milliseconds.
 *
 * <p>A rule is a built-in microservice, such as an alarm. The rules of a group, its members, pass kanban to each other
 * in memory and write copies to the kanban log. Kanban from RabbitMQ wait in a member's inbox. A poison kanban is one
 * that makes the run fail each time.
 *
 * <p>Each rule records its state changes and outputs in a journal, and a commit stores all journals in Redis. A
 * stateful group works in this order: it writes the log, commits, sends the outputs, and acknowledges the inputs. After
 * a crash, each kanban is therefore either stored or redelivered.
 */
final class GroupRun implements AutoCloseable {

    /**
     * The commit interval while no output leaves the group. Each commit costs a disk sync in both Redis and RabbitMQ.
     */
    private static final long COMMIT_INTERVAL_MILLIS = 5_000;
    /** The commit interval if a rule has the setting {@code inMemory}, which minimizes disk writes. */
    private static final long IN_MEMORY_COMMIT_INTERVAL_MILLIS = 15_000;
    /**
     * The commit delay after an output was sent, or when payloads wait to be freed. A crash before that commit repeats
     * the output.
     */
    private static final long SHORT_COMMIT_DELAY_MILLIS = 20;
    /** The maximum time spent on kanban before timers and outputs are processed. */
    private static final long MAX_TURN_MILLIS = 50;

    /** The members in topological order, upstream first. */
    final SequencedMap<Instance, GroupMember> members = new LinkedHashMap<>();

    final PoisonKanbanDetector poisonDetector;
    private final Map<Instance, RuleJournal> journals = new HashMap<>();
    private final GroupContext context;
    private final ConfirmTracker confirms;
    private final GroupLog log;
    private final GroupTimers timers;
    private final UnackedKanban unacked = new UnackedKanban();
    private final AcknowledgedVersions acknowledgedVersions;
    private final RedisSyncTracker redisSync = new RedisSyncTracker();
    /**
     * Tasks that free payloads (data stored outside a kanban) at the next commit. They don't wait for Redis to sync
     * that commit, because a camera sends its next frame only when an earlier one is freed.
     */
    private final List<Runnable> pendingFreeTasks = new ArrayList<>();
    /**
     * Whether the group commits to Redis while it runs. A stateless group doesn't need to. It acknowledges an input
     * only after the outputs are confirmed, and a redelivered input yields the same outputs.
     */
    private final boolean usesStore;

    /** Whether the group's kanban reach a stateful rule, whose result a duplicate would distort. */
    private final boolean feedsStatefulRule;

    private final boolean hasInMemoryRule;
    /** Whether the group has a rule that was removed from services.yml but is still finishing its work. */
    private final boolean hasRemovedRule;

    private long nextCommitAt = Long.MAX_VALUE;

    /**
     * Creates a run.
     *
     * @param acknowledgedVersions shared by all runs of the group
     * @param groupThread runs a task on the group's thread
     */
    GroupRun(
            List<RuleDefinition> rules,
            List<RuleJournal> journals,
            List<RuleInbox> inboxes,
            GroupContext context,
            AcknowledgedVersions acknowledgedVersions,
            Executor groupThread) {
        this.acknowledgedVersions = acknowledgedVersions;
        this.context = context;
        confirms = new ConfirmTracker(groupThread);
        poisonDetector = new PoisonKanbanDetector(context.store());
        log = new GroupLog(context, rules.stream().anyMatch(rule -> rule.has(Trait.RAISES_ALARMS)));
        // Create the downstream members first, because each member links to the next ones.
        for (int i = rules.size() - 1; i >= 0; i--) {
            this.journals.put(rules.get(i).instance(), journals.get(i));
            members.putFirst(
                    rules.get(i).instance(),
                    new GroupMember(
                            rules.get(i),
                            journals.get(i),
                            inboxes.get(i),
                            next -> Objects.requireNonNull(members.get(next)),
                            log,
                            context));
        }
        timers = new GroupTimers(members, context);
        usesStore = journals.stream().anyMatch(RuleJournal::needsStore);
        feedsStatefulRule = members.keySet().stream().anyMatch(context.feedsStatefulRule());
        hasRemovedRule = rules.stream().anyMatch(RuleDefinition::isLeaving);
        hasInMemoryRule = rules.stream().anyMatch(RuleDefinition::receivesInMemory);
    }

    void start() throws InterruptedException {
        if (usesStore) {
            acknowledgedVersions.checkLoaded(journals, context);
        }
        if (feedsStatefulRule) {
            // Output IDs are derived from a rule's name. Store the name, so that the IDs stay the same after a rename
            // and duplicates are still recognized.
            journals.values().forEach(RuleJournal::keepStoredName);
            context.store().commit(journals);
        }
        timers.advanceClocks(Uptime.millis());
        members.sequencedValues().reversed().forEach(member -> member.rule.start());
        commit();
        for (GroupMember member : members.values()) {
            member.onTurnEnded(Uptime.millis());
            context.upstream().add(member);
        }
    }

    /** Processes the waiting kanban, timers and commits. Returns how long the thread may sleep unless it is woken. */
    long runTurn() throws InterruptedException {
        long start = Uptime.millis();
        timers.advanceClocks(start);
        GroupMember nextMember = nextMemberToRun();
        // Handle kanban until a commit is needed, the outputs pile up, or the turn's time is over.
        while (nextMember != null
                && !unacked.needsCommit()
                && waitingOutputCount() < RuleInbox.PREFETCH
                && members.values().stream().noneMatch(member -> member.journal.hasLargeOutputs())
                && Uptime.millis() - start < MAX_TURN_MILLIS) {
            handleWithPoisonCheck(nextMember, nextMember.takeFromInbox());
            nextMember = nextMemberToRun();
        }
        long now = Uptime.millis();
        long sleepMillis = timers.fireDueTimers(now);
        if (unacked.hasUncommitted() || (usesStore && journals.values().stream().anyMatch(RuleJournal::hasChanges))) {
            commitWithin(hasInMemoryRule ? IN_MEMORY_COMMIT_INTERVAL_MILLIS : COMMIT_INTERVAL_MILLIS);
        }
        if (now >= nextCommitAt || unacked.needsCommit() || waitingOutputCount() > 0) {
            commit();
        }
        members.values().forEach(member -> member.onTurnEnded(Uptime.millis()));
        acknowledgeSynced();
        // Wake up early to poll an inbox that is filling, or to see whether Redis has synced a commit.
        sleepMillis = Math.min(
                sleepMillis,
                isAwaitingBacklog()
                        ? MAX_TURN_MILLIS
                        : unacked.hasCommitted() ? RedisSyncTracker.POLL_INTERVAL_MILLIS : sleepMillis);
        sleepMillis = Math.min(Math.min(sleepMillis, log.sendDue()), nextCommitAt - now);
        return nextMember == null ? sleepMillis : 0;
    }

    /** Stores all journals atomically, then sends their outputs. */
    void commit() throws InterruptedException {
        log.flush();
        if (usesStore) {
            context.store().commit(journals);
            unacked.afterUncommitted(acknowledgedVersions.recorderOf(journals));
        } else {
            journals.values().forEach(RuleJournal::skipCommit);
        }
        nextCommitAt = Long.MAX_VALUE;
        unacked.markCommitted(Uptime.millis());
        pendingFreeTasks.forEach(Runnable::run);
        pendingFreeTasks.clear();
        for (GroupMember member : members.values()) {
            for (UnsentOutput output : member.journal.takeOutputs()) {
                long sequence = output.sequence();
                confirms.track(
                        member.outbox.sendOrDeadLetter(output, member.inbox),
                        () -> onOutputConfirmed(member, sequence),
                        reason -> {
                            throw new IllegalStateException(
                                    "could not publish an output or move it to the dead-letter queue: " + reason);
                        });
            }
        }
    }

    /**
     * Commits and acknowledges as much as possible before a stop, to minimize redeliveries.
     *
     * @param tasks the tasks that are queued for the group's thread
     */
    void finish(BlockingQueue<Runnable> tasks) throws InterruptedException {
        commit();
        // Kanban whose commit Redis has not synced yet are redelivered, and the journal recognizes them as duplicates.
        acknowledgeSynced();
        confirms.awaitAll(tasks);
        commit();
    }

    /**
     * Stores a stateless group's unconfirmed outputs and handled IDs if the group is being replaced. Otherwise a
     * changed name or route would give the same outputs new IDs. A group that feeds a stateful rule always stores them,
     * because {@code services.yml} may also change while AION is stopped.
     *
     * @param isReplaced whether the group ends because {@code services.yml} has changed
     */
    void storeFinalState(boolean isReplaced) throws InterruptedException {
        if (!usesStore && feedsStatefulRule) {
            context.store().commitFinal(journals);
        } else if (!usesStore && isReplaced) {
            context.store().commit(journals);
        }
    }

    @Override
    public void close() {
        members.values().forEach(GroupMember::close);
        log.close();
    }

    /** Acknowledges the kanban whose commit Redis has synced to disk. */
    private void acknowledgeSynced() {
        long start = Uptime.millis();
        if (usesStore && unacked.hasCommitted() && redisSync.isPollDue(start)) {
            redisSync.recordPoll(context.store().isSyncing(), start, Uptime.millis());
            // "No sync is running" is also what Redis reports if it was killed during a disk stall and has lost
            // commits. So verify that the commits are still there.
            context.store().verifyCommits(journals);
        }
        unacked.acknowledge(usesStore ? redisSync.syncedUntil() : Long.MAX_VALUE, redisSync.isStalled());
    }

    /**
     * Returns whether to wait for an inbox to fill. While a removed rule drains its queue, one sender's kanban are
     * split over two queues. To keep their order, the first kanban of both queues must be known.
     */
    private boolean isAwaitingBacklog() {
        return hasRemovedRule
                && members.values().stream()
                        .anyMatch(
                                member -> member.isReady() && !member.isBehind() && member.inbox.isAwaitingDelivery());
    }

    /**
     * Returns the ready member with the oldest kanban, so that a backlog across several queues is processed in send
     * order.
     */
    private @Nullable GroupMember nextMemberToRun() {
        long now = Uptime.millis();
        members.sequencedValues().reversed().forEach(member -> member.updateReadiness(now));
        // Check isAwaitingBacklog() before comparing the inboxes. Otherwise an older kanban could arrive after the
        // comparison, end the wait, and be overtaken by the newer kanban that the comparison chose.
        if (isAwaitingBacklog()) {
            return null;
        }
        long oldestSentAt = Long.MAX_VALUE;
        GroupMember oldestMember = null;
        for (GroupMember member : members.sequencedValues().reversed()) {
            long sentAt = member.inbox.firstSentAt();
            if (member.isReady() && sentAt < oldestSentAt) {
                oldestSentAt = sentAt;
                oldestMember = member;
            }
        }
        return oldestMember;
    }

    /**
     * Handles a delivery. A suspected poison kanban gets a separate commit, so that a failure can be attributed to it.
     */
    private void handleWithPoisonCheck(GroupMember member, QueueDelivery delivery) throws InterruptedException {
        if (!poisonDetector.isSuspect(delivery)
                || member.journal.wasHandled(delivery.trail().id())) {
            handle(member, delivery);
            return;
        }
        Instance instance = member.definition.instance();
        commit();
        if (poisonDetector.beginAttempt(instance, delivery)) {
            try {
                handle(member, delivery);
                commit();
            } catch (InterruptedException | CancellationException | OptimisticLockingFailureException e) {
                // The group was stopped while RabbitMQ blocked publishing, or someone else has changed the state in
                // Redis. Neither is this kanban's fault.
                poisonDetector.endAttempt(instance, delivery);
                throw e;
            }
            poisonDetector.endAttempt(instance, delivery);
        } else {
            confirms.deadLetter(member, delivery, new Rejection(PoisonKanbanDetector.DEAD_LETTER_REASON));
        }
    }

    private void handle(GroupMember member, QueueDelivery delivery) throws InterruptedException {
        Trail trail = delivery.trail();
        Kanban kanban;
        try {
            kanban = delivery.kanban();
        } catch (BadKanban e) {
            confirms.deadLetter(member, delivery, new Rejection(e.reason()));
            return;
        }
        // The batch index is -1 unless the kanban arrived in a batch of readings.
        Optional<Rejection> refusal = member.rule.receive(
                kanban, trail, trail.time(context.clock()).toEpochMilli(), delivery.batchIndex() >= 0);
        if (refusal.isPresent()) {
            confirms.deadLetter(member, delivery, refusal.get());
            return;
        }
        List<Runnable> freeTasks = new ArrayList<>(0);
        members.values().forEach(groupMember -> groupMember.payloads.addFreeTask(freeTasks));
        if (!freeTasks.isEmpty()) {
            commitWithin(SHORT_COMMIT_DELAY_MILLIS);
        }
        if (usesStore) {
            pendingFreeTasks.addAll(freeTasks);
        } else {
            delivery.setAfterAck(() -> freeTasks.forEach(Runnable::run));
        }
        if (usesStore && !delivery.hasMessageId()) {
            // Acknowledge immediately, because a kanban without an ID would be counted twice if it were redelivered.
            commit();
            delivery.acknowledge();
        } else if (!usesStore && waitingOutputCount() > 0) {
            sendWithoutCommit(member, delivery);
        } else if (delivery.batchIndex() < 0) {
            unacked.add(delivery::acknowledge, delivery.size());
        } else {
            unacked.addBatched(delivery.releaseAndDeferAck(), delivery.batchIndex() == 0);
        }
    }

    /** Sends a stateless group's outputs without a commit. The input is acknowledged only after they are confirmed. */
    private void sendWithoutCommit(GroupMember member, QueueDelivery delivery) {
        List<CompletableFuture<Void>> outputConfirms = new ArrayList<>();
        for (GroupMember groupMember : members.values()) {
            for (UnsentOutput output : groupMember.journal.takeOutputs()) {
                long sequence = output.sequence();
                outputConfirms.add(groupMember.outbox.send(output, groupMember.journal));
                // A refused output is not resent, so mark it as confirmed too. Its input is dead-lettered below.
                confirms.track(
                        outputConfirms.getLast(),
                        () -> groupMember.journal.markConfirmed(sequence),
                        _ -> groupMember.journal.markConfirmed(sequence));
            }
        }
        CompletableFuture<Void> allConfirmed =
                CompletableFuture.allOf(outputConfirms.toArray(CompletableFuture<?>[]::new));
        Consumer<String> onRefusal = reason -> {
            member.journal.unmarkHandled(delivery.trail().id());
            delivery.deadLetter("its output was refused: " + reason);
        };
        unacked.add(() -> confirms.track(allConfirmed, delivery::acknowledge, onRefusal), delivery.size());
        commitWithin(SHORT_COMMIT_DELAY_MILLIS);
    }

    private void onOutputConfirmed(GroupMember member, long sequence) {
        member.journal.markConfirmed(sequence);
        // Commit soon, so that a crash does not repeat the output. If a rule has the setting 'inMemory', only alarms
        // get this extra write.
        if (!hasInMemoryRule || member.definition.has(Trait.RAISES_ALARMS)) {
            commitWithin(SHORT_COMMIT_DELAY_MILLIS);
        }
    }

    private void commitWithin(long millis) {
        nextCommitAt = Math.min(nextCommitAt, Uptime.millis() + millis);
    }

    private int waitingOutputCount() {
        int count = 0;
        for (GroupMember member : members.values()) {
            count += member.journal.waitingOutputCount();
        }
        return count;
    }
}
