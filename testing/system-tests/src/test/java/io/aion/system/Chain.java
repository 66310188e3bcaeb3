package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Controls the test pipeline from source through middle to sink on a device. The source records each confirmed kanban,
 * and the sink records each received one. The pipeline uses strict order, because otherwise a refused kanban could be
 * overtaken, which the checks would count.
 */
final class Chain {

    /** A sender counts as blocked after this time without progress. It exceeds the longest retry delay (5 s). */
    private static final Duration BLOCKED_AFTER = Duration.ofSeconds(6);

    private final Device device;
    private final Progress confirmed;
    private final Progress sink;

    Chain(Device device) {
        this.device = device;
        confirmed = new Progress(device.data().resolve("source_1/confirmed"));
        sink = new Progress(device.data().resolve("sink_1/handled"));
    }

    /**
     * Returns the pipeline's services.yml.
     *
     * @param filling the number of padding characters in each kanban
     * @param extraReceivers microservices that receive the source's kanban in addition to middle
     */
    static String services(int perSecond, int filling, String... extraReceivers) {
        String targets = Stream.concat(Stream.of("middle"), Stream.of(extraReceivers))
                .map("{name: %s}"::formatted)
                .collect(Collectors.joining(", "));
        return """
                microservices:
                  source:
                    order: strict
                    startup: yes
                    always: yes
                    env: {PER_SECOND: %d, FILLING: %d}
                    command: %s
                    nextService:
                      default: [%s]
                  middle:
                    order: strict
                    always: yes
                    command: %s
                    nextService:
                      default: [{name: sink}]
                """.formatted(perSecond, filling, Programs.part("Source"), targets, Programs.part("Middle"))
                + Stream.concat(Stream.of("sink"), Stream.of(extraReceivers))
                        .map(Chain::receiver)
                        .collect(Collectors.joining());
    }

    private static String receiver(String name) {
        return """
                  %s:
                    order: strict
                    always: yes
                    command: %s
                """.formatted(name, Programs.part("Sink"));
    }

    /** Returns the number of kanban that the sink has received. */
    int handled() {
        return sink.lines();
    }

    /** Waits until the sink has received this many more kanban. */
    void awaitMore(int kanban) {
        awaitHandled(handled() + kanban);
    }

    /** Like {@link #awaitMore}, but for large numbers: the timeout applies to each hundred kanban. */
    void awaitPassed(int kanban) {
        for (int left = kanban; left > 0; left -= 100) {
            awaitMore(Math.min(left, 100));
        }
    }

    /** Waits until the sink has received this many kanban in total. */
    void awaitHandled(int kanban) {
        sink.await(kanban, device.allInOne());
    }

    /** Blocks middle inside its handler at the next kanban, until {@link #release}. */
    void hold() throws IOException {
        Files.deleteIfExists(middle("held"));
        Files.createFile(middle("hold"));
        await("middle is in its handler").atMost(Progress.LIMIT).until(() -> Files.exists(middle("held")));
    }

    void release() throws IOException {
        Files.delete(middle("hold"));
    }

    /** Waits until the source gets no more confirms, and returns the number of confirmed kanban. */
    int standsStill() {
        int[] last = {confirmed.lines()};
        long[] since = {System.nanoTime()};
        await("the sender stands still").atMost(Progress.LIMIT).until(() -> {
            int now = confirmed.lines();
            if (now != last[0]) {
                last[0] = now;
                since[0] = System.nanoTime();
            }
            return System.nanoTime() - since[0] > BLOCKED_AFTER.toNanos();
        });
        return last[0];
    }

    /** Stops the source, and waits until this receiver has handled every confirmed kanban. */
    Record end(String receiver) throws IOException {
        Path source = device.data().resolve("source_1");
        if (!Files.exists(source.resolve("stop"))) {
            Files.createFile(source.resolve("stop"));
        }
        await("the source has its last confirm")
                .atMost(Progress.LIMIT)
                .until(() -> Files.exists(source.resolve("done")));
        await("every confirmed kanban is handled by " + receiver)
                .atMost(Progress.LIMIT)
                .until(() -> Record.read(device.data(), receiver).missing().isEmpty());
        return Record.read(device.data(), receiver);
    }

    /** Asserts that there are no dead and no unrouted kanban. */
    void nothingIsParked() {
        await("the board knows what is parked, which it does not while RabbitMQ is away")
                .atMost(Progress.LIMIT)
                .until(() -> parked("dead").isNumber() && parked("unrouted").isNumber());
        assertThat(parked("dead").asInt()).as("dead").isZero();
        assertThat(parked("unrouted").asInt()).as("unrouted").isZero();
    }

    private JsonNode parked(String queue) {
        return device.get("/api/board").path("totals").path(queue);
    }

    private Path middle(String file) {
        return device.data().resolve("middle_1").resolve(file);
    }
}
