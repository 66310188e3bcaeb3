package io.aion.sweeper.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the index knows every file that a queued message (kanban) needs, and is empty once all kanban are
 * handled. The location {@code Nowhere} means that no kanban needs the file. "Unseen" kanban are missing from the
 * index, and may need any file. Times are in milliseconds.
 */
class WaitingKanbanIndexTest {

    private static final List<String> FILES =
            IntStream.range(0, 20).mapToObj(i -> "Data/camera_1/" + i).toList();

    @Test
    void knowsEachFileThatAKanbanNeedsAndForgetsItAfterwards() {
        Seeds.forEach(200, random -> {
            // World simulates queues, microservices and restarts, and feeds the index, which is waiting().
            World world = new World(random);
            Map<String, Long> needed = new HashMap<>();
            for (int step = random.nextInt(600); step > 0; step--) {
                world.step(FILES);
                for (String file : world.needed()) {
                    assertThat(world.waiting().hasUnseen()
                                    || !(world.waiting().locate(PathHash.of(file))
                                            instanceof WaitingKanbanIndex.KanbanLocation.Nowhere))
                            .as("%s is known to be needed", file)
                            .isTrue();
                    needed.put(file, world.now());
                }
            }
            // Drains all queues and lets time pass.
            world.calm();
            assertThat(world.needed()).isEmpty();
            assertThat(world.waiting().size()).isZero();
            assertThat(world.waiting().hasUnseen()).isFalse();
            // The index has released no file before the last time that it was needed.
            needed.forEach(
                    (file, last) -> assertThat(world.released(file)).as(file).isGreaterThanOrEqualTo(last));
        });
    }

    /**
     * Each of the two queues is empty at some time, but never both at once. At 500 ms, the microservice "a" is removed,
     * and its kanban moves to the queue of "b".
     */
    @Test
    void fileStaysNeededWhenItsKanbanMovesIntoAQueueThatWasEmpty() {
        TargetQueues targets = new TargetQueues(0);
        targets.update(servicesFile("a", "b"), 0);
        // Statistics may be 10 ms old, and a kanban counts as queued for 10 ms after it has left.
        QueueTracker queues = new QueueTracker(new SafetyMargins(10, 10), targets);
        WaitingKanbanIndex index = new WaitingKanbanIndex(queues, path -> {});
        long path = PathHash.of("Data/camera_1/1");
        // Kanban ID, file, queue, current time, grace period
        index.add("k", path, QueueTracker.ONE_UNKNOWN_QUEUE, 0, 0);
        for (int now = 100; now < 1_000; now += 20) {
            if (now == 500) {
                targets.update(servicesFile("b"), now);
            }
            String full = Names.beforeQueue(now < 500 ? "a" : "b", 1);
            String empty = Names.beforeQueue(now < 500 ? "b" : "a", 1);
            // QueueCount: depth, departed kanban, FIFO. The predicates select the tracked and the really empty queues.
            queues.update(
                    now,
                    Map.of(full, new QueueCount(1, 0, false), empty, QueueCount.EMPTY),
                    _ -> true,
                    name -> !name.equals(full));
            index.prune(now);
            assertThat(index.locate(path))
                    .as("after %d ms", now)
                    .isNotInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
        }
    }

    /** A spill is the disk buffer of a stalled receiver. Here it holds the kanban for the first 500 ms. */
    @Test
    void fileStaysNeededWhileItsKanbanIsInASpill() {
        TargetQueues targets = new TargetQueues(0);
        targets.update(servicesFile("a"), 0);
        QueueTracker queues = new QueueTracker(new SafetyMargins(10, 10), targets);
        WaitingKanbanIndex index = new WaitingKanbanIndex(queues, path -> {});
        String queue = Names.beforeQueue("a", 1);
        long path = PathHash.of("Data/camera_1/1");
        index.add("k", path, queues.numberOf(queue), 0, 0);

        for (int now = 100; now < 1_000; now += 20) {
            Map<String, QueueCount> counts = new HashMap<>(Map.of(queue, QueueCount.EMPTY));
            if (now < 500) {
                counts.put(Names.spillQueue(queue), new QueueCount(1, 0, false));
                assertThat(index.locate(path)).isNotInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
            }
            QueueTracker.adjustForSpills(counts);
            queues.update(now, counts, _ -> true, _ -> true);
            index.prune(now);
        }
        assertThat(index.locate(path)).isInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
    }

    private static ServicesFile servicesFile(String... services) {
        String text = "microservices: {" + String.join(": {}, ", services) + ": {}}";
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    /** The kanban exceed the capacity of the index, so any file may be needed until all of them have left the queue. */
    @Test
    void overflowingIndexTreatsAllFilesAsNeededUntilTheQueueIsEmpty() {
        SafetyMargins delays = new SafetyMargins(10, 10);
        QueueTracker queues = new QueueTracker(delays, new TargetQueues(0));
        WaitingKanbanIndex index = new WaitingKanbanIndex(queues, path -> {});
        int queue = queues.numberOf("before.a.001");
        for (int i = 0; i < 1_000_000; i++) {
            if (!index.add("k" + i, PathHash.of("Data/" + i), queue, 0, 0)) {
                index.markUnseen(0);
            }
        }
        // One extra entry stands for all unseen kanban.
        assertThat(index.size()).isEqualTo(WaitingKanbanIndex.MAX_ENTRIES + 1);
        assertThat(index.hasUnseen()).isTrue();
        // The kanban that fitted are still known. Then the queue is reported empty.
        assertThat(index.locate(PathHash.of("Data/7")))
                .isEqualTo(new WaitingKanbanIndex.KanbanLocation.Queue("before.a.001"));
        for (long now = 100; now < 1_000; now += 20) {
            queues.update(now, Map.of("before.a.001", new QueueCount(0, 0, true)), name -> true, name -> true);
            index.prune(now);
        }
        assertThat(index.size()).isZero();
        assertThat(index.hasUnseen()).isFalse();
    }
}
