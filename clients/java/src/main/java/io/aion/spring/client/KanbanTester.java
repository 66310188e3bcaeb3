package io.aion.spring.client;

import io.aion.client.testing.Handling;
import io.aion.kanban.Kanban;
import io.aion.messaging.Handler;
import java.util.ArrayList;
import java.util.List;

/** A bean that lets a {@code @SpringBootTest} call the {@link KanbanListener} as AION does, without a server. */
public final class KanbanTester {

    private final ListenerDetector listeners;
    private final SpringSendHook sendHook;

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
        return Handling.of(sendHook.mapper().toKanban(input)).by(listener());
    }

    /**
     * Returns the listener as a handler. Use it with {@link Handling} to test payloads, or with a {@code Simulation} to
     * test state and timers.
     */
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
