package io.aion.avis.signin.access;

import java.time.Instant;

/** The session of a signed-in user. */
public final class Session {

    private final SignedInPerson person;
    private final String csrfToken;
    private Instant lastUsed;
    private volatile boolean ended;

    Session(SignedInPerson person, String csrfToken, Instant lastUsed) {
        this.person = person;
        this.csrfToken = csrfToken;
        this.lastUsed = lastUsed;
    }

    /** Returns the signed-in user. */
    public SignedInPerson person() {
        return person;
    }

    /** Returns the CSRF token that the page must send with each change. */
    public String csrfToken() {
        return csrfToken;
    }

    /** Returns whether the session has ended, in which case its open responses are aborted. */
    public boolean hasEnded() {
        return ended;
    }

    void end() {
        ended = true;
    }

    /**
     * Returns the time of last use. Callers of this method and of {@link #touch} must hold the lock of
     * {@link Sessions}.
     */
    Instant lastUsed() {
        return lastUsed;
    }

    void touch(Instant now) {
        lastUsed = now;
    }
}
