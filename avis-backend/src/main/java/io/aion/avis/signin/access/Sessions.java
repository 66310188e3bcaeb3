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

/** Who is signed in. A restart ends all sessions but those that the store keeps. */
public final class Sessions {

    private final Limits limits;
    private final Supplier<Instant> now;
    private final Supplier<String> secrets;
    private final SessionStore store;
    private final Map<String, Session> sessions = new HashMap<>();

    /**
     * What is allowed.
     *
     * @param sessions at once; a further one ends the oldest of who has most
     * @param idle time without a call after which a session ends
     */
    public record Limits(int sessions, Duration idle) {}

    /**
     * A new session.
     *
     * @param id what the browser shows from then on; nobody else may know it
     */
    public record Opened(String id, Session session) {

        /** Shows no id. */
        @Override
        public String toString() {
            return "Opened[***]";
        }
    }

    /**
     * Without any session yet.
     *
     * @param now a clock that only goes forward
     * @param secrets texts that nobody can guess
     */
    public Sessions(Limits limits, Supplier<Instant> now, Supplier<String> secrets, SessionStore store) {
        this.store = store;
        this.limits = limits;
        this.now = now;
        this.secrets = secrets;
    }

    /** Opens one, always under a new id. */
    public synchronized Opened open(SignedInPerson person) {
        endIdle();
        String id = secrets.get();
        Session session = add(id, person);
        store.used(id, person);
        return new Opened(id, session);
    }

    /** The session of this id, which counts as a use of it. */
    public synchronized Optional<Session> use(String id) {
        endIdle();
        Optional<Session> session =
                Optional.ofNullable(sessions.get(id)).or(() -> store.recall(id).map(person -> add(id, person)));
        session.ifPresent(one -> {
            one.use(now.get());
            store.used(id, one.person());
        });
        return session;
    }

    private Session add(String id, SignedInPerson person) {
        while (sessions.size() >= limits.sessions()) {
            endOldest();
        }
        // From the id, so that a page which stays open across a restart still has the right one.
        Session session = new Session(person, ContentHash.of("csrf:" + id), now.get());
        sessions.put(id, session);
        return session;
    }

    /** Ends this one. */
    public synchronized void end(Session session) {
        end(session::equals);
    }

    /** Ends all that were opened with the password of this user. */
    public synchronized void endOf(String user) {
        end(session -> session.person().source() == SignedInPerson.Source.PASSWORD
                && session.person().name().equals(user));
    }

    private void endIdle() {
        Instant oldest = now.get().minus(limits.idle());
        end(session -> !session.used().isAfter(oldest));
    }

    /** Of who has most, so that nobody can drive out others. */
    private void endOldest() {
        Map<SignedInPerson, Long> counts = sessions.values().stream()
                .map(Session::person)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        sessions.values().stream()
                .max(Comparator.comparing((Session session) -> counts.getOrDefault(session.person(), 0L))
                        .thenComparing(Session::used, Comparator.reverseOrder()))
                .ifPresent(this::end);
    }

    private void end(Predicate<Session> which) {
        sessions.entrySet().removeIf(one -> {
            boolean ends = which.test(one.getValue());
            if (ends) {
                one.getValue().end();
                store.ended(one.getKey());
            }
            return ends;
        });
    }
}
