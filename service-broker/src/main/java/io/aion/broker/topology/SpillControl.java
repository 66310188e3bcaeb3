package io.aion.broker.topology;

import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.broker.topology.TopologyEffects.Change;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.event.Level;

/**
 * Starts, advances and ends a {@linkplain SpillPlan spill} (a disk buffer) for each stalled receiver. Each step gets a
 * fresh plan, derived from the observed queues and bindings, so a spill resumes after a crash.
 */
public final class SpillControl {

    /** The delay between attempts to restore the direct route, since each attempt briefly blocks the senders. */
    private static final Duration RESTORE_INTERVAL = Duration.ofSeconds(20);

    /** Moves the kanban of one spill from its intake queue to its packs, and from both to the receiver's queue. */
    public interface Pump {
        /** Returns whether there are no packs and the pump has recently forwarded everything. */
        boolean isEmpty();

        /**
         * Returns whether there are no packs and the pump was recently less than one pack behind. This is a weaker test
         * than {@link #isEmpty}, which may never be true with a continuous sender.
         */
        boolean isKeepingUp();

        /**
         * Waits until all kanban routed to the intake before this call are in the receiver's queue. Returns {@code false}
         * on timeout.
         */
        boolean awaitCaughtUp(Duration timeout) throws InterruptedException;
    }

    /** The effects of spills, apart from changes of the topology. */
    public interface Pumps {
        /** Measures the disk, and returns all facts about the spills. */
        SpillObservation measure(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads);

        /** Gives each ready spill a pump with current instructions, stops all other pumps, and updates the report. */
        void run(SpillObservation observed, List<String> shortQueues);

        /** Returns the spill's pump, if it runs. */
        Optional<Pump> pumpOf(Spill spill);

        /** Stops the pump of the spill that was started for this queue. */
        void stop(String queue);

        /** Makes the senders wait, and applies the change if the pump then forwards all their kanban in time. Returns whether it did. */
        boolean cutOverOnceCaughtUp(Pump pump, Change cutOver) throws IOException, InterruptedException;
    }

    private final TopologyEffects effects;
    private final Pumps pumps;
    private final InstantSource clock;
    private Instant nextRestoreAt = Instant.MIN;
    private List<String> shortQueues = List.of();

    SpillControl(TopologyEffects effects, Pumps pumps, InstantSource clock) {
        this.effects = effects;
        this.pumps = pumps;
        this.clock = clock;
    }

    /** Returns the queues that must refuse kanban, because payload files have used up the disk budget. */
    List<String> shortQueues() {
        return shortQueues;
    }

    /**
     * Takes the next step and returns whether it changed the topology.
     *
     * @param isCurrent whether the topology is unchanged since it was observed
     */
    boolean reconcile(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads, boolean isCurrent)
            throws IOException, InterruptedException {
        SpillObservation observed = pumps.measure(plan, file, loads);
        List<String> earlierShortQueues = shortQueues;
        shortQueues = observed.shortQueues();
        pumps.run(observed, shortQueues);
        boolean hasChanged = !shortQueues.equals(earlierShortQueues);
        if (hasChanged || !isCurrent) {
            return hasChanged;
        }
        for (Spill spill : plan.spills()) {
            if (advance(spill, observed)) {
                return true;
            }
        }
        for (String queue : loads.keySet()) {
            if (observed.needsSpill(queue) && execute(plan.planStart(queue))) {
                effects.log(
                        Level.WARN,
                        "the queue " + queue + " is not being consumed; AION buffers further kanban for it on disk");
                return true;
            }
        }
        return false;
    }

    /**
     * Advances a spill: declares its objects, diverts the route while the receiver is stalled, restores the route once
     * the pump has caught up, and finally deletes the empty queues. Returns whether the topology may have changed.
     */
    private boolean advance(Spill spill, SpillObservation observed) throws IOException, InterruptedException {
        SpillPlan plan = observed.plan();
        if (!(pumps.pumpOf(spill).orElse(null) instanceof Pump pump)
                || !plan.planMissingQueues(spill).isEmpty()) {
            return execute(plan.planMissingQueues(spill));
        }
        if (observed.needsSpill(spill.target())) {
            return !plan.isDiverted(spill) && execute(plan.planDiversion(spill));
        }
        if (!pump.isKeepingUp() || !plan.mayRefillTarget(spill)) {
            return false;
        }
        if (plan.isDiverted(spill)) {
            return observed.load(spill.intakeQueue()).kanbanCount() < SpillPlan.MAX_KANBAN_PER_PACK
                    && restoreRoute(plan.planDirectRoute(spill), pump);
        }
        List<TopologyAction> deletions = plan.planRemoval(spill, observed.stalledSince());
        if (deletions.isEmpty() || !pump.isEmpty()) {
            return false;
        }
        pumps.stop(spill.queue());
        // Delete the intake queue first and the queue of packs last, because the plan recognizes a spill by its queue
        // of packs.
        boolean isIntakeDeleted = execute(deletions.subList(0, 1));
        if (isIntakeDeleted && execute(deletions.subList(1, 2))) {
            effects.log(Level.INFO, spill.target() + " has received all kanban from its disk buffer");
        }
        return isIntakeDeleted;
    }

    /**
     * Restores the direct route to the receiver's queue without letting new kanban overtake those in the intake queue.
     * The next plan completes or reverts the switch. Returns whether the topology may have changed.
     */
    private boolean restoreRoute(List<TopologyAction> preparation, Pump pump) throws IOException, InterruptedException {
        if (preparation.isEmpty() || clock.instant().isBefore(nextRestoreAt)) {
            return false;
        }
        nextRestoreAt = clock.instant().plus(RESTORE_INTERVAL);
        if (execute(preparation) && pumps.cutOverOnceCaughtUp(pump, () -> execute(List.of(RouteSwitch.CUT_OVER)))) {
            nextRestoreAt = Instant.MIN;
        }
        return true;
    }

    /** Executes the actions, and returns whether there were any and all of them took effect. */
    private boolean execute(List<TopologyAction> actions) throws IOException, InterruptedException {
        return !actions.isEmpty()
                && effects.execute("spill", actions, effects::mayAct).changeCount() == actions.size();
    }
}
