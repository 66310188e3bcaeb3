package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.Files;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.PlanDelays;
import io.aion.broker.topology.TopologyCompiler;
import io.aion.broker.topology.TopologyPlan;
import io.aion.services.ServicesFile;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * Tests how the reconciler ({@code owner}) brings a real RabbitMQ in line with services.yml. In the inherited file
 * {@code WATCH}, "sensor" sends kanban (messages) to "watch", which has two instances and sends to "recorder" and
 * "report". A microservice publishes to the exchange {@code after.NAME} with the routing key
 * {@code key.instanceNumber}, and its instance N reads the queue {@code before.NAME.00N}.
 */
class TopologyReconcilerTest extends OwnedTopology {

    @Test
    void removedServiceIsDeletedAfterItsBacklogIsProcessed() throws Exception {
        apply(WATCH);
        // "orders" and "to.print" are a user's own objects, which must survive.
        channel.exchangeDeclare("orders", "topic", true);
        channel.queueDeclare("to.print", true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind("to.print", "after.sensor", "#");
        publish("after.sensor", "default.1", "waiting");

        apply(Files.file(Files.startup("recorder", 1, Map.of())));
        await().until(() -> owner.queue("before.watch.001")
                .filter(queue -> queue.draining() && queue.messages() == 1)
                .isPresent());
        assertThat(names("queues")).contains("before.watch.001", "to.print");
        // The remaining instance handles the kanban and forwards it along the old routes.
        publish("after.watch", "default.1", "worked off");
        assertThat(take("before.recorder.001")).isEqualTo("worked off");
        assertThat(take("before.watch.001")).isEqualTo("waiting");

        await().until(() -> names("queues").stream().noneMatch(name -> name.contains("watch")));
        await().until(() -> names("exchanges").stream().noneMatch(name -> name.contains("watch")));
        assertThat(names("queues")).contains("to.print", "before.recorder.001", "kanban.log", "dead", "unrouted");
        assertThat(names("exchanges")).contains("orders", "after.sensor"); // A foreign queue is still bound to it.
        await().until(() -> host.api().get("/policies/" + host.name()).findValuesAsString("name").stream()
                .noneMatch(name -> name.contains("watch")));
    }

    @Test
    void deletedObjectsAreRestoredAndConflictsAreReported() throws Exception {
        // The conflict: AION needs a quorum queue with this name.
        channel.queueDeclare("before.sensor.001", true, false, false, Map.of("x-queue-type", "classic"));
        owner.setDesired(WATCH);
        await().until(() -> owner.status().inPlace());
        assertThat(owner.status().refused()).hasSize(1).first().asString().contains("before.sensor.001");
        owner.close(); // Otherwise, it might restore the objects before the test sees them missing.
        channel.queueUnbind("before.watch.001", "route.sensor.default", "*.1");
        channel.exchangeDelete("before.report");
        publish("after.sensor", "default.1", "parked");
        assertThat(take("unrouted")).isEqualTo("parked");
        owner = Owners.open(host, home);
        owner.setDesired(WATCH);
        await().until(() -> owner.status().inPlace());
        assertThat(names("exchanges")).contains("before.report");
        publish("after.sensor", "default.1", "x");
        assertThat(take("before.watch.001")).isEqualTo("x");
    }

    @Test
    void idleReconcilerStillCountsKanbanAndRestoresRoutesAndQueues() throws Exception {
        apply(WATCH);
        var bindings = observe().bindings();
        awaitIdle();
        publish("after.sensor", "default.1", "counted");
        await().until(() -> owner.queue("before.watch.001").orElseThrow().messages() == 1);
        channel.queueUnbind("before.watch.001", "route.sensor.default", "*.1");
        await().until(() -> observe().bindings().equals(bindings));

        awaitIdle();
        channel.queueDelete("before.recorder.001");
        await().until(() -> observe().bindings().equals(bindings));
    }

    /** Triggers 18 passes. After 15 without work, the reconciler polls less often and less thoroughly. */
    private void awaitIdle() throws InterruptedException {
        CountDownLatch passes = new CountDownLatch(18);
        owner.setPassListener(_ -> {
            passes.countDown();
            if (passes.getCount() > 0) {
                owner.wake();
            }
        });
        passes.await();
    }

    @Test
    void nothingIsDeletedWithoutAFile() throws Exception {
        // The baseline applies while there is no valid services.yml. It has only the queues that always exist.
        owner.setBaselineDesired();
        await().until(() -> owner.status().inPlace());
        assertThat(names("queues")).containsExactlyInAnyOrder("kanban.log", "dead", "unrouted");
        apply(WATCH);
        ObservedTopology before = observe();
        owner.close();
        owner = Owners.open(host, home);
        owner.setBaselineDesired();
        await().until(() -> owner.status().inPlace());
        assertThat(observe().bindings()).isEqualTo(before.bindings());
        assertThat(owner.status().draining()).isEmpty();
        apply(ServicesFile.empty());
        await().until(() -> observe().bindings().size() == 2); // those of "dead" and "unrouted"
    }

    @Test
    void missingVirtualHostIsCreated() {
        host.broker().api().delete("/vhosts/" + host.name());
        apply(WATCH);
        assertThat(names("queues")).contains("before.watch.002");
    }

    @Test
    void queueThatExistsOnlyInTheFileIsReportedAsUndeclared() throws Exception {
        apply(WATCH);
        assertThat(owner.isUndeclared("before.watch.001")).isFalse();
        // A closed reconciler declares nothing.
        owner.close();
        owner.setDesired(Files.file(Files.startup("watch", 3, Map.of())));
        assertThat(owner.isUndeclared("before.watch.002")).isFalse();
        assertThat(owner.isUndeclared("before.watch.003")).isTrue();
    }

    @Test
    void restartedReconcilerFindsNothingToDo() throws Exception {
        apply(WATCH);
        owner.close();
        ObservedTopology before = observe();
        owner = Owners.open(host, home);
        apply(WATCH);
        assertThat(TopologyPlan.plan(
                                TopologyCompiler.compile(WATCH, Files.LIMITS),
                                before,
                                Clock.systemUTC().instant(),
                                new PlanDelays(Duration.ZERO, Duration.ZERO))
                        .actions())
                .isEmpty();
    }
}
