package io.aion.broker.topology;

import static io.aion.broker.topology.SimulatedRabbit.check;

import io.aion.fleet.desired.PendingFile;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Edits a random services.yml a few times while kanban flow, on a fake clock. After any action of the service broker,
 * kanban may be sent, the next edit may arrive, and the service broker may crash or lose RabbitMQ. A program may stall,
 * which starts a spill.
 *
 * <p>A run fails if a kanban is lost or unrouted, if a program gets a batch, if a detour was not published, if a wait times out without a cause, or if the last
 * edit does not take effect. {@code -Daion.seed=S} repeats a run, and prints all that happens.
 */
final class EditSimulation implements PendingFile {

    private static final boolean IS_VERBOSE = Long.getLong("aion.seed") != null;
    /** Each of up to four edits may wait 3 minutes twice. */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(30);

    final KanbanLedger ledger = new KanbanLedger();
    final SimulatedRabbit rabbit;
    final SimulatedInstances instances;
    /** The situations that this run has met. */
    final Set<String> situations = new TreeSet<>();

    private final Random random;
    private final Path emptyFolder;
    private final RandomEdits edits;
    private final Instant start;
    private final int actionsPerCrash;
    private final Instant stallStart;
    private final Instant stallEnd;
    private final char stalled;
    private @Nullable SimulatedBroker broker;
    private int editsLeft;
    private Instant nextEditAt;
    private Instant lastChangeAt;

    private Optional<ServicesFile> pending = Optional.empty();
    private Optional<MovedEdges> pendingEdges = Optional.empty();
    private Set<MovedEdges.Rejection> rejections = Set.of();
    private Map<String, MovedEdges.BacklogReason> backlogs = Map.of();

    EditSimulation(Random random, Path emptyFolder) {
        this.random = random;
        this.emptyFolder = emptyFolder;
        edits = new RandomEdits(random);
        ledger.versions.add(edits.file(ServicesFile.empty()));
        rabbit = new SimulatedRabbit(TopologyCompiler.compile(ledger.versions.getLast(), Files.LIMITS));
        rabbit.duringMove = this::maybeCrash;
        instances = new SimulatedInstances(rabbit, ledger, random);
        start = rabbit.now;
        lastChangeAt = start;
        actionsPerCrash = List.of(8, 30, 100, 1_000).get(random.nextInt(4));
        editsLeft = 1 + random.nextInt(4);
        stalled = random.nextInt(3) == 0 ? (char) random.nextInt('b', 'e') : 0;
        stallStart = start.plusSeconds(random.nextInt(10));
        stallEnd = stalled == 0 ? start : stallStart.plusSeconds(random.nextInt(10, 80));
        instances.isStuck = random.nextBoolean();
        nextEditAt = start.plusSeconds(random.nextInt(3, stalled == 0 ? 10 : 70));
    }

    void run() throws IOException, InterruptedException {
        trace(RandomEdits.describe(ledger.versions.getLast()));
        while (!hasEnded()) {
            check(rabbit.now.isBefore(start.plus(TIME_LIMIT)), "the edit has not taken effect: %s", rabbit.messages);
            SimulatedBroker running = broker == null ? startBroker() : broker;
            try {
                boolean isPassOver = running.takeStep() == TopologyStep.Next.END;
                int version = ledger.version();
                // An edit starts the next pass at once.
                for (int i = 0; i < (isPassOver ? 40 : 1) && version == ledger.version(); i++) {
                    passTime(50);
                }
            } catch (CancellationException crash) {
                recover(running);
            }
        }
        Topology desired = TopologyCompiler.compile(ledger.versions.getLast(), Files.LIMITS);
        check(rabbit.bindings.containsAll(desired.bindings()), "a binding is missing in %s", rabbit.bindings);
        check(rabbit.queues.values().containsAll(desired.queues().values()), "a queue is missing in %s", rabbit.queues);
        ledger.checkNothingIsLost();
    }

    private SimulatedBroker startBroker() {
        SimulatedBroker started = new SimulatedBroker(this, emptyFolder);
        started.setDesired(ledger.versions.getLast());
        broker = started;
        return started;
    }

    /** Lets the service broker either die, or only lose its connection. */
    private void recover(SimulatedBroker crashed) {
        crashed.pumps.stopAll();
        crashed.step.reset();
        rabbit.forgetObservations();
        if (random.nextInt(3) != 0) {
            broker = null;
            rejections = Set.of();
            backlogs = Map.of();
        }
        trace(broker == null ? "crash" : "outage");
        for (int seconds = random.nextInt(8); seconds > 0; seconds--) {
            passTime(1_000);
        }
    }

    /** Returns whether the last file is in effect, all kanban have arrived, and nothing temporary is left. */
    private boolean hasEnded() {
        return !instances.isSourceActive
                && broker != null
                && broker.isSettled
                && instances.areCurrent()
                && rabbit.queues.keySet().stream()
                        .allMatch(queue -> rabbit.content(queue).isEmpty()
                                && !queue.equals(Names.HOLD_QUEUE)
                                && Names.queueOfSpill(queue).isEmpty())
                && rabbit.exchanges.keySet().stream().noneMatch(name -> name.startsWith(Names.HOLD_PREFIX));
    }

    void afterAction(TopologyAction action) {
        trace(action);
        if (action instanceof TopologyAction.DeclareQueue(Queue queue)) {
            Stream.of(Names.HOLD_QUEUE, Names.SPILL_PREFIX, Names.SECOND_SUFFIX, Names.UNPACKED_SUFFIX)
                    .filter(queue.name()::contains)
                    .forEach(situations::add);
        }
        if (random.nextInt(3) == 0) {
            work();
        }
        passTime(10);
        maybeCrash();
    }

    /** Crashes only in the first minutes, because a crash restarts all waits. */
    private void maybeCrash() {
        if (random.nextInt(actionsPerCrash) == 0 && rabbit.now.isBefore(start.plusSeconds(300))) {
            situations.add("crash");
            throw new CancellationException();
        }
    }

    private void passTime(int millis) {
        long second = rabbit.now.getEpochSecond();
        rabbit.now = rabbit.now.plusMillis(millis);
        if (editsLeft > 0 && broker != null && rabbit.now.isAfter(nextEditAt)) {
            edit();
        }
        if (rabbit.now.getEpochSecond() == second) {
            return;
        }
        if (second % 5 == 0) {
            rabbit.updateStatistics();
            drainRemovedQueues();
        }
        instances.stalled = rabbit.now.isAfter(stallStart) && rabbit.now.isBefore(stallEnd) ? stalled : 0;
        instances.isSourceActive =
                editsLeft > 0 || pending.isPresent() || rabbit.now.isBefore(lastChangeAt.plusSeconds(15));
        rabbit.full.clear();
        rabbit.queues.keySet().stream()
                .filter(queue -> rabbit.content(queue).size() > 20 && !queue.endsWith(Names.UNPACKED_SUFFIX))
                .forEach(rabbit.full::add);
        work();
    }

    private void work() {
        if (broker != null) {
            broker.work();
        }
        instances.work();
    }

    /** Acts as an operator who runs {@code aionctl drain} for a removed instance that has stopped with a backlog. */
    private void drainRemovedQueues() {
        ServicesFile file = ledger.versions.getLast();
        if (rabbit.now.isBefore(lastChangeAt.plusSeconds(30))) {
            return;
        }
        Topology desired = TopologyCompiler.compile(file, Files.LIMITS);
        for (Queue queue : rabbit.queues.values()) {
            boolean isStranded = Ownership.isInputQueue(queue.name())
                    && !desired.queues().containsKey(queue.name())
                    && QueueMigration.moveTarget(desired, queue).isEmpty()
                    && rabbit.consumers.getOrDefault(queue.name(), 0) == 0;
            while (isStranded && !rabbit.content(queue.name()).isEmpty()) {
                KanbanLedger.Sent kanban = rabbit.take(queue.name()).kanban();
                ledger.receive(kanban, Ownership.serviceOf(queue.name()).orElseThrow());
                ledger.excuse(kanban);
            }
        }
    }

    void onRerouted(String text) {
        trace(text);
        check(stalled != 0, "timed out although no program has stalled: %s", text);
        situations.add("rerouted");
        ledger.reroutedVersions.add(ledger.version());
    }

    private void edit() {
        editsLeft--;
        nextEditAt = rabbit.now.plusMillis(random.nextInt(random.nextBoolean() ? 4_000 : 40_000));
        edits.edit();
        pending = Optional.of(edits.file(ledger.versions.getLast()));
        trace("edit: " + RandomEdits.describe(pending.get()));
        var _ = pendingEdges();
    }

    /** Decides as {@code RunningFile} of the module fleet does. */
    @Override
    public Optional<MovedEdges> pendingEdges() {
        ServicesFile running = ledger.versions.getLast();
        pendingEdges = pending.flatMap(next -> MovedEdges.of(running, next, backlogs)
                .or(() -> MovedEdges.ofInsertions(running, next)
                        .filter(insertions -> pendingEdges.equals(Optional.of(insertions))
                                || rejections.stream().anyMatch(one -> insertions.mayDuplicate(one, running, next)))));
        if (pendingEdges.isEmpty()) {
            pending.ifPresent(this::activate);
        }
        return pendingEdges;
    }

    @Override
    public void updateQueueState(
            Set<MovedEdges.Rejection> newRejections, Map<String, MovedEdges.BacklogReason> newBacklogs) {
        rejections = newRejections;
        backlogs = newBacklogs;
    }

    @Override
    public void activateAfterDrain(MovedEdges drainedEdges) {
        if (pendingEdges.equals(Optional.of(drainedEdges))) {
            activate(pending.orElseThrow());
        }
    }

    private void activate(ServicesFile file) {
        trace("the edit takes effect");
        pending = Optional.empty();
        pendingEdges = Optional.empty();
        lastChangeAt = rabbit.now;
        ledger.versions.add(file);
        Objects.requireNonNull(broker).setDesired(file);
        // The model assumes that a removed source stops at once.
        broker.work();
    }

    void trace(Object event) {
        if (IS_VERBOSE) {
            System.out.println(rabbit.now + " " + event);
        }
    }
}
