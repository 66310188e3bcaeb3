package io.aion.broker.topology;

import io.aion.broker.topology.SpillControl.Pumps;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.broker.topology.TopologyAction.Move;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyEffects.TopologyResult;
import io.aion.fleet.desired.PendingFile;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Decides all that follows from one observation of RabbitMQ, in this order: the batch gates, the plan with its
 * cut-over, the hold, and the spills. A pass repeats this step until nothing changes.
 *
 * <p>The step has no clock, thread or I/O of its own, so the same inputs and results of {@link TopologyEffects} always
 * lead to the same effects. It remembers only how long it has waited, which a crash may lose. Only the topology thread
 * uses this class, except where noted.
 */
public final class TopologyStep {

    /**
     * The input of one step: the topology that services.yml requires, and the one that RabbitMQ has.
     *
     * @param file the file in effect, or empty until one is known. Nothing is deleted meanwhile
     * @param loads the load of each queue, by name
     * @param isPartial whether only the queues were read anew. The step then changes no route
     * @param isBlocked whether RabbitMQ is blocking all publishers
     */
    public record Input(
            Optional<ServicesFile> file,
            Topology desired,
            ObservedTopology observed,
            Map<String, QueueLoad> loads,
            boolean isPartial,
            boolean isBlocked) {}

    /** The action that the caller must take after a step. */
    public enum Next {
        /** Observes again at once. */
        REPEAT,
        /** Observes again shortly, because the rules have been asked to pause. */
        AWAIT_RULES,
        /** Starts a new pass, because a partial observation has revealed work. */
        OBSERVE_ALL,
        /** Waits for the next edit or resync. */
        END
    }

    /** When to poll RabbitMQ. */
    public final IdlePollSchedule idleSchedule = new IdlePollSchedule();
    /** The routes for batches. */
    public final BatchGates batchGates;
    /** The backlogs that a route change can't wait for. */
    public final BypassedBacklogs bypassedBacklogs;

    private final TopologyEffects effects;
    private final InstantSource clock;
    private final PlanDelays delays;
    private final long queueBytes;
    private final SourceHold sourceHold;
    private final SpillControl spills;
    private volatile Optional<PendingFile> pendingFile = Optional.empty();
    private volatile BooleanSupplier rulesUpdated = () -> false;

    /** Creates the step of a service broker that has just started. {@code queueBytes} is the size limit of a queue. */
    public TopologyStep(TopologyEffects effects, Pumps pumps, InstantSource clock, PlanDelays delays, long queueBytes) {
        this.effects = effects;
        this.clock = clock;
        this.delays = delays;
        this.queueBytes = queueBytes;
        batchGates = new BatchGates(effects);
        bypassedBacklogs = new BypassedBacklogs(effects::alertRerouted);
        sourceHold = new SourceHold(effects, bypassedBacklogs, clock, delays.newQueueDelay());
        spills = new SpillControl(effects, pumps, clock);
    }

    /** Registers the source of pending files, and the test of whether the rules have adopted the current file. Thread-safe. */
    public void watchPendingFile(PendingFile file, BooleanSupplier rulesUpdated) {
        this.rulesUpdated = rulesUpdated;
        pendingFile = Optional.of(file);
    }

    /** Returns the edges that must drain before a pending file takes effect. */
    public Optional<MovedEdges> pendingEdges() {
        return pendingFile.flatMap(PendingFile::pendingEdges);
    }

    /** Starts all waits over, after an outage or a change of leadership. */
    public void reset() {
        idleSchedule.recordPoll(false);
        sourceHold.reset();
    }

    /**
     * Takes one step.
     *
     * @throws IOException if RabbitMQ is unreachable
     */
    public Next run(Input input) throws IOException, InterruptedException {
        Topology desired = input.desired();
        ObservedTopology observed = input.observed();
        if (input.file().orElse(null) instanceof ServicesFile file
                && (!effects.isDesired(desired) || batchGates.reconcile(input, file, clock.instant()))) {
            idleSchedule.recordPoll(false);
            return Next.REPEAT;
        }
        // Holds and spills reroute kanban temporarily. Adjust the inputs of the plan, so that the plan does not undo
        // those routes.
        HoldPlan holdPlan = new HoldPlan(observed);
        SpillPlan spillPlan = new SpillPlan(desired, observed, clock.instant().minus(delays.newQueueDelay()));
        Topology adjusted = spillPlan.adjustedTopology().withShortQueues(spills.shortQueues());
        Plan fullPlan = TopologyPlan.plan(adjusted, holdPlan.observedWithoutHold(desired), clock.instant(), delays);
        Plan plan = input.file().isEmpty() ? fullPlan.withoutRemovals() : fullPlan;
        boolean isMoving = holdPlan.hasHoldQueue() || pendingEdges().isPresent();
        boolean isIdle = plan.isEmpty() && spillPlan.spills().isEmpty() && !isMoving && hasRoom(input);
        idleSchedule.recordPoll(isIdle);
        if (input.isPartial() && !isIdle) {
            return Next.OBSERVE_ALL;
        }
        Set<String> unrouted =
                holdPlan.withRenamedSources(plan.unroutedSenders(), input.file().orElse(ServicesFile.empty()));
        CutOver cutOver = effects.announce(desired, plan, unrouted, detours(input, spillPlan, isMoving));
        if (cutOver.phase() == CutOver.Phase.PAUSING) {
            return Next.AWAIT_RULES;
        }
        List<TopologyAction> actions = new ArrayList<>(holdPlan.planDisconnects(desired));
        actions.addAll(cutOver.dueActions(plan));
        TopologyResult result = effects.executePlan(desired, actions);
        if (!effects.mayAct()) {
            return Next.END;
        }
        boolean hasChanged = moveEdges(input, holdPlan, plan) || result.changeCount() > 0;
        if (currentFile(input).orElse(null) instanceof ServicesFile file) {
            hasChanged |= spills.reconcile(spillPlan, file, input.loads(), !hasChanged && !plan.changesRoutes());
        }
        effects.report(input, plan, sourceHold.describePending(), result);
        // Stop after a queue with a consumer was deleted, and leave the rest to the next resync: RabbitMQ 3.10 does not
        // notify the consumer if its queue is recreated immediately.
        return hasChanged && !plan.replacesConsumedQueue() ? Next.REPEAT : Next.END;
    }

    /** Returns the file, unless an edit has replaced it during this step. */
    private Optional<ServicesFile> currentFile(Input input) {
        return input.file().filter(_ -> effects.isDesired(input.desired()));
    }

    /** Returns whether RabbitMQ has no resource alarm, and no receiver's queue may soon need a spill. */
    private boolean hasRoom(Input input) {
        return !input.isBlocked()
                && input.loads().entrySet().stream()
                        .noneMatch(queue ->
                                queue.getValue().isHalfFull(queueBytes) && Ownership.hasReader(queue.getKey()));
    }

    /**
     * Returns the queues from which kanban are yet to be moved, each with the receiving microservice. An empty name
     * stands for any microservice.
     */
    private static Map<String, String> detours(Input input, SpillPlan spillPlan, boolean isMoving) {
        Map<String, String> detours = new HashMap<>(isMoving ? Map.of(Names.HOLD_QUEUE, "") : Map.of());
        // A second queue, or a spill's intake queue, stays a detour even if its microservice is removed.
        for (String queue : input.observed().queues().keySet()) {
            if (Ownership.isInputQueue(queue) && !Ownership.hasReader(queue)) {
                detours.put(queue, Ownership.serviceOf(queue).orElseThrow());
            }
        }
        // A replaced queue keeps its reader, so the detour is its second queue, which may not exist yet.
        for (Move move : QueueMigration.of(input.desired(), input.observed()).moves()) {
            String receiver = Ownership.serviceOf(move.to()).orElseThrow();
            detours.put(move.leaveToReader() ? move.to() : move.from(), receiver);
        }
        for (Spill spill : spillPlan.spills()) {
            // The kanban for another device reach no local rule.
            if (Names.deviceOf(spill.queue()).isEmpty()) {
                detours.put(spill.packQueue(), Names.instanceOf(spill.target()).service());
            }
        }
        return detours;
    }

    /** Advances a pending edge move and returns whether to run again immediately. */
    private boolean moveEdges(Input input, HoldPlan holdPlan, Plan plan) throws IOException, InterruptedException {
        // Find the senders that a full queue may be rejecting. The counts are seconds old, so a half-full queue may be
        // full by now.
        Set<MovedEdges.Rejection> rejections = sourceHold.trackRejections(holdPlan.rejections(
                queue -> input.loads().getOrDefault(queue, QueueLoad.NONE).isHalfFull(queueBytes)));
        pendingFile.ifPresent(
                pending -> pending.updateQueueState(rejections, bypassedBacklogs.blockingBacklogs(holdPlan)));
        Optional<MovedEdges> movedEdges = pendingEdges();
        if (!(currentFile(input).orElse(null) instanceof ServicesFile file)) {
            return false;
        }
        if (input.isBlocked()) {
            sourceHold.restartWait();
            return false;
        }
        if (movedEdges.isEmpty() || sourceHold.mustRelease(holdPlan, movedEdges.get())) {
            return sourceHold.release(holdPlan, plan.changesRoutes(), rulesUpdated, file);
        }
        if (sourceHold.drain(holdPlan, movedEdges.get(), file)) {
            bypassedBacklogs.deadLetterBacklogs(movedEdges.get().bypassed().keySet());
            pendingFile.orElseThrow().activateAfterDrain(movedEdges.get());
        }
        return false;
    }
}
