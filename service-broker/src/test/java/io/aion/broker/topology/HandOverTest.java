package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests renaming a service and changing the type of its queue, on {@code World}, a model of RabbitMQ. The backlog of
 * kanban (messages) must move to the new queue ahead of newer ones. A service publishes to the exchange
 * {@code after.NAME} with the routing key {@code key.instanceNumber}, and its instance N reads the queue
 * {@code before.NAME.00N}; {@code world.reach} returns the queues that a kanban would reach. {@code world.messages} and
 * {@code world.consumers} hold the counts of each queue, and a plan's {@code unroutedSenders()} lists the services
 * whose routes are not yet as desired.
 */
class HandOverTest {

    /** A removed queue is deleted after 10 s without kanban, and a new queue is bound after 2 s. */
    private static final PlanDelays DELAYS = new PlanDelays(Duration.ofSeconds(10), Duration.ofSeconds(2));
    /** The arguments are the name, the number of instances, and the receivers by key. */
    private static final Microservice SENDER = Files.startup("a", 2, Map.of("default", List.of(Files.to("b"))));

    private static final ServicesFile OLD = Files.file(SENDER, Files.startup("b", 2, Map.of()));
    private static final ServicesFile RENAMED = Files.file(
            Files.startup("a", 2, Map.of("default", List.of(Files.to("new")))),
            Files.renamed(Files.startup("new", 1, Map.of()), "b"));
    /** Gives "b" the flag {@code multiple}, which changes its queues from ORDERED to SHARED. */
    private static final ServicesFile MULTIPLE =
            Files.file(SENDER, Files.service("b", 2, true, true, true, false, Map.of()));

    /** Changes the queues of "b" to FAST_ORDERED. */
    private static final ServicesFile FAST = Files.file(SENDER, Files.fast(Files.startup("b", 2, Map.of())));

    private static final ServicesFile RENAMED_WITH_NEIGHBOURS = Files.file(
            Files.startup("a", 2, Map.of("default", List.of(Files.to("new"), Files.to("history")))),
            Files.startup("scanner", 1, Map.of("default", List.of(Files.to("new")))),
            Files.startup("history", 1, Map.of()),
            Files.renamed(Files.startup("new", 1, Map.of()), "b"));

    private World world = World.of(TopologyCompiler.compile(OLD, Files.LIMITS));

    @Test
    void renamedServiceGetsTheBacklogBeforeAnyNewKanban() {
        Topology desired = TopologyCompiler.compile(RENAMED, Files.LIMITS);
        world.messages.put("before.b.001", 3);
        world.messages.put("before.b.002", 2);
        world.consumers.put("before.b.001", 1);
        reconcileOnce(desired);
        advanceSeconds(2);
        // The old instance still consumes, so new kanban keep going to the old queue, behind the backlog.
        assertThat(reconcileOnce(desired).isUnfinished()).isTrue();
        assertThat(world.reach("after.a", "default.1")).contains("before.b.001").doesNotContain("before.new.001");
        assertThat(world.exchanges)
                .as("direct senders must wait until the backlog has moved")
                .doesNotContainKey("before.new");
        assertThat(world.messages).containsEntry("before.b.001", 3);

        // The old instance stops, so both backlogs (3 + 2) move to the single new instance.
        world.consumers.put("before.b.001", 0);
        reconcileOnce(desired);
        assertThat(world.messages).containsEntry("before.new.001", 5).containsEntry("before.b.001", 0);
        assertThat(world.reach("before.new", "1")).contains("before.new.001");
        assertThat(world.reach("after.a", "default.2"))
                .contains("before.new.001")
                .doesNotContain("before.b.002");
        // A kanban that arrived at the last moment is moved too.
        world.messages.put("before.b.002", 1);
        reconcileOnce(desired);
        assertThat(world.messages).containsEntry("before.new.001", 6);
        converge(desired);
        assertThat(world.queues.keySet()).noneMatch(name -> name.startsWith("before.b."));
    }

    @Test
    void directKanbanIsNeverUnroutedWhileANewNameIsBound() {
        Topology desired = TopologyCompiler.compile(RENAMED_WITH_NEIGHBOURS, Files.LIMITS);
        world.messages.put("before.b.001", 3);
        reconcileOnce(desired);
        advanceSeconds(2);

        world.carryOut(
                TopologyPlan.plan(desired, world.observe(), world.now, DELAYS).actions(), desired, step -> {
                    assertThat(world.reach("before.new", "1"))
                            .as("after %s", step)
                            .doesNotContain("unrouted");
                    assertThat(world.reach("before.history", "1"))
                            .as("after %s", step)
                            .doesNotContain("unrouted");
                    assertThat(world.reach("unrouted", "misspelt.1"))
                            .as("after %s", step)
                            .containsExactly("unrouted");
                });

        assertThat(world.reach("before.new", "1")).containsExactly("before.new.001");
        assertThat(world.reach("before.new", "7")).containsExactly("unrouted");
    }

    @Test
    void crashWhileANewNameIsBoundLeavesNoFilter() {
        Topology desired = TopologyCompiler.compile(RENAMED, Files.LIMITS);
        reconcileOnce(desired);
        advanceSeconds(2);
        List<TopologyAction> actions =
                TopologyPlan.plan(desired, world.observe(), world.now, DELAYS).actions();
        assertThatThrownBy(() -> world.carryOut(actions, desired, _ -> {
                    if (world.exchanges.containsKey("before.new")) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);

        converge(desired);

        assertThat(world.exchanges).isEqualTo(desired.exchanges());
        assertThat(world.bindings).isEqualTo(desired.bindings());
    }

    @Test
    void senderAddedAndRemovedDuringTheMoveForwardsItsBacklogAfterwards() {
        Topology between = TopologyCompiler.compile(
                Files.file(
                        Files.startup("a", 2, Map.of("default", List.of(Files.to("in.between")))),
                        Files.startup("in.between", 1, Map.of("default", List.of(Files.to("new")))),
                        Files.renamed(Files.startup("new", 1, Map.of()), "b")),
                Files.LIMITS);
        world.messages.put("before.b.001", 3);
        world.consumers.put("before.b.001", 1);
        reconcileOnce(between);
        advanceSeconds(2);
        reconcileOnce(between);
        reconcileOnce(between);
        world.messages.put(Names.beforeQueue("in.between", 1), 5);

        // "in.between" is removed with 5 kanban queued. Its outputs get no route until the backlog of "b" has moved.
        Topology desired = TopologyCompiler.compile(RENAMED, Files.LIMITS);
        reconcileOnce(desired);
        assertThat(world.reach(Names.afterExchange("in.between"), "default.1")).isEmpty();
        world.consumers.put("before.b.001", 0);
        reconcileOnce(desired);
        assertThat(world.reach(Names.afterExchange("in.between"), "default.1"))
                .containsExactlyInAnyOrder("before.new.001", Names.LOG_STREAM);

        world.messages.put(Names.beforeQueue("in.between", 1), 0);
        converge(desired);
        assertThat(world.bindings).isEqualTo(desired.bindings());
    }

    @Test
    void aSenderLacksItsRoutesUntilItsNewReceiverIsBound() {
        Topology desired = TopologyCompiler.compile(
                Files.file(
                        Files.startup("a", 2, Map.of("default", List.of(Files.to("b"), Files.to("mail")))),
                        Files.startup("b", 2, Map.of()),
                        Files.onDemand("mail", 1, Map.of())),
                Files.LIMITS);
        // Each plan reports the state before its own actions. The first creates "mail", and the third binds its queue.
        assertThat(reconcileOnce(desired).unroutedSenders()).containsExactlyInAnyOrder("a", "mail");
        assertThat(reconcileOnce(desired).unroutedSenders()).containsExactly("a");
        advanceSeconds(2);
        assertThat(reconcileOnce(desired).unroutedSenders()).containsExactly("a");
        assertThat(world.reach("after.a", "default.1")).contains("before.mail.001");
        assertThat(reconcileOnce(desired).unroutedSenders()).isEmpty();
    }

    @Test
    void aRuleHasNoBridgeQueueSoAProgramThatReplacesItWaitsForOne() {
        ServicesFile rule = withOnly("b: {readyMade: {alarm: {when: n > 0}}}");
        ServicesFile program = withOnly("b: {startup: yes, always: yes}");
        world = World.of(TopologyCompiler.compile(rule, Files.LIMITS));
        assertThat(world.queues).containsKey("before.b.001").doesNotContainKey("to.b.001");

        Topology desired = TopologyCompiler.compile(program, Files.LIMITS);
        assertThat(reconcileOnce(desired).unroutedSenders()).containsExactly("b");
        assertThat(world.queues).containsKey("to.b.001");
        assertThat(reconcileOnce(desired).unroutedSenders()).isEmpty();
        // The rule's recorded routes must not pass for those of the program.
        assertThat(InstanceRoutes.of(program)
                        .fingerprint(program.microservice("b").orElseThrow()))
                .isNotEqualTo(InstanceRoutes.of(rule)
                        .fingerprint(rule.microservice("b").orElseThrow()));
    }

    @Test
    void aProgramThatARuleReplacesCanStillSendItsLastOutputs() {
        world = World.of(TopologyCompiler.compile(withOnly("b: {startup: yes, always: yes}"), Files.LIMITS));
        world.consumers.put("before.b.001", 1);
        world.messages.put("before.b.001", 5);
        reconcileOnce(TopologyCompiler.compile(withOnly("b: {startup: yes, always: yes}"), Files.LIMITS));
        // A bridge queue forwards at once, so it has always been empty.
        advanceSeconds(60);

        Topology rule = TopologyCompiler.compile(withOnly("b: {readyMade: {alarm: {when: n > 0}}}"), Files.LIMITS);
        reconcileOnce(rule);
        reconcileOnce(rule);

        assertThat(world.queues).containsKey("to.b.001");
        assertThat(world.policies).containsKey("aion.to.b.001");

        world.consumers.put("before.b.001", 0);
        world.messages.put("before.b.001", 0);
        converge(TopologyCompiler.compile(withOnly("c: {startup: yes, always: yes}"), Files.LIMITS));
        assertThat(world.queues).doesNotContainKey("to.b.001");
        assertThat(world.policies).doesNotContainKey("aion.to.b.001");
    }

    @Test
    void noSenderWaitsForAReceiverThatIsOnlyRenamedOrChangesItsQueue() {
        for (ServicesFile file : List.of(RENAMED, MULTIPLE, FAST)) {
            world = World.of(TopologyCompiler.compile(OLD, Files.LIMITS));
            world.messages.put("before.b.001", 3);
            world.consumers.put("before.b.001", 1);
            for (int i = 0; i < 20; i++) {
                assertThat(reconcileOnce(TopologyCompiler.compile(file, Files.LIMITS))
                                .unroutedSenders())
                        .doesNotContain("a");
                advanceSeconds(3);
            }
        }
    }

    @Test
    void newRoutesLeadToTheOldQueueWhileAFullNewQueueBlocksTheMove() {
        Topology desired = TopologyCompiler.compile(RENAMED_WITH_NEIGHBOURS, Files.LIMITS);
        world.messages.put("before.b.001", 3);
        world.full.add("before.new.001");
        reconcileOnce(desired);
        advanceSeconds(2);
        reconcileOnce(desired);

        assertThat(reconcileOnce(desired).unroutedSenders()).isEmpty();
        assertThat(world.reach("after.a", "default.1"))
                .contains("before.b.001", "before.history.001")
                .doesNotContain("before.new.001");
        assertThat(world.reach("after.scanner", "default.1"))
                .as("a new sender does not overtake the backlog")
                .containsExactlyInAnyOrder("before.b.001", Names.LOG_STREAM);
        // A further plan only retries the move.
        List<TopologyAction> changes = new ArrayList<>();
        world.carryOut(
                TopologyPlan.plan(desired, world.observe(), world.now, DELAYS).actions(), desired, changes::add);
        assertThat(changes).allMatch(TopologyAction.HandOver.class::isInstance);

        world.full.clear();
        converge(desired);
        assertThat(world.bindings).isEqualTo(desired.bindings());
        assertThat(world.messages).containsEntry("before.new.001", 3);
    }

    @Test
    void backlogIsNotMovedWithoutRenamedFrom() {
        Topology desired = TopologyCompiler.compile(
                Files.file(
                        Files.startup("a", 2, Map.of("default", List.of(Files.to("new")))),
                        Files.startup("new", 1, Map.of())),
                Files.LIMITS);
        world.messages.put("before.b.001", 3);
        for (int i = 0; i < 20; i++) {
            reconcileOnce(desired);
            advanceSeconds(2);
        }
        assertThat(world.messages).containsEntry("before.b.001", 3).containsEntry("before.new.001", 0);
    }

    @Test
    void changeOfTypeUsesATemporarySecondQueue() {
        Topology desired = TopologyCompiler.compile(MULTIPLE, Files.LIMITS);
        world.messages.put("before.b.001", 3);
        world.consumers.put("before.b.001", 1);
        reconcileOnce(desired);
        advanceSeconds(2);
        assertThat(reconcileOnce(desired).isUnfinished()).isTrue();
        assertThat(world.queues)
                .containsEntry("before.b.001", new Queue("before.b.001", QueueKind.ORDERED))
                .containsEntry("before.b.001.next", new Queue("before.b.001.next", QueueKind.SHARED));
        world.publish("after.a", "default.1");
        // The model routes to both queues as one, so the test places the new kanban in the temporary queue itself.
        world.messages.put("before.b.001.next", 1);
        world.messages.put("before.b.001", 2);
        advanceSeconds(60);
        reconcileOnce(desired);
        assertThat(world.queues)
                .as("the old queue stays while its consumer has kanban left")
                .containsKey("before.b.001");
        world.messages.put("before.b.001", 0);
        converge(desired);
        assertThat(world.queues)
                .containsEntry("before.b.001", new Queue("before.b.001", QueueKind.SHARED))
                .doesNotContainKey("before.b.001.next");
        assertThat(world.messages).as("the kanban from the temporary queue").containsEntry("before.b.001", 1);
    }

    /**
     * A rule, here "b", runs inside AION and lacks a consumer only briefly, so its backlog is left for it. The backlog
     * of the ordinary program "a" moves to the temporary queue.
     */
    @Test
    void backlogOfARuleWithoutAConsumerStaysInItsQueueDuringAChangeOfType() {
        String file = """
                microservices:
                  a: {startup: yes, fast: yes, nextService: {default: [{name: b}]}}
                  b: {fast: yes, readyMade: {compute: {where: hot}}}
                """;
        Topology desired = TopologyCompiler.compile(
                ServicesParser.parseAccepted(file.getBytes(StandardCharsets.UTF_8), "services.yml")
                        .file()
                        .orElseThrow(),
                Files.LIMITS);
        world.messages.put("before.b.001", 3);
        world.messages.put("before.a.001", 2);
        reconcileOnce(desired);
        advanceSeconds(2);
        reconcileOnce(desired);
        assertThat(world.messages).containsEntry("before.b.001", 3).containsEntry("before.a.001.next", 2);
        world.messages.put("before.b.001", 0);
        converge(desired);
        assertThat(world.queues).containsEntry("before.b.001", new Queue("before.b.001", QueueKind.FAST_ORDERED));
    }

    @Test
    void thirdTypeDuringAChangeReusesTheExistingSecondQueue() {
        world.messages.put("before.b.001", 3);
        world.consumers.put("before.b.001", 1);
        reconcileOnce(TopologyCompiler.compile(MULTIPLE, Files.LIMITS));
        Topology fast = TopologyCompiler.compile(FAST, Files.LIMITS);
        assertThat(reconcileOnce(fast).problems()).isEmpty();
        world.consumers.put("before.b.001", 0);
        converge(fast);
        assertThat(world.queues)
                .containsEntry("before.b.001", new Queue("before.b.001", QueueKind.FAST_ORDERED))
                .doesNotContainKey("before.b.001.next");
        assertThat(world.messages).containsEntry("before.b.001", 3);
    }

    /**
     * The sender "a" is removed, but a third party's binding keeps its queue forever. Its route to "b" must not stop
     * "b" from becoming SHARED.
     */
    @Test
    void idleRemovedSenderDoesNotBlockAChangeOfType() {
        world.exchanges.put("orders", new Exchange("orders", "topic", ""));
        world.bindings.add(Binding.queue("orders", "new", "before.a.001"));
        world.consumers.put("before.b.001", 1);
        Topology desired = TopologyCompiler.compile(
                Files.file(Files.service("b", 2, true, true, true, false, Map.of())), Files.LIMITS);
        for (int i = 0; i < 30; i++) {
            reconcileOnce(desired);
            advanceSeconds(5);
        }
        assertThat(world.queues)
                .containsEntry("before.b.001", new Queue("before.b.001", QueueKind.SHARED))
                .containsKey("before.a.001")
                .doesNotContainKey("before.b.001.next");
    }

    /**
     * RabbitMQ reports a reader and its unacknowledged kanban up to 5 s late, so a forced deletion could lose a kanban.
     */
    @Test
    void queueThatOnlyAppearsUnreadIsNotForceDeleted() {
        Topology desired = TopologyCompiler.compile(MULTIPLE, Files.LIMITS);
        world.observe();
        advanceSeconds(60);
        List<TopologyAction> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            all.addAll(reconcileOnce(desired).actions());
        }
        advanceSeconds(2);
        all.addAll(reconcileOnce(desired).actions());
        all.addAll(reconcileOnce(desired).actions());
        assertThat(all)
                .filteredOn(TopologyAction.DeleteQueue.class::isInstance)
                .isNotEmpty()
                .allMatch(action -> !((TopologyAction.DeleteQueue) action).evenIfRead());
    }

    /**
     * Interrupts plans and switches files at random while kanban arrive. No kanban may be lost, and the plan must
     * converge.
     */
    @Test
    @Tag("more")
    void randomInterruptionsAndChangesLoseNoKanban() {
        List<ServicesFile> files = List.of(OLD, RENAMED, RENAMED_WITH_NEIGHBOURS, MULTIPLE, FAST);
        Seeds.forEach(200, random -> runRandomScenario(random, files));
    }

    private void runRandomScenario(Random random, List<ServicesFile> files) {
        world = World.of(TopologyCompiler.compile(OLD, Files.LIMITS));
        Topology desired = TopologyCompiler.compile(OLD, Files.LIMITS);
        for (int i = 0; i < 40; i++) {
            if (random.nextInt(4) == 0) {
                desired = TopologyCompiler.compile(files.get(random.nextInt(files.size())), Files.LIMITS);
            }
            List<String> queues = world.queues.keySet().stream()
                    .filter(Ownership::isInputQueue)
                    .toList();
            String queue = queues.get(random.nextInt(queues.size()));
            world.consumers.put(queue, queue.endsWith(".next") ? 0 : random.nextInt(2));
            if (random.nextBoolean()) {
                world.messages.merge(queue, random.nextInt(3), Integer::sum);
            }
            world.full.clear();
            queues.stream().filter(_ -> random.nextBoolean()).forEach(world.full::add);
            Plan plan = TopologyPlan.plan(desired, world.observe(), world.now, DELAYS);
            int before = totalBacklog();
            int stop = random.nextInt(plan.actions().size() + 1);
            world.carryOut(plan.actions().subList(0, stop), desired, action -> {});
            assertThat(totalBacklog()).as("kanban after %s", plan.actions()).isEqualTo(before);
            advanceSeconds(random.nextInt(4));
        }
        // Finally, all consumers stop and one last file is applied, at first with all its queues full.
        world.consumers.replaceAll((name, count) -> 0);
        int before = totalBacklog();
        Topology last = TopologyCompiler.compile(RENAMED_WITH_NEIGHBOURS, Files.LIMITS);
        world.full.addAll(last.queues().keySet());
        for (int i = 0; i < 4; i++) {
            reconcileOnce(last);
            advanceSeconds(2);
        }
        assertThat(reconcileOnce(last).unroutedSenders())
                .as("senders get their routes although the queues are full")
                .doesNotContain("a", "scanner");
        world.full.clear();
        converge(last);
        assertThat(totalBacklog()).isEqualTo(before);
        assertThat(world.messages.keySet().stream().filter(Ownership::isInputQueue))
                .containsExactlyInAnyOrder(
                        "before.a.001", "before.a.002", "before.new.001", "before.scanner.001", "before.history.001");
        assertThat(world.bindings).isEqualTo(last.bindings());
    }

    private int totalBacklog() {
        return world.messages.entrySet().stream()
                .filter(queue -> Ownership.isInputQueue(queue.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    private Plan reconcileOnce(Topology desired) {
        Plan plan = TopologyPlan.plan(desired, world.observe(), world.now, DELAYS);
        world.carryOut(plan.actions(), desired, action -> {});
        return plan;
    }

    private static ServicesFile withOnly(String microservice) {
        return ServicesParser.parse(("microservices:\n  " + microservice).getBytes(StandardCharsets.UTF_8), "")
                .file()
                .orElseThrow();
    }

    private void advanceSeconds(int seconds) {
        world.now = world.now.plusSeconds(seconds);
    }

    private void converge(Topology desired) {
        for (int i = 0; i < 100; i++) {
            Plan plan = reconcileOnce(desired);
            if (plan.actions().isEmpty()
                    && !plan.isUnfinished()
                    && plan.drainingQueues().isEmpty()) {
                return;
            }
            advanceSeconds(2);
        }
        throw new AssertionError("no end: " + reconcileOnce(desired));
    }
}
