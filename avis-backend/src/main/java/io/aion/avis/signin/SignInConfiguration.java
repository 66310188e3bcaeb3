package io.aion.avis.signin;

import io.aion.avis.signin.access.AttemptLimiter;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.SessionStore;
import io.aion.avis.signin.access.Sessions;
import io.aion.spring.AionHome;
import io.aion.spring.OpenPath;
import io.aion.time.SteadyClock;
import java.time.Clock;
import java.util.Base64;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.crypto.keygen.Base64StringKeyGenerator;

/** Configures authentication for remote users. Spring Security itself is set up in {@link SecurityConfiguration}. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SignInProperties.class)
@Import({
    SignInController.class,
    SessionController.class,
    UsersController.class,
    Passwords.class,
    PasswordCheck.class,
    SignInAudit.class,
    Providers.class,
    SecurityChain.class,
    SignInFilter.class
})
public class SignInConfiguration {

    /** The number of random bytes in a session id. */
    private static final int SESSION_ID_BYTES = 32;

    /**
     * Exempts the paths for one-time sign-in codes from the token check. A browser exchanges such a code for the API
     * token, so it has no token yet.
     */
    @Bean
    OpenPath codePath() {
        return new OpenPath("/api/page/");
    }

    /** Exempts sign-in from the token check. */
    @Bean
    OpenPath sessionPath() {
        return new OpenPath(SessionController.PATH);
    }

    @Bean
    SignInCodes signInCodes(SignInProperties properties, Clock clock) {
        return new SignInCodes(properties.codeLimits(), new SteadyClock(clock)::now);
    }

    @Bean
    CallerResolver callers(SignInProperties settings) {
        return new CallerResolver(settings.proxies());
    }

    @Bean
    Users webUsers(AionHome home) {
        return new Users(home.web());
    }

    @Bean
    AttemptLimiter signInAttempts(SignInProperties settings, Clock clock) {
        return new AttemptLimiter(settings.attemptLimits(), new SteadyClock(clock)::now);
    }

    @Bean
    SessionFile sessionFile(AionHome home, Users users, Clock clock) {
        return new SessionFile(home.web(), users, clock);
    }

    /** Handles sign-in to the pages that services.yml defines. All their sessions survive a restart. */
    @Bean
    PageSignIn pageSignIn(
            SignInProperties settings,
            CallerResolver callers,
            PasswordCheck passwords,
            SignInAudit audit,
            SessionFile file,
            Clock clock) {
        return new PageSignIn(
                settings,
                callers,
                passwords,
                page -> newSessions(settings, file.storeFor(page, _ -> true), clock),
                audit);
    }

    /**
     * Holds the sessions of AION's own web page, whose page name is empty. Persists only viewers' sessions, for wall
     * screens. Operators control the whole device, so they must sign in again after a restart.
     */
    @Bean
    Sessions webSessions(SignInProperties settings, SessionFile file, Clock clock) {
        return newSessions(settings, file.storeFor("", person -> person.role() == Role.VIEWER), clock);
    }

    private static Sessions newSessions(SignInProperties settings, SessionStore store, Clock clock) {
        var idGenerator = new Base64StringKeyGenerator(Base64.getUrlEncoder().withoutPadding(), SESSION_ID_BYTES);
        return new Sessions(settings.sessionLimits(), new SteadyClock(clock)::now, idGenerator::generateKey, store);
    }
}
