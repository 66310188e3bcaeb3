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

/** A file that a waiting kanban needs is known as such, whatever happens; and when all is done, none is. */
class WaitingKanbanIndexTest {

    private static final List<String> FILES =
            IntStream.range(0, 20).mapToObj(i -> "Data/camera_1/" + i).toList();

    @Test
    void knowsEachFileThatAKanbanNeedsAndForgetsItAfterwards() {
        Seeds.forEach(200, random -> {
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
            world.calm();
            assertThat(world.needed()).isEmpty();
            assertThat(world.waiting().size()).isZero();
            assertThat(world.waiting().hasUnseen()).isFalse();
            needed.forEach(
                    (file, last) -> assertThat(world.released(file)).as(file).isGreaterThanOrEqualTo(last));
        });
    }

    /** Each of the two queues is empty once, but not at the same time: the service broker moves the kanban when its service is removed. */
    @Test
    void aKanbanThatMovesIntoAQueueThatWasEmptyStillWaits() {
        TargetQueues ways = new TargetQueues(0);
        ways.update(file("a", "b"), 0);
        QueueTracker queues = new QueueTracker(new SafetyMargins(10, 10), ways);
        WaitingKanbanIndex waiting = new WaitingKanbanIndex(queues, path -> {});
        long path = PathHash.of("Data/camera_1/1");
        waiting.add("k", path, QueueTracker.ONE_UNKNOWN_QUEUE, 0, 0);
        for (int now = 100; now < 1_000; now += 20) {
            if (now == 500) {
                ways.update(file("b"), now);
            }
            String full = Names.beforeQueue(now < 500 ? "a" : "b", 1);
            String empty = Names.beforeQueue(now < 500 ? "b" : "a", 1);
            queues.update(
                    now,
                    Map.of(full, new QueueCount(1, 0, false), empty, QueueCount.EMPTY),
                    _ -> true,
                    name -> !name.equals(full));
            waiting.prune(now);
            assertThat(waiting.locate(path))
                    .as("after %d ms", now)
                    .isNotInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
        }
    }

    @Test
    void aKanbanInASpillWaitsAlthoughItsQueueIsEmpty() {
        TargetQueues ways = new TargetQueues(0);
        ways.update(file("a"), 0);
        QueueTracker queues = new QueueTracker(new SafetyMargins(10, 10), ways);
        WaitingKanbanIndex waiting = new WaitingKanbanIndex(queues, path -> {});
        String queue = Names.beforeQueue("a", 1);
        long path = PathHash.of("Data/camera_1/1");
        waiting.add("k", path, queues.numberOf(queue), 0, 0);

        for (int now = 100; now < 1_000; now += 20) {
            Map<String, QueueCount> counts = new HashMap<>(Map.of(queue, QueueCount.EMPTY));
            if (now < 500) {
                counts.put(Names.spillQueue(queue), new QueueCount(1, 0, false));
                assertThat(waiting.locate(path)).isNotInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
            }
            QueueTracker.adjustForSpills(counts);
            queues.update(now, counts, _ -> true, _ -> true);
            waiting.prune(now);
        }
        assertThat(waiting.locate(path)).isInstanceOf(WaitingKanbanIndex.KanbanLocation.Nowhere.class);
    }

    private static ServicesFile file(String... services) {
        String text = "microservices: {" + String.join(": {}, ", services) + ": {}}";
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    /** More than there is room for: then any file may be needed, until all have gone. */
    @Test
    void aMillionKanban() {
        SafetyMargins delays = new SafetyMargins(10, 10);
        QueueTracker queues = new QueueTracker(delays, new TargetQueues(0));
        WaitingKanbanIndex waiting = new WaitingKanbanIndex(queues, path -> {});
        int queue = queues.numberOf("before.a.001");
        for (int i = 0; i < 1_000_000; i++) {
            if (!waiting.add("k" + i, PathHash.of("Data/" + i), queue, 0, 0)) {
                waiting.markUnseen(0);
            }
        }
        assertThat(waiting.size()).isEqualTo(WaitingKanbanIndex.MAX_ENTRIES + 1);
        assertThat(waiting.hasUnseen()).isTrue();
        assertThat(waiting.locate(PathHash.of("Data/7")))
                .isEqualTo(new WaitingKanbanIndex.KanbanLocation.Queue("before.a.001"));
        for (long now = 100; now < 1_000; now += 20) {
            queues.update(now, Map.of("before.a.001", new QueueCount(0, 0, true)), name -> true, name -> true);
            waiting.prune(now);
        }
        assertThat(waiting.size()).isZero();
        assertThat(waiting.hasUnseen()).isFalse();
    }
}
