package io.aion.spring.client;

import io.aion.messaging.GiveUp;
import io.aion.messaging.Handler;
import io.aion.messaging.OutageException;
import io.aion.messaging.Work;
import io.aion.messaging.handling.HandlerFailures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Passes each kanban to its {@link KanbanListener}, and turns the configured exceptions into outages. */
final class ListenerRouter implements Handler {

    /** The kanban that a listener takes. An empty string matches any value. */
    record Selector(String connectionKey, String sender) {

        static final Selector ANY = new Selector("", "");

        /** Returns the annotation's form. The state stores it as the owner of a timer, so it must not change. */
        String text() {
            return "(connectionKey = \"" + connectionKey + "\", sender = \"" + sender + "\")";
        }
    }

    private final Map<Selector, ListenerMethod> listeners = new LinkedHashMap<>();
    private final List<String> outageExceptions;

    /**
     * Creates a router.
     *
     * @throws IllegalStateException if two listeners could match one kanban, and no listener is more specific
     */
    ListenerRouter(List<ListenerMethod> methods, List<String> outageExceptions) {
        this.outageExceptions = outageExceptions;
        for (ListenerMethod method : methods) {
            ListenerMethod other = listeners.put(method.selector(), method);
            if (other != null) {
                throw conflict(other, method, "Give them different values for connectionKey or sender");
            }
        }
        for (ListenerMethod byKey : methods) {
            for (ListenerMethod bySender : methods) {
                Selector both = new Selector(
                        byKey.selector().connectionKey(), bySender.selector().sender());
                if (byKey.selector().sender().isEmpty()
                        && bySender.selector().connectionKey().isEmpty()
                        && !listeners.containsKey(both)) {
                    throw conflict(byKey, bySender, "Narrow one of them, or add a @KanbanListener" + both.text());
                }
            }
        }
    }

    private static IllegalStateException conflict(ListenerMethod first, ListenerMethod second, String fix) {
        return new IllegalStateException("there are 2 methods with @KanbanListener that match the same kanban: "
                + first.name() + " and " + second.name() + ". " + fix);
    }

    @Override
    public void handle(Work work) throws Exception {
        ListenerMethod listener = work.timer().isEmpty() ? forKanban(work) : forTimer(work);
        try {
            listener.handle(work);
        } catch (GiveUp | OutageException e) {
            throw e;
        } catch (Exception e) {
            Throwable cause = outageExceptions.stream()
                    .flatMap(entry -> findCause(e, entry).stream())
                    .findFirst()
                    .orElseThrow(() -> e);
            throw new OutageException(
                    cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage()),
                    e);
        }
    }

    /** Returns the cause that an entry names. The entry {@code A>B} matches a B only among the causes of an A. */
    private static Optional<Throwable> findCause(Throwable failure, String entry) {
        Optional<Throwable> found = Optional.of(failure);
        for (String name : entry.split(">", -1)) {
            found = found.flatMap(outer -> HandlerFailures.findCause(outer, List.of(name.strip())));
        }
        return found;
    }

    private ListenerMethod forKanban(Work work) {
        String key = work.kanban().routingConnectionKey();
        String sender = work.trail().service();
        return Stream.of(new Selector(key, sender), new Selector(key, ""), new Selector("", sender), Selector.ANY)
                .map(listeners::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> noListener("the connection key '" + key + "' from the sender '" + sender + "'"));
    }

    /** Finds the timer's owner by its method or else by its selector, so that a new version may change one of the two. */
    private ListenerMethod forTimer(Work work) {
        List<?> owner = ListenerWork.takeTimerOwner(work);
        if (owner.isEmpty()) {
            return Optional.ofNullable(listeners.get(Selector.ANY))
                    .orElseThrow(
                            () -> noListener("this timer, which a listener without connectionKey and sender has set"));
        }
        List<ListenerMethod> byName = listeners.values().stream()
                .filter(method -> owner.contains(method.name()))
                .toList();
        return byName.size() == 1
                ? byName.get(0)
                : listeners.values().stream()
                        .filter(method -> owner.contains(method.selector().text()))
                        .findFirst()
                        .orElseThrow(() -> noListener("this timer, which " + owner.get(0) + " has set"));
    }

    private GiveUp noListener(String subject) {
        return new GiveUp("no @KanbanListener takes " + subject + ". The listeners are "
                + String.join(
                        ", ",
                        listeners.values().stream()
                                .map(method -> method.name() + method.selector().text())
                                .toList()));
    }
}
