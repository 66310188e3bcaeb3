package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.signin.access.SignedInPerson.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the expiry and eviction of sign-in sessions in memory. */
class SessionsTest {

    private static final SessionStore NO_STORE = new SessionStore() {
        @Override
        public void touch(String id, SignedInPerson person) {}

        @Override
        public void remove(String id) {}

        @Override
        public Optional<SignedInPerson> load(String id) {
            return Optional.empty();
        }
    };

    private static final SignedInPerson ANNA = new SignedInPerson("anna", Role.VIEWER, Source.PASSWORD);
    private static final SignedInPerson OTTO = new SignedInPerson("otto", Role.OPERATOR, Source.PASSWORD);

    private final AtomicInteger secret = new AtomicInteger();
    private Instant now = Instant.EPOCH;
    /** Allows 3 sessions in total, each with an idle timeout of 8 hours. */
    private final Sessions sessions = new Sessions(
            new Sessions.SessionLimits(3, Duration.ofHours(8)),
            () -> now,
            () -> "secret " + secret.incrementAndGet(),
            NO_STORE);

    @Test
    void aSessionLivesAsLongAsItIsUsed() {
        Sessions.OpenedSession opened = sessions.open(ANNA);
        for (int i = 0; i < 5; i++) {
            now = now.plus(Duration.ofHours(7));
            assertThat(sessions.findAndTouch(opened.id())).contains(opened.session());
        }
        now = now.plus(Duration.ofHours(8));
        assertThat(sessions.findAndTouch(opened.id())).isEmpty();
        assertThat(opened.session().hasEnded()).isTrue();
    }

    @Test
    void usersExtraSessionsEvictOnlyTheirOwnOldestSession() {
        Sessions.OpenedSession otto = sessions.open(OTTO);
        Sessions.OpenedSession first = sessions.open(ANNA);
        now = now.plusSeconds(1);
        Sessions.OpenedSession second = sessions.open(ANNA);
        sessions.open(ANNA);
        assertThat(sessions.findAndTouch(otto.id())).isPresent();
        assertThat(sessions.findAndTouch(first.id())).isEmpty();
        assertThat(sessions.findAndTouch(second.id())).isPresent();
    }

    @Test
    void endingAUsersSessionsLeavesOtherSessionsOpen() {
        Sessions.OpenedSession anna = sessions.open(ANNA);
        Sessions.OpenedSession otto = sessions.open(OTTO);
        // The same name from an OpenID Connect provider is a different user.
        Sessions.OpenedSession provided = sessions.open(new SignedInPerson("anna", Role.VIEWER, Source.PROVIDER));
        sessions.endSessionsOf("anna");
        assertThat(sessions.findAndTouch(anna.id())).isEmpty();
        assertThat(sessions.findAndTouch(otto.id())).isPresent();
        assertThat(sessions.findAndTouch(provided.id())).isPresent();
    }
}
