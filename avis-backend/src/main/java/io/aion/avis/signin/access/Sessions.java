package io.aion.avis.signin.access;

import io.aion.programs.ContentHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Manages the active sessions. Only those that the {@link SessionStore} keeps survive a restart. */
public final class Sessions {

    private final SessionLimits limits;
    private final Supplier<Instant> clock;
    private final Supplier<String> idGenerator;
    private final SessionStore store;
    private final Map<String, Session> sessions = new HashMap<>();

    /**
     * The limits for sessions.
     *
     * @param maxSessions the maximum number; beyond it, the user with the most sessions loses the least recently used one
     * @param idleTimeout the time without a request after which a session ends
     */
    public record SessionLimits(int maxSessions, Duration idleTimeout) {}

    /**
     * A newly opened session.
     *
     * @param id the secret that the browser sends with each request
     */
    public record OpenedSession(String id, Session session) {

        /** Omits the secret id. */
        @Override
        public String toString() {
            return "OpenedSession[***]";
        }
    }

    /**
     * Creates an empty set of sessions.
     *
     * @param clock a monotonic clock
     * @param idGenerator generates unguessable session ids
     */
    public Sessions(SessionLimits limits, Supplier<Instant> clock, Supplier<String> idGenerator, SessionStore store) {
        this.store = store;
        this.limits = limits;
        this.clock = clock;
        this.idGenerator = idGenerator;
    }

    /** Opens a session with a new id. */
    public synchronized OpenedSession open(SignedInPerson person) {
        endIdle();
        String id = idGenerator.get();
        Session session = add(id, person);
        store.touch(id, person);
        return new OpenedSession(id, session);
    }

    /**
     * Returns the session with this id, and resets its idle timer. Loads a session from before a restart from the
     * store.
     */
    public synchronized Optional<Session> findAndTouch(String id) {
        endIdle();
        Optional<Session> session =
                Optional.ofNullable(sessions.get(id)).or(() -> store.load(id).map(person -> add(id, person)));
        session.ifPresent(found -> {
            found.touch(clock.get());
            store.touch(id, found.person());
        });
        return session;
    }

    private Session add(String id, SignedInPerson person) {
        while (sessions.size() >= limits.maxSessions()) {
            evictOne();
        }
        // Derive the CSRF token from the id, so that an open page's token stays valid across a restart.
        Session session = new Session(person, ContentHash.of("csrf:" + id), clock.get());
        sessions.put(id, session);
        return session;
    }

    /** Ends a session. */
    public synchronized void end(Session session) {
        end(session::equals);
    }

    /** Ends all sessions that were opened with this user's password. */
    public synchronized void endSessionsOf(String user) {
        end(session -> session.person().source() == SignedInPerson.Source.PASSWORD
                && session.person().name().equals(user));
    }

    private void endIdle() {
        Instant cutoff = clock.get().minus(limits.idleTimeout());
        end(session -> !session.lastUsed().isAfter(cutoff));
    }

    /**
     * Ends the least recently used session of the user who has the most sessions. A user who signs in repeatedly
     * therefore loses their own sessions first.
     */
    private void evictOne() {
        Map<SignedInPerson, Long> sessionCounts = sessions.values().stream()
                .map(Session::person)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        sessions.values().stream()
                .max(Comparator.comparing((Session session) -> sessionCounts.getOrDefault(session.person(), 0L))
                        .thenComparing(Session::lastUsed, Comparator.reverseOrder()))
                .ifPresent(this::end);
    }

    private void end(Predicate<Session> filter) {
        sessions.entrySet().removeIf(entry -> {
            boolean shouldEnd = filter.test(entry.getValue());
            if (shouldEnd) {
                entry.getValue().end();
                store.remove(entry.getKey());
            }
            return shouldEnd;
        });
    }
}
