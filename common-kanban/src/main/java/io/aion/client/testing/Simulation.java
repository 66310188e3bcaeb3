package io.aion.client.testing;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.messaging.Handler;
import io.aion.messaging.State;
import io.aion.messaging.state.StateChanges;
import io.aion.messaging.state.StoredState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * A handler with its state and timers, on a clock that the test moves. If the handler fails or gives its kanban up, the call throws an
 * {@link AssertionError} with the cause.
 *
 * <pre>{@code
 * Simulation run = new Simulation(peak::handle);
 * run.hand(Kanban.of(Map.of("bar", 240)));
 * assertThat(run.advance(Duration.ofSeconds(10))).hasSize(1);
 * }</pre>
 */
public final class Simulation {

    private final Handler handler;
    private final StoredState stored = new StoredState(null);
    private Instant now;

    /** Begins at midnight UTC of 1 January 2026, as {@code services.test.yml} does. */
    public Simulation(Handler handler) {
        this(handler, Instant.parse("2026-01-01T00:00:00Z"));
    }

    /** Begins at this time, with an empty state. */
    public Simulation(Handler handler, Instant start) {
        this.handler = handler;
        now = start;
    }

    /** The time of the next kanban. */
    public Instant now() {
        return now;
    }

    /** The state, to be read; changes have no effect. */
    public State state() {
        return new StateChanges(stored.entries(), "", now);
    }

    /** Calls the timers that are due, then the handler for this kanban. Returns all their outputs. */
    public List<Kanban> hand(Kanban kanban) {
        List<Kanban> outputs = advance(Duration.ZERO);
        outputs.addAll(step(kanban, KanbanId.newFlowId(Clock.fixed(now, ZoneOffset.UTC)), ""));
        return outputs;
    }

    /** Moves the clock on, and calls the timers on the way. Returns their outputs. */
    public List<Kanban> advance(Duration by) {
        now = now.plus(by);
        List<Kanban> outputs = new ArrayList<>();
        StoredState.StoredTimer timer;
        while ((timer = stored.nextDueTimer(now.toEpochMilli()).orElse(null)) != null) {
            outputs.addAll(step(Kanban.empty(), timer.id(), timer.name()));
        }
        return outputs;
    }

    private List<Kanban> step(Kanban kanban, String id, String timer) {
        Handling handling = Handling.of(kanban).by(handler, stored, id, timer);
        if (handling.givenUp() != null) {
            throw new AssertionError("the kanban would move to the dead-letter queue: " + handling.givenUp());
        }
        if (handling.failure() != null) {
            throw new AssertionError("the handler failed: " + handling.failure(), handling.failure());
        }
        return handling.outputs();
    }
}
