package io.aion.broker.topology;

import static io.aion.broker.topology.SimulatedRabbit.check;

import io.aion.broker.topology.SimulatedRabbit.Message;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The programs and rules of a simulation. Each handles a kanban at once, and sends one output for it. */
final class SimulatedInstances {

    /** A running instance, with the version of services.yml that it has adopted. */
    private static final class Run {
        final Microservice service;
        final int version;
        Instant busyAt;

        Run(Microservice service, int version, Instant now) {
            this.service = service;
            this.version = version;
            busyAt = now;
        }
    }

    /** The first letter of the program that handles no kanban, if any. */
    char stalled;
    /** Whether that program keeps its consumer, and is reported as stuck. */
    boolean isStuck;

    boolean isSourceActive = true;

    private final SimulatedRabbit rabbit;
    private final KanbanLedger ledger;
    private final Random random;
    private final Map<Instance, Run> runs = new LinkedHashMap<>();

    SimulatedInstances(SimulatedRabbit rabbit, KanbanLedger ledger, Random random) {
        this.rabbit = rabbit;
        this.ledger = ledger;
        this.random = random;
    }

    /**
     * Starts and stops instances as the service broker does. A renamed instance stops at once, and a removed one after its
     * queue has been empty for 10 s.
     */
    void reconcile(Predicate<Microservice> hasRoutes, Predicate<String> mayHoldBatches) {
        ServicesFile file = ledger.versions.getLast();
        Set<String> formerNames = file.servicesByFormerName().keySet();
        runs.entrySet().removeIf(entry -> {
            Instance instance = entry.getKey();
            Run run = entry.getValue();
            if (run.version == ledger.version()) {
                return false;
            }
            Optional<Microservice> wanted =
                    file.microservice(instance.service()).filter(one -> instance.number() <= one.scale());
            return wanted.map(service -> service.isRule() != run.service.isRule())
                    .orElseGet(() -> formerNames.contains(instance.service())
                            || !run.service.hasQueue()
                            || run.busyAt.plusSeconds(10).isBefore(rabbit.now));
        });
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                Instance instance = new Instance(service.name(), number);
                boolean isCurrent = runs.get(instance) instanceof Run run && run.version == ledger.version();
                if (!isCurrent
                        && (service.acceptsBatches() || !mayHoldBatches.test(queueOf(instance)))
                        && hasRoutes.test(service)) {
                    runs.put(instance, new Run(service, ledger.version(), rabbit.now));
                }
            }
        }
        subscribe();
    }

    /** Lets each instance handle or send a few kanban. */
    void work() {
        subscribe();
        runs.forEach((instance, run) -> {
            String queue = queueOf(instance);
            if (!run.service.hasQueue() && isSourceActive && random.nextInt(2 * run.service.scale()) == 0) {
                send(instance, run, new KanbanLedger.Flow());
            }
            run.busyAt = rabbit.content(queue).isEmpty() ? run.busyAt : rabbit.now;
            for (int count = isStalled(run) ? 0 : random.nextInt(5);
                    count > 0 && !rabbit.content(queue).isEmpty();
                    count--) {
                Message input = rabbit.take(queue);
                check(!input.isBatch() || run.service.acceptsBatches(), "the program %s got a batch", instance);
                ledger.receive(input.kanban(), instance.service());
                send(instance, run, input.kanban().flow);
            }
        });
    }

    private void send(Instance sender, Run run, KanbanLedger.Flow flow) {
        String exchange = Names.afterExchange(sender.service());
        String key = Names.afterKey("default", sender.number());
        Message batch = new Message(ledger.send(flow, sender, run.version, rabbit.now), true, exchange, key);
        String batchKey = Names.afterKey(sender.service(), sender.number());
        // RabbitMQ returns a batch whose gate is closed.
        if (!run.service.sendsBatches()
                || rabbit.publish(Names.BATCH_EXCHANGE, batchKey, batch).isEmpty()) {
            check(!rabbit.publish(exchange, key, batch.unpacked()).isEmpty(), "no route: %s", batch);
        }
    }

    private void subscribe() {
        rabbit.consumers.keySet().removeIf(Ownership::hasReader);
        runs.forEach((instance, run) -> {
            if (rabbit.queues.containsKey(queueOf(instance)) && (isStuck || !isStalled(run))) {
                rabbit.consumers.put(queueOf(instance), 1);
            }
        });
    }

    private boolean isStalled(Run run) {
        return run.service.name().charAt(0) == stalled && !run.service.isRule();
    }

    /** Returns the queues that the live status reports as stuck. */
    List<StuckQueue> stuckQueues() {
        return runs.entrySet().stream()
                .filter(run -> isStuck && isStalled(run.getValue()))
                .map(Map.Entry::getKey)
                .map(one -> new StuckQueue(
                        one.service(),
                        one.number(),
                        0,
                        0,
                        rabbit.content(queueOf(one)).size(),
                        0,
                        "",
                        "",
                        ""))
                .toList();
    }

    /** Returns the queues of the running instances that pass the test. */
    Set<String> queuesOf(Predicate<Microservice> test) {
        return runs.entrySet().stream()
                .filter(run -> test.test(run.getValue().service))
                .map(run -> queueOf(run.getKey()))
                .collect(Collectors.toSet());
    }

    /** Returns whether exactly the instances of the latest file run, and all of them on that file. */
    boolean areCurrent() {
        return runs.values().stream().allMatch(run -> run.version == ledger.version())
                && runs.size()
                        == ledger.versions.getLast().microservices().values().stream()
                                .mapToInt(Microservice::scale)
                                .sum();
    }

    private static String queueOf(Instance instance) {
        return Names.beforeQueue(instance.service(), instance.number());
    }
}
