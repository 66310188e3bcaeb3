package io.aion.spring.client;

import io.aion.client.testing.Handling;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.Handler;
import io.aion.messaging.Work;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.springframework.aop.support.AopUtils;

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

    /** Like {@link #hand}, for an input from the named microservice. */
    public Handling handFrom(String sender, Object input) {
        return Handling.of(sendHook.mapper().toKanban(input)).by(work -> {
            Trail trail = Trail.first(work.trail().id(), sender, 1, 0);
            InvocationHandler withSender =
                    (proxy, method, args) -> method.getName().equals("trail")
                            ? trail
                            : AopUtils.invokeJoinpointUsingReflection(work, method, args);
            listener().handle((Work)
                    Proxy.newProxyInstance(Work.class.getClassLoader(), new Class<?>[] {Work.class}, withSender));
        });
    }

    /**
     * Returns the listeners as a handler. Use it with {@link Handling} to test payloads, or with a {@code Simulation} to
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
