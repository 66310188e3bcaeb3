package io.aion.avis.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Session;
import io.aion.avis.signin.access.Sessions;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.avis.signin.access.User;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that sign-in sessions are stored on disk and survive a restart. The user "wall", a wall screen, signs in to the
 * web page "hall". A stored session expires after 10 days without use.
 */
class SessionFileTest {

    private static final SignedInPerson WALL = new SignedInPerson("wall", Role.VIEWER, SignedInPerson.Source.PASSWORD);

    @TempDir
    Path folder;

    private Sessions.OpenedSession opened;

    @BeforeEach
    void signIn() {
        // The last argument is the password hash.
        new Users(folder).put(new User("wall", Role.VIEWER, "{a}one"));
        opened = sessionsAfterStart("hall", 0).open(WALL);
    }

    @Test
    void sessionSurvivesARestartOnlyOnItsOwnPageAndUntilItExpires() {
        Session again = sessionsAfterStart("hall", 3).findAndTouch(opened.id()).orElseThrow();
        assertThat(again.person()).isEqualTo(WALL);
        assertThat(again.csrfToken()).isEqualTo(opened.session().csrfToken());
        assertThat(sessionsAfterStart("office", 3).findAndTouch(opened.id())).isEmpty();
        // The session was last used on day 3, so it expires on day 13.
        assertThat(sessionsAfterStart("hall", 14).findAndTouch(opened.id())).isEmpty();
        assertThat(sessionsAfterStart("hall", 12).findAndTouch(opened.id())).isPresent();
        assertThat(folder.resolve("sessions")).content().doesNotContain(opened.id());
    }

    @Test
    void newPasswordEndsTheSession() {
        new Users(folder).put(new User("wall", Role.VIEWER, "{a}two"));
        assertThat(sessionsAfterStart("hall", 0).findAndTouch(opened.id())).isEmpty();
    }

    @Test
    void signOutEndsTheSession() {
        Sessions sessions = sessionsAfterStart("hall", 0);
        sessions.end(sessions.findAndTouch(opened.id()).orElseThrow());
        assertThat(sessions.findAndTouch(opened.id())).isEmpty();
        assertThat(sessionsAfterStart("hall", 0).findAndTouch(opened.id())).isEmpty();
    }

    /** Simulates a restart, the given number of days after the sign-in, and returns the page's sessions. */
    private Sessions sessionsAfterStart(String page, int daysLater) {
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(daysLater));
        return new Sessions(
                new Sessions.SessionLimits(3, Duration.ofHours(8)),
                clock::instant,
                () -> UUID.randomUUID().toString(),
                new SessionFile(folder, new Users(folder), clock).storeFor(page, _ -> true));
    }
}
