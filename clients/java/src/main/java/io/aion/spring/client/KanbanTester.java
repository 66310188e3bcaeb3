package io.aion.spring.client;

import io.aion.client.testing.Handling;
import io.aion.client.testing.Simulation;
import io.aion.kanban.Kanban;
import io.aion.messaging.Handler;
import io.aion.messaging.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.event.annotation.BeforeTestMethod;

/**
 * A bean that lets a {@code @SpringBootTest} call the {@link KanbanListener} as AION does, without a server.
 *
 * <p>State and timers last from call to call, and are reset before each test method. The clock starts at the real time,
 * and moves only with {@link #advance}.
 */
public final class KanbanTester {

    private final ListenerDetector listeners;
    private final SpringSendHook sendHook;
    private @Nullable Simulation simulation;

    KanbanTester(ListenerDetector listeners, SpringSendHook sendHook) {
        this.listeners = listeners;
        this.sendHook = sendHook;
    }

    /**
     * Hands one input to the listener, and returns the outcome. The call includes conversion, validation and the
     * listener's transaction.
     *
     * @param input a {@link Kanban}, or its metadata as a map or an application object
     */
    public Handling hand(Object input) {
        return handFrom("test", input);
    }

    /** Like {@link #hand}, for an input from the named microservice. */
    public Handling handFrom(String sender, Object input) {
        return handFrom(sender, input, Map.of());
    }

    /** Like {@link #hand}, for an input from the named microservice that carries the given payloads, by name. */
    public synchronized Handling handFrom(String sender, Object input, Map<String, byte[]> payloads) {
        Kanban kanban = sendHook.mapper().toKanban(input);
        // The first attempt of the only instance.
        return simulation().handFrom(sender, new Handling.Given(kanban, payloads, 1, 1, 1, false));
    }

    /**
     * Moves the clock forward, and returns the outputs of the timers that have fired since the previous call.
     *
     * @throws AssertionError if a listener fails on a timer
     */
    public synchronized List<Kanban> advance(Duration duration) {
        return simulation().advance(duration);
    }

    /** Returns the listeners' state for reading. Changes to it have no effect. */
    public synchronized State state() {
        return new ListenerWork.TypedState(simulation().state(), sendHook.mapper());
    }

    /** Starts again at the given time, without state and timers. */
    public synchronized void startAt(Instant time) {
        simulation = new Simulation(listener(), time);
    }

    /** Outside tests, the annotation's class is absent, and the JVM ignores the annotation. */
    @BeforeTestMethod
    synchronized void reset() {
        simulation = null;
    }

    private Simulation simulation() {
        if (simulation == null) {
            simulation = new Simulation(listener(), Instant.now());
        }
        return simulation;
    }

    /** Returns the listeners as a handler. Use it with {@link Handling} to test a later attempt or another instance. */
    public Handler listener() {
        return listeners.listener().orElseThrow(() -> new IllegalStateException("no bean has a @KanbanListener"));
    }

    /**
     * Removes and returns the kanban that the application has sent while running without AION, oldest first. At most
     * 1,000 are kept.
     */
    public List<Kanban> sent() {
        List<Kanban> sent = new ArrayList<>();
        if (sendHook.unsent() != null) {
            sendHook.unsent().drainTo(sent);
        }
        return sent;
    }

    /** Converts a kanban's metadata in the same way as for a listener parameter of the given type. */
    public <T> T read(Kanban kanban, Class<T> type) {
        return type.cast(sendHook.mapper().read(kanban.metadata(), type));
    }
}
