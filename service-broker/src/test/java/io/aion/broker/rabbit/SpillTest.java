package io.aion.broker.rabbit;

import static io.aion.broker.rabbit.SpillScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.dead.Drain;
import io.aion.broker.rabbit.SpillReport.FullQueue;
import io.aion.broker.topology.Files;
import io.aion.services.Microservice;
import io.aion.spring.SpillFile.DroppedKanban;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.topology.StuckQueue;
import java.io.File;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests spills on a real RabbitMQ: disk buffers that take new kanban (messages) while their receiver is stalled and its
 * queue of 250 fills up. The scene's "sensor" sends numbered kanban: {@code sendAll(n)} waits until n in total are
 * confirmed, and {@code sendUntil(n)} sends in the background. Each test waits several times for RabbitMQ's counts,
 * which are updated every 5 s.
 */
@OnRabbitMq
@Execution(ExecutionMode.CONCURRENT)
class SpillTest {
    private static final String STORE_QUEUE = "before.store.001";
    private static final long AMPLE_SPILL_BYTES = 1 << 30;

    @TempDir
    private Path home;

    private static String services(String target, String receiverDefinitions) {
        return """
                devices: {hall: {addr: 192.0.2.1}}
                microservices:
                  sensor: {always: yes, nextService: {default: [%1$s], odd: [%1$s]}}
                  %2$s
                """.formatted(target, receiverDefinitions);
    }

    private static SpillScene scene(Path home, long spillBytes, String target, String receiverDefinitions) {
        return new SpillScene(
                TestBroker.get().newVirtualHost(), home, spillBytes, services(target, receiverDefinitions));
    }

    /** Sends fewer kanban than the queue holds, and waits until new ones are diverted to the spill. */
    private static void beginSpill(SpillScene scene) throws Exception {
        scene.sendAll(150);
        soon("a spill exists", scene::hasSpill);
        soon("it takes new kanban", scene::isDiverted);
    }

    @Test
    @Tag("more")
    void absentReceiverBlocksNoSenderAndLaterGetsAllKanbanInOrder() throws Exception {
        try (SpillScene scene = scene(
                home,
                AMPLE_SPILL_BYTES,
                "{name: store}, {name: alarm}",
                "store: {always: yes}\n  alarm: {always: yes}")) {
            SpillScene.Reader alarm = scene.read("before.alarm.001");
            beginSpill(scene);
            scene.sendAll(1_000);
            alarm.getsInOrder(1_000);
            soon("all count as waiting", () -> scene.waiting(STORE_QUEUE) == 1_000);

            // The spill survives AION's restart, and ends although the sensor keeps sending while the store catches up.
            scene.restartServiceBroker();
            SpillScene.Reader store = scene.read(STORE_QUEUE);
            scene.sendAheadOf(store);
            soon("senders reach the queue again", () -> !scene.isDiverted());
            int all = scene.sent() + 200;
            scene.sendAll(all);

            store.getsInOrder(all);
            alarm.getsInOrder(all);
            soon("nothing is left of the spill", () -> !scene.hasSpill());
        }
    }

    @Test
    @Tag("more")
    void receiverThatHoldsAKanbanGetsASpillOnlyIfReportedAsStuck() throws Exception {
        try (SpillScene scene = scene(home, AMPLE_SPILL_BYTES, "{name: store}", "store: {always: yes}")) {
            scene.hold(STORE_QUEUE); // takes one kanban and never acknowledges it
            scene.sendUntil(600);
            soon(
                    "its queue is full",
                    () -> !scene.owner().spills().report().fullQueues().isEmpty());
            soon("it has stood still long enough", () -> scene.noted().sendersWait());
            assertThat(scene.hasSpill()).isFalse();
            assertThat(scene.sent()).isLessThan(600);

            // Once "store" is reported as stuck, a spill takes the remaining kanban.
            scene.owner()
                    .spills()
                    .setStuckQueues(List.of(new StuckQueue("store", 1, 0, 0, 0, 0, "", "", "no database")));
            scene.sendAll(600);
        }
    }

    @Test
    @Tag("more")
    void kanbanForAnotherDeviceSurviveAKillOfRabbitMq() throws Exception {
        try (TestBroker broker = TestBroker.own();
                SpillScene scene = new SpillScene(
                        broker.newVirtualHost(),
                        home,
                        AMPLE_SPILL_BYTES,
                        services("{name: store, device: hall}", ""))) {
            beginSpill(scene);
            scene.sendUntil(1_500);
            // A spill stores kanban in packs, many to one message.
            soon("packs are being written", () -> scene.sent() > 700);
            broker.kill();
            broker.restart();
            scene.sendAll(1_500);

            scene.read("device.hall.store.001").getsInOrder(1_500);
            soon("nothing is left of the spill", () -> !scene.hasSpill());
        }
    }

    @Test
    @Tag("more")
    void renamedReceiverGetsSpilledKanbanInOrder() throws Exception {
        try (SpillScene scene = scene(home, AMPLE_SPILL_BYTES, "{name: store}", "store: {always: yes}")) {
            beginSpill(scene);
            scene.sendAll(600);
            scene.sendUntil(1_000);
            scene.apply(services("{name: history}", "history: {always: yes, renamedFrom: store}"));
            scene.sendAll(1_000);

            scene.read("before.history.001").getsInOrder(1_000);
            soon("nothing is left of the spill", () -> !scene.hasSpill());
        }
    }

    @Test
    @Tag("more")
    void drainIncludesTheSpillOfARemovedReceiver() throws Exception {
        try (SpillScene scene =
                scene(home, AMPLE_SPILL_BYTES, "{name: store}", "store: {always: yes}\n  other: {always: yes}")) {
            beginSpill(scene);
            scene.sendAll(800);
            scene.apply(services("{name: other}", "other: {always: yes}"));
            SpillScene.Reader other = scene.read("before.other.001");
            Drain drain = new Drain(scene.owner(), scene.owner().mover(), Clock.systemUTC());
            soon("it can be drained", () -> drain.hasLeftovers("store"));

            Microservice to = Files.always("other", 1, Map.of());
            soon(
                    "drain has no more to do",
                    () -> drain.drainToService("store", to).stream()
                            .allMatch(one -> one.trouble().isEmpty()));

            other.getsInOrder(800);
            soon("nothing is left", () -> !scene.hasSpill() && !drain.hasLeftovers("store"));
        }
    }

    @Test
    @Tag("more")
    void sendersWaitWhenTheSpillIsFull() throws Exception {
        // The spill's budget is one byte, so it is full at once.
        try (SpillScene scene = scene(home, 1, "{name: store}", "store: {always: yes}")) {
            beginSpill(scene);
            scene.sendAll(200);
            soon("the disk buffer is full", () -> scene.hoursLeft().equals(List.of(0.0)));
            scene.sendUntil(1_500);

            // The flag means that the queue will stay full.
            soon(
                    "AION knows it",
                    () -> scene.owner().spills().report().fullQueues().contains(new FullQueue(STORE_QUEUE, true)));
            assertThat(scene.sent()).isLessThan(1_500);
            SpillScene.Reader store = scene.read(STORE_QUEUE);
            soon("all have arrived", () -> store.count() == 1_500);
        }
    }

    @Test
    @Tag("more")
    void dropOldestDiscardsAndCountsSpilledKanbanWhenTheSpillIsFull() throws Exception {
        try (SpillScene scene = scene(home, 1, "{name: store}", "store: {always: yes, whenFull: dropOldest}")) {
            beginSpill(scene);
            scene.sendAll(200);
            soon("the disk buffer is full", () -> scene.hoursLeft().equals(List.of(0.0)));
            scene.sendAll(1_500);

            SpillScene.Reader store = scene.read(STORE_QUEUE);
            soon("the spill has ended", () -> scene.noted().spills().stream().anyMatch(one -> one.ended() != null));
            DroppedKanban dropped =
                    Objects.requireNonNull(scene.noted().spills().getFirst().dropped());
            // The exact count depends on timing. The newest kanban arrives, and every missing one is counted.
            assertThat(dropped.kanban()).isGreaterThan(300);
            assertThat(store.numbers()).isSorted().endsWith(1_499).hasSize(1_500 - (int) dropped.kanban());
        }
    }

    @Test
    @Tag("more")
    void payloadFilesThatUseUpTheBudgetBlockTheSenderUntilTheReceiverReturns() throws Exception {
        for (String receiver : List.of("store: {always: yes}", "store: {always: yes, fast: yes}")) {
            Path ownHome = home.resolve(Integer.toString(receiver.length()));
            try (SpillScene scene = scene(ownHome, 100 * SpillScene.PAYLOAD_BYTES, "{name: store}", receiver)) {
                scene.attachPayloads();
                scene.sendAll(150);
                soon(
                        "the queue is full",
                        () -> scene.owner()
                                .spills()
                                .report()
                                .fullQueues()
                                .equals(List.of(new FullQueue(STORE_QUEUE, true))));
                soon("the limit is in place", () -> scene.hasPolicy("aion.before-short"));
                soon("the queue refuses kanban", () -> scene.refuses(STORE_QUEUE));

                scene.read(STORE_QUEUE);
                soon("the limit is lifted", () -> !scene.hasPolicy("aion.before-short"));
                scene.sendAll(300);
            }
        }
    }

    @Test
    @Tag("more")
    void dropOldestDeletesThePayloadFilesOfDroppedKanban() throws Exception {
        try (SpillScene scene = scene(
                home, 100 * SpillScene.PAYLOAD_BYTES, "{name: store}", "store: {always: yes, whenFull: dropOldest}")) {
            scene.attachPayloads();
            // These kanban fill only a twentieth of the queue.
            beginSpill(scene);
            scene.sendAll(1_000);

            // The 850 newest kanban fill three packs, which are dropped at once.
            File files = home.resolve("Data/sensor_1/payload").toFile();
            soon(
                    "only the waiting kanban have files",
                    () -> Objects.requireNonNull(files.list()).length == 1_000 - 3 * 256);
            soon(
                    "the loss is reported",
                    () -> scene.noted().spills().stream()
                            .anyMatch(one ->
                                    one.dropped() != null && one.dropped().kanban() == 3 * 256));
        }
    }
}
