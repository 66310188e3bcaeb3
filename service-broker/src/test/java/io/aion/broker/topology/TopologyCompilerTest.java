package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Pattern;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code TopologyCompiler} turns services.yml into RabbitMQ exchanges, queues, bindings and policies for
 * kanban (messages). The names are:
 *
 * <ul>
 *   <li>{@code after.NAME}: the exchange to which a service publishes, with the routing key {@code key.instanceNumber}.
 *       It feeds {@code kanban.log} and {@code route.NAME}, which leads to the receivers.
 *   <li>{@code before.NAME.00N}: the input queue of instance N.
 *   <li>{@code to.NAME.00N}: a queue that forwards a plain AMQP client's output to {@code after.NAME}.
 *   <li>{@code activate.NAME}: the queue for hints, which are copies of kanban that make AION start the service.
 *   <li>{@code device.*}: the queues for other devices. A dot within a name is written {@code %2E}.
 * </ul>
 */
class TopologyCompilerTest {

    /** The time limit for planning a thousand services. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Each service has a name, a number of instances, and its receivers by key. */
    private static final ServicesFile WATCH = Files.file(
            Files.startup("sensor", 1, Map.of("default", List.of(Files.to("watch")))),
            Files.always(
                    "watch",
                    2,
                    Map.of(
                            "default",
                            List.of(Files.to("recorder")),
                            "alert",
                            List.of(Files.to("report"), new Next("report", Pattern.FIRST, "ot.her")))),
            Files.startup("recorder", 1, Map.of()),
            Files.onDemand("report", 1, Map.of()),
            // The flags: startup, always, multiple, withoutKanban.
            Files.service("run-only", 1, true, true, false, true, Map.of()));

    private final Topology topology = TopologyCompiler.compile(WATCH, Files.LIMITS);

    @Test
    void aClusterGetsOnlyReplicatedQueuesAndAWarningForFast() {
        ServicesFile file = Files.file(
                Files.startup("sensor", 1, Map.of("default", List.of(Files.to("history"), Files.to("report")))),
                Files.fast(Files.startup("history", 1, Map.of())),
                Files.onDemand("report", 1, Map.of()));

        Topology cluster = TopologyCompiler.compile(file, Files.LIMITS, Set.of(), true); // true: on a cluster

        // LOG is a stream, and SHARED and ORDERED are quorum queues. "fast" normally selects a classic queue.
        assertThat(cluster.queues().values())
                .extracting(Queue::kind)
                .containsOnly(QueueKind.LOG, QueueKind.SHARED, QueueKind.ORDERED);
        assertThat(cluster.queues().keySet()).containsAll(Topology.boundQueues(cluster.bindings()));
        assertThat(cluster.policies()).doesNotContainKey(Policy.FAST);
        assertThat(TopologyCompiler.clusterWarnings(file))
                .singleElement()
                .asString()
                .contains("history gets a quorum queue despite 'fast'");
    }

    @Test
    void everyServiceGetsItsQueuesAndThoseStartedByKanbanAHintQueue() {
        // Kanban start "watch" and "report", which lack "startup". "run-only" uses no kanban, so it gets no queue.
        assertThat(topology.queues().values().stream()
                        .map(queue -> queue.name() + " " + queue.kind())
                        .toList())
                .containsExactlyInAnyOrder(
                        "kanban.log LOG",
                        "dead SHARED",
                        "unrouted SHARED",
                        "before.sensor.001 ORDERED",
                        "before.watch.001 ORDERED",
                        "before.watch.002 ORDERED",
                        "before.recorder.001 ORDERED",
                        "before.report.001 ORDERED",
                        "activate.watch HINT",
                        "activate.report HINT",
                        "to.sensor.001 SHARED",
                        "to.watch.001 SHARED",
                        "to.watch.002 SHARED",
                        "to.recorder.001 SHARED",
                        "to.report.001 SHARED",
                        "device.ot%2Eher.report.001 SHARED");
    }

    @Test
    void outputIsRoutedByKeyThenByDefaultThenToUnrouted() {
        // "report" has no receivers, so it needs no route exchange.
        assertThat(topology.exchanges().values())
                .contains(
                        // Name, type, alternate exchange.
                        new Exchange("after.watch", "topic", ""),
                        new Exchange("route.watch", "topic", "route.watch.default"),
                        new Exchange("route.watch.default", "topic", "unrouted"),
                        new Exchange("before.watch", "direct", "unrouted"),
                        new Exchange("dead", "fanout", ""),
                        new Exchange("unrouted", "fanout", ""),
                        new Exchange("after.report", "topic", ""))
                .noneMatch(exchange -> exchange.name().equals("route.report"))
                .noneMatch(exchange -> exchange.name().contains("run-only"));
    }

    @Test
    void bindsEveryKeyForEveryNumber() {
        assertThat(bindingsOf("after.watch")).containsExactlyInAnyOrder("# kanban.log", "# route.watch");
        assertThat(bindingsOf("after.report")).containsExactly("# kanban.log");
        // "kanban.*.*" matches status reports, such as progress, which go only to the log.
        assertThat(bindingsOf("route.watch"))
                .containsExactlyInAnyOrder(
                        "kanban.*.* kanban.log",
                        "alert.1 before.report.001",
                        "alert.1 activate.report",
                        "alert.1 device.ot%2Eher.report.001",
                        "alert.2 before.report.001",
                        "alert.2 activate.report",
                        "alert.2 device.ot%2Eher.report.001");
        assertThat(bindingsOf("route.watch.default"))
                .containsExactlyInAnyOrder("*.1 before.recorder.001", "*.2 before.recorder.001");
        assertThat(bindingsOf("before.watch"))
                .containsExactlyInAnyOrder(
                        "1 before.watch.001", "1 activate.watch", "2 before.watch.002", "2 activate.watch");
    }

    @Test
    void runningInstanceHasNoHintBindings() {
        ServicesFile file = Files.file(
                Files.startup("sensor", 2, Map.of("alert", List.of(Files.to("report")))),
                Files.onDemand("report", 2, Map.of()));
        Topology noneRunning = TopologyCompiler.compile(file, Files.LIMITS);
        Topology secondRunning = TopologyCompiler.compile(file, Files.LIMITS, Set.of(new Instance("report", 2)), false);
        Set<Binding> gone = new HashSet<>(noneRunning.bindings());
        gone.removeAll(secondRunning.bindings());
        assertThat(gone)
                .containsExactlyInAnyOrder(
                        Binding.queue("route.sensor", "alert.2", "activate.report"),
                        Binding.queue("before.report", "2", "activate.report"));
        assertThat(noneRunning.bindings()).containsAll(secondRunning.bindings());
        assertThat(secondRunning.queues()).isEqualTo(noneRunning.queues());
        // Running instances that the file does not list change nothing.
        assertThat(TopologyCompiler.compile(
                        file, Files.LIMITS, Set.of(new Instance("report", 3), new Instance("x", 1)), false))
                .isEqualTo(noneRunning);
    }

    /** With {@code multiple}, a further kanban may start another copy of a running instance. */
    @Test
    void serviceWithMultipleKeepsItsHintBindingsWhileRunning() {
        ServicesFile file = Files.file(
                Files.startup("sensor", 1, Map.of("alert", List.of(Files.to("report")))),
                Files.service("report", 1, false, false, true, false, Map.of()));
        assertThat(TopologyCompiler.compile(file, Files.LIMITS, Set.of(new Instance("report", 1)), false))
                .isEqualTo(TopologyCompiler.compile(file, Files.LIMITS));
        assertThat(TopologyCompiler.compile(file, Files.LIMITS).bindings())
                .contains(Binding.queue("route.sensor", "alert.1", "activate.report"));
    }

    @Test
    void withoutADefaultEntryTheKeyDefaultGoesOnlyToTheLog() {
        Topology keyed = TopologyCompiler.compile(
                Files.file(
                        Files.always("a", 1, Map.of("alert", List.of(Files.to("b")))), Files.startup("b", 1, Map.of())),
                Files.LIMITS);
        assertThat(keyed.bindings()).contains(Binding.queue("route.a", "default.1", "kanban.log"));
        assertThat(keyed.bindings()).noneMatch(binding -> binding.source().equals("route.a.default"));
    }

    @Test
    void keyWithAnEmptyReceiverListIsBoundToTheLog() {
        Topology loop = TopologyCompiler.compile(
                Files.file(Files.always("a", 2, Map.of("default", List.of(Files.to("a")), "done", List.of()))),
                Files.LIMITS);
        assertThat(loop.bindings())
                .contains(
                        Binding.queue("route.a", "done.1", "kanban.log"),
                        Binding.queue("route.a", "done.2", "kanban.log"));
        Topology last =
                TopologyCompiler.compile(Files.file(Files.always("a", 1, Map.of("default", List.of()))), Files.LIMITS);
        assertThat(last.bindings()).contains(Binding.queue("route.a.default", "*.1", "kanban.log"));
    }

    @Test
    void highPriorityRouteToADeviceGetsItsOwnQueueAndTheNormalQueueRemains() {
        // The receiver is "report" on the device "far", and true means high priority.
        Topology topology = TopologyCompiler.compile(
                Files.file(Files.always(
                        "a", 1, Map.of("alert", List.of(new Next("report", Pattern.SAME, "far", true))))),
                Files.LIMITS);
        assertThat(topology.bindings())
                .contains(Binding.queue("route.a", "alert.1", "device.far.report.001.high"))
                .doesNotContain(Binding.queue("route.a", "alert.1", "device.far.report.001"));
        assertThat(topology.queues()).containsKey("device.far.report.001");
        // AION recognizes the new queue as its own.
        assertThat(topology.queues().get("device.far.report.001.high")).matches(Ownership::owns);
        assertThat(Ownership.serviceOf("device.far.report.001.high")).contains("report");
    }

    @Test
    void kanbanThatNamesAnotherDeviceGoesToItsQueueWhateverTheKey() {
        ServicesFile file = Files.withDevices(
                Files.file(
                        Files.always("a", 2, Map.of("alert", List.of(Files.to("b")))), Files.startup("b", 1, Map.of())),
                "me",
                "ot.her",
                "7");
        Topology named = TopologyCompiler.compile(file, Files.LIMITS);
        Topology without = TopologyCompiler.compile(Files.withDevices(file), Files.LIMITS);
        Set<Binding> more = new HashSet<>(named.bindings());
        more.removeAll(without.bindings());
        // This device ("me") gets no binding, and neither does "b", which has no receivers.
        assertThat(more)
                .containsExactlyInAnyOrder(
                        Binding.queue("route.a", "*.*.device.ot%2Eher", "device.ot%2Eher"),
                        Binding.queue("route.a", "*.*.device.7", "device.7"));
        Set<String> queues = new HashSet<>(named.queues().keySet());
        queues.removeAll(without.queues().keySet());
        assertThat(queues).containsExactlyInAnyOrder("device.ot%2Eher", "device.7");
        // A device's queue belongs to AION, is replicated, and is covered by a policy.
        assertThat(named.queues().get("device.7"))
                .matches(Ownership::owns)
                .matches(queue -> queue.kind().isQuorum());
        assertThat(Ownership.isReserved("device.7")).isTrue();
        assertThat("device.7")
                .containsPattern(Objects.requireNonNull(named.policies().get("aion.device"))
                        .pattern());
        // The device name "7" must not be mistaken for an instance number, which is the second word of a key.
        assertThat(Ownership.instanceNumberInKey("*.*.device.7"))
                .as("0 means that the key matches all instances")
                .isZero();
        assertThat(Ownership.instanceNumberInKey("device.7")).isEqualTo(7);
    }

    @Test
    void allLimitsAreSetThroughPolicies() {
        // The test limits are 1 MB for a queue, and 10 MB and 7 days for the log. A "to" queue forwards by expiring
        // each message at once, and dead-lettering it to the service's exchange.
        assertThat(topology.policies().get("aion.to.watch.002"))
                .isEqualTo(new Policy(
                        "aion.to.watch.002",
                        "^to\\.watch\\.002$",
                        Map.of(
                                "message-ttl", 0L,
                                "max-length-bytes", 1_000_000L,
                                "overflow", "reject-publish",
                                "delivery-limit", 1_000_000L,
                                "dead-letter-exchange", "after.watch",
                                "dead-letter-routing-key", "default.2",
                                "dead-letter-strategy", "at-least-once")));
        assertThat(topology.policies().get("aion.log"))
                .isEqualTo(new Policy(
                        "aion.log",
                        "^kanban\\.log$",
                        Map.of(
                                "max-length-bytes", 10_000_000L,
                                "max-age", "604800s",
                                "stream-max-segment-size-bytes", 1_000_000L)));
        // "aion.parked" covers the queues "dead" and "unrouted".
        assertThat(topology.policies().keySet()).contains("aion.before", "aion.device", "aion.activate", "aion.parked");
    }

    /** After a kill, RabbitMQ scans the last segment, and no sender can publish until it has finished. */
    @Test
    void aLargeLogHasNoLargeSegments() {
        // The log holds 1 GB. A segment is normally a tenth of the log, but at most 10 MB.
        assertThat(new TopologyLimits(1, 1, 1_000_000_000, Duration.ofDays(7)).logSegmentBytes())
                .isEqualTo(10_000_000);
    }

    /** The limit allows for a busy machine, so this test detects only a far too slow algorithm. */
    @Test
    void plansAThousandServicesInSeconds() {
        ServicesFile thousand = Files.file(IntStream.range(0, 1000)
                .mapToObj(i -> Files.always(
                        "service-" + i,
                        1 + i % 2,
                        Map.of(
                                "default", List.of(Files.to("service-" + (i + 1) % 1000)),
                                "alert",
                                        List.of(
                                                Files.to("service-" + (i + 7) % 1000),
                                                Files.to("service-" + (i + 11) % 1000)))))
                .toArray(io.aion.services.Microservice[]::new));
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        PlanDelays pauses = new PlanDelays(Duration.ofSeconds(10), Duration.ZERO);
        Topology desired = TopologyCompiler.compile(thousand, Files.LIMITS);
        List<TopologyAction> fresh = TopologyPlan.plan(
                        desired, new ObservedTopology(Map.of(), Map.of(), Set.of(), Map.of()), now, pauses)
                .actions();
        Duration fromNothing = fastest(() -> TopologyPlan.plan(
                TopologyCompiler.compile(thousand, Files.LIMITS),
                new ObservedTopology(Map.of(), Map.of(), Set.of(), Map.of()),
                now,
                pauses));
        // The second plan starts with the thousand services in place, and must remove those of WATCH.
        World world = World.of(TopologyCompiler.compile(WATCH, Files.LIMITS));
        World.of(desired).queues.values().forEach(queue -> {
            if (!world.queues.containsKey(queue.name())) {
                world.add(queue);
            }
        });
        world.bindings.addAll(desired.bindings());
        world.exchanges.putAll(desired.exchanges());
        world.policies.putAll(desired.policies());
        ObservedTopology observed = world.observe();
        List<TopologyAction> change = TopologyPlan.plan(desired, observed, now.plusSeconds(60), pauses)
                .actions();
        Duration ofChange = fastest(() -> TopologyPlan.plan(desired, observed, now.plusSeconds(60), pauses));
        System.out.printf(
                "plan for 1,000 services: %d objects compiled and planned from nothing in %d ms, a change of %d in %d"
                        + " ms%n",
                fresh.size(), fromNothing.toMillis(), change.size(), ofChange.toMillis());
        assertThat(fresh).hasSizeGreaterThan(10_000);
        assertThat(fromNothing).isLessThan(LIMIT);
        assertThat(ofChange).isLessThan(LIMIT);
    }

    /** Retries a slow attempt, so that other load on the machine does not count. */
    private static Duration fastest(Runnable work) {
        Duration fastest = Duration.ofDays(1);
        for (int i = 0; i < 5 && fastest.compareTo(LIMIT) >= 0; i++) {
            long start = System.nanoTime();
            work.run();
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            fastest = took.compareTo(fastest) < 0 ? took : fastest;
        }
        return fastest;
    }

    /** Returns each binding as its routing key and its destination. */
    private Set<String> bindingsOf(String exchange) {
        return topology.bindings().stream()
                .filter(binding -> binding.source().equals(exchange))
                .map(binding -> binding.key() + " " + binding.destination())
                .collect(Collectors.toSet());
    }
}
