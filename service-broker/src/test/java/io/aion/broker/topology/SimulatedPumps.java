package io.aion.broker.topology;

import io.aion.broker.topology.SpillObservation.Instructions;
import io.aion.broker.topology.SpillObservation.SurplusPolicy;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.broker.topology.TopologyEffects.Change;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The pumps of a simulated service broker. Each pack has one kanban, and the disk never fills up. */
final class SimulatedPumps implements SpillControl.Pumps {

    private final SimulatedRabbit rabbit;
    private final Supplier<List<StuckQueue>> stuckQueues;
    private final Map<String, Pump> pumps = new TreeMap<>();

    private final class Pump implements SpillControl.Pump {
        final Spill spill;
        Instructions instructions = new Instructions("", SurplusPolicy.HOLD);

        Pump(Spill spill) {
            this.spill = spill;
        }

        void work() {
            String target = instructions.target();
            for (String from : List.of(spill.packQueue(), spill.intakeQueue())) {
                while (rabbit.queues.containsKey(target)
                        && rabbit.content(target).size() < 8
                        && !rabbit.content(from).isEmpty()) {
                    rabbit.enqueue(target, rabbit.take(from).unpacked());
                }
            }
            while (instructions.surplusPolicy() == SurplusPolicy.PACK
                    && rabbit.content(spill.intakeQueue()).size() > 4) {
                rabbit.enqueue(spill.packQueue(), rabbit.take(spill.intakeQueue()));
            }
        }

        @Override
        public boolean isEmpty() {
            return isKeepingUp() && rabbit.content(spill.intakeQueue()).isEmpty();
        }

        @Override
        public boolean isKeepingUp() {
            return rabbit.content(spill.packQueue()).isEmpty()
                    && rabbit.content(spill.intakeQueue()).size() < 4;
        }

        @Override
        public boolean awaitCaughtUp(Duration timeout) {
            work();
            return isEmpty();
        }
    }

    SimulatedPumps(SimulatedRabbit rabbit, Supplier<List<StuckQueue>> stuckQueues) {
        this.rabbit = rabbit;
        this.stuckQueues = stuckQueues;
    }

    void work() {
        pumps.values().forEach(Pump::work);
    }

    void stopAll() {
        List.copyOf(pumps.keySet()).forEach(this::stop);
    }

    @Override
    public SpillObservation measure(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads) {
        Set<String> stuck = stuckQueues.get().stream()
                .map(queue -> Names.beforeQueue(queue.service(), queue.number()))
                .collect(Collectors.toSet());
        Instant since = rabbit.now.minus(SimulatedBroker.DELAYS.drainQuietPeriod());
        return new SpillObservation(
                plan, file, loads, Long.MAX_VALUE, Files.LIMITS.queueBytes(), since, stuck, _ -> false);
    }

    @Override
    public void run(SpillObservation observed, List<String> shortQueues) {
        List<String> spilled =
                observed.plan().spills().stream().map(Spill::queue).toList();
        List.copyOf(pumps.keySet()).stream()
                .filter(queue -> !spilled.contains(queue))
                .forEach(this::stop);
        observed.plan().spills().stream().filter(observed.plan()::isReady).forEach(spill -> {
            pumps.computeIfAbsent(spill.queue(), _ -> new Pump(spill)).instructions = observed.instructions(spill);
            rabbit.consumers.put(spill.intakeQueue(), 1);
        });
    }

    @Override
    public Optional<SpillControl.Pump> pumpOf(Spill spill) {
        return Optional.ofNullable(pumps.get(spill.queue()));
    }

    @Override
    public void stop(String queue) {
        pumps.remove(queue);
        rabbit.consumers.remove(Names.intakeQueue(queue));
    }

    @Override
    public boolean cutOverOnceCaughtUp(SpillControl.Pump pump, Change cutOver)
            throws IOException, InterruptedException {
        return pump.awaitCaughtUp(Duration.ZERO) && cutOver.apply();
    }
}
