package io.aion.avis.signin;

import io.aion.avis.signin.access.SessionStore;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.avis.signin.access.User;
import io.aion.programs.ContentHash;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Persists password sessions, so that unattended wall screens stay signed in after a restart. Session ids are stored
 * only as hashes.
 */
final class SessionFile {

    private static final Logger LOG = LoggerFactory.getLogger(SessionFile.class);
    /** The lifetime of an unused session. It covers a device that is switched off for a week's holiday. */
    private static final Duration MAX_IDLE = Duration.ofDays(10);

    private static final Duration WRITE_INTERVAL = Duration.ofHours(1);

    private final AtomicFile file;
    private final Users users;
    private final Clock clock;
    private final Map<String, StoredSession> sessions = new HashMap<>();

    /**
     * A stored session.
     *
     * @param user the hash of the user's line in the users file, so that a new password or role ends the session
     * @param used the time of last use, in epoch milliseconds
     */
    record StoredSession(String user, long used) {}

    SessionFile(Path folder, Users users, Clock clock) {
        this.users = users;
        this.clock = clock;
        file = AtomicFile.secret(folder.resolve("sessions"));
        try {
            String text = file.read();
            if (!text.isEmpty()) {
                sessions.putAll(
                        JsonMapper.shared().readValue(text, new TypeReference<Map<String, StoredSession>>() {}));
            }
        } catch (IOException | JacksonException e) {
            LOG.warn("everybody has to sign in again, because {} can't be read: {}", file, e.getClass());
        }
    }

    /**
     * Returns a store for one page's sessions.
     *
     * @param page the page's name, or empty for AION's own page
     * @param shouldPersist selects the users whose sessions survive a restart; only sessions opened with a password do
     */
    SessionStore storeFor(String page, Predicate<SignedInPerson> shouldPersist) {
        return new SessionStore() {
            @Override
            public void touch(String id, SignedInPerson person) {
                if (person.source() == SignedInPerson.Source.PASSWORD && shouldPersist.test(person)) {
                    saveOrTouch(key(page, id), person.name());
                }
            }

            @Override
            public void remove(String id) {
                delete(key(page, id));
            }

            @Override
            public Optional<SignedInPerson> load(String id) {
                return findUser(key(page, id))
                        .map(user -> new SignedInPerson(user.name(), user.role(), SignedInPerson.Source.PASSWORD));
            }
        };
    }

    /** Stores a new session, or updates its time of last use at most once per {@link #WRITE_INTERVAL}. */
    private synchronized void saveOrTouch(String key, String userName) {
        StoredSession existing = sessions.get(key);
        if (existing != null && idleMillis(existing) < WRITE_INTERVAL.toMillis()) {
            return;
        }
        Optional<String> userHash = existing == null
                ? users.find(userName).map(account -> ContentHash.of(account.toLine()))
                : Optional.of(existing.user());
        userHash.ifPresent(hash -> {
            sessions.put(key, new StoredSession(hash, clock.millis()));
            write();
        });
    }

    private synchronized void delete(String key) {
        if (sessions.remove(key) != null) {
            write();
        }
    }

    private synchronized Optional<User> findUser(String key) {
        return Optional.ofNullable(sessions.get(key))
                .filter(stored -> idleMillis(stored) < MAX_IDLE.toMillis())
                .flatMap(stored -> users.all().stream()
                        .filter(user -> ContentHash.of(user.toLine()).equals(stored.user()))
                        .findFirst());
    }

    private void write() {
        sessions.values().removeIf(stored -> idleMillis(stored) >= MAX_IDLE.toMillis());
        try {
            file.write(JsonMapper.shared().writeValueAsString(sessions));
        } catch (IOException e) {
            LOG.warn(
                    "could not write {}, so recent sign-ins and sign-outs will be lost when AION restarts: {}",
                    file,
                    e.toString());
        }
    }

    /**
     * Returns the milliseconds since a session's last use. If the device has booted with a past date, the result is
     * negative, and the session stays valid.
     */
    private long idleMillis(StoredSession stored) {
        return clock.millis() - stored.used();
    }

    private static String key(String page, String id) {
        return ContentHash.of(page + " " + id);
    }
}
