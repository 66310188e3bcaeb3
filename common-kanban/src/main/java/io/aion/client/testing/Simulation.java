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
    private final List<Kanban> timerOutputs = new ArrayList<>();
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
        outputs.addAll(outputsOf(handFrom(Handling.DEFAULT_SENDER, Handling.of(kanban))));
        return outputs;
    }

    /**
     * Calls the timers that are due, then the handler for an input from the named microservice. Returns the outcome of
     * that input, even if it failed. The next {@link #advance} returns the outputs of the timers.
     */
    public Handling handFrom(String sender, Handling.Given input) {
        callDueTimers();
        return input.by(handler, stored, KanbanId.newFlowId(Clock.fixed(now, ZoneOffset.UTC)), sender, "");
    }

    /** Moves the clock on, and calls the timers on the way. Returns their outputs. */
    public List<Kanban> advance(Duration by) {
        now = now.plus(by);
        callDueTimers();
        List<Kanban> outputs = new ArrayList<>(timerOutputs);
        timerOutputs.clear();
        return outputs;
    }

    private void callDueTimers() {
        StoredState.StoredTimer timer;
        while ((timer = stored.nextDueTimer(now.toEpochMilli()).orElse(null)) != null) {
            timerOutputs.addAll(outputsOf(Handling.of(Kanban.empty())
                    .by(handler, stored, timer.id(), Handling.DEFAULT_SENDER, timer.name())));
        }
    }

    private static List<Kanban> outputsOf(Handling handling) {
        if (handling.givenUp() != null) {
            throw new AssertionError("the kanban would move to the dead-letter queue: " + handling.givenUp());
        }
        if (handling.failure() != null) {
            throw new AssertionError("the handler failed: " + handling.failure(), handling.failure());
        }
        return handling.outputs();
    }
}
