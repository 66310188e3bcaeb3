package io.aion.broker.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.services.parser.ServicesParser;
import io.aion.topology.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how long {@code SourceHold} delays a route change while a backlog of 100 kanban (messages) remains on the old
 * path. It waits 1 minute for a user's program, and 3 minutes for a rule (a built-in microservice), or longer while the
 * rule's backlog shrinks. {@code drain} returns whether the change may go ahead, and a timeout alerts the
 * operator.
 */
class SourceHoldTest {

    private static final ServicesFile FILE =
            ServicesParser.parse("""
            microservices:
              program: {startup: yes}
              rule: {readyMade: {compute: {where: n > 0}}}
            """.getBytes(UTF_8), "").file().orElseThrow();

    private final AtomicLong minute = new AtomicLong();
    private final List<String> alerted = new ArrayList<>();
    private final BypassedBacklogs backlogs = new BypassedBacklogs((service, _) -> alerted.add(service));

    @SuppressWarnings("NullAway") // The source is already held, so the hold has no effects.
    private final SourceHold hold =
            new SourceHold(null, backlogs, () -> Instant.EPOCH.plusSeconds(60 * minute.get()), Duration.ZERO);

    /** A spill is a disk buffer for the kanban of a stalled receiver. */
    @Test
    void changeWaitsIndefinitelyForASpill() throws Exception {
        HoldPlan plan = queue(Names.spillQueue(Names.beforeQueue("program", 1)), 100);
        MovedEdges moved = new MovedEdges(Set.of(), Set.of(), Set.of(), backlogs.blockingBacklogs(plan));

        while (minute.incrementAndGet() < 60) {
            assertThat(hold.drain(plan, moved, FILE)).isFalse();
        }
        assertThat(hold.describePending().toString()).contains("buffered on disk for the previous route");
    }

    @ParameterizedTest(name = "a {0} that handles {1} a minute until {2} are left: {3} min")
    @CsvSource({"rule, 5, 0, 20", "rule, 0, 0, 3", "rule, 10, 70, 6", "rule, -5, 0, 3", "program, 5, 0, 1"})
    void holdWaitsWhileARuleMakesProgress(String service, int perMinute, int left, int expectedMinutes)
            throws Exception {
        // The arguments: held sources, microservices that must finish their backlog, rerouted senders, bypassed.
        MovedEdges moved = new MovedEdges(Set.of("source"), Set.of(service), Set.of("source"), Map.of());

        while (minute.get() < 60
                && !hold.drain(backlog(service, Math.max(left, 100 - perMinute * minute.get())), moved, FILE)) {
            minute.incrementAndGet();
        }

        assertThat(minute).hasValue(expectedMinutes);
        // Only the 20-minute case empties its backlog. The others time out, 3 minutes after a rule's last progress.
        assertThat(alerted).isEqualTo(expectedMinutes == 20 ? List.of() : List.of(service));
    }

    /** A change waits up to 3 minutes while a full queue rejects the kanban of the rerouted sender, "source". */
    @ParameterizedTest
    @CsvSource({"source, 1, 1", "source, 60, 3", "another, 60, 0"})
    void routeChangeWaitsWhileAFullQueueRejectsItsSender(String rejectedSender, int minutesFull, int expectedMinutes)
            throws Exception {
        MovedEdges step = new MovedEdges(Set.of(), Set.of(), Set.of("source"), Map.of());

        Set<MovedEdges.Rejection> full = Set.of(new MovedEdges.Rejection(rejectedSender, "program"));
        hold.trackRejections(full);
        while (minute.get() < 60 && !hold.drain(backlog("program", 100), step, FILE)) {
            hold.trackRejections(minute.incrementAndGet() < minutesFull ? full : Set.of());
        }

        assertThat(minute).hasValue(expectedMinutes);
        assertThat(alerted).hasSize(expectedMinutes == 3 ? 1 : 0);
    }

    private static HoldPlan backlog(String service, long kanban) {
        return queue(Names.beforeQueue(service, 1), kanban);
    }

    /** Returns a state in which the output of "source" is already held, and the queue has that many kanban. */
    private static HoldPlan queue(String name, long kanban) {
        Queue queue = new Queue(name, QueueKind.ORDERED);
        Optional<Instant> emptySince = kanban == 0 ? Optional.of(Instant.EPOCH) : Optional.empty();
        ObservedQueue seen = new ObservedQueue(queue, kanban, 1, emptySince, Optional.empty(), Instant.EPOCH);
        return new HoldPlan(new ObservedTopology(
                Map.of(),
                Map.of(queue.name(), seen),
                Set.of(new Binding(Names.HOLD_PREFIX + "source", Names.HOLD_QUEUE, true, "*.*")),
                Map.of()));
    }
}
