package io.aion.avis.signin;

import static io.aion.spring.PropertyAssert.requirePositive;

import io.aion.avis.signin.access.AttemptLimiter;
import io.aion.avis.signin.access.RoleRules;
import io.aion.avis.signin.access.Sessions;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.security.web.util.matcher.IpAddressMatcher;

/**
 * Settings for signing in from other machines, {@code aion.avis-backend.sign-in.*}.
 *
 * @param codes maximum number of valid sign-in codes from {@code aionctl web}. At the limit, a new code replaces the
 *     oldest. The default of 8 lets a few people sign in at once
 * @param validFor lifetime of a code. The default of 10 min leaves time to copy the link to a browser
 * @param triesAMinute limit on wrong sign-in codes within the last minute. At this limit, AION rejects correct codes
 *     too. The default of 10 allows for typing errors
 * @param wrongPasswords limit on wrong passwords from one IP address in 15 min. At this limit, AION blocks the address.
 *     The limit per user is three times as high, so that one address can't lock a user out. The default of 10 allows
 *     for typing errors
 * @param idle idle timeout of a session. A session is not idle while its page is visible. The default of 8 h is a
 *     working day
 * @param sessions maximum number of sessions. At the limit, the user with the most sessions loses the least recently
 *     used one. The default is far more than one device needs
 * @param plainText whether AION accepts passwords and codes over unencrypted connections. Off by default, because
 *     others on the network could read them
 * @param proxies addresses or networks, such as {@code 10.42.0.0/16}, of reverse proxies on other machines. AION trusts
 *     their {@code X-Forwarded-For} and {@code X-Forwarded-Proto} headers, as it does for proxies on this machine
 * @param roleClaim OpenID Connect claim that determines the role. The default is {@code groups}, which most providers
 *     can send
 * @param operators values of the {@code role-claim} that grant the operator role
 * @param viewers values of the {@code role-claim} that grant the viewer role; {@code *} admits all of the provider's
 *     users. Empty by default, because with a public provider {@code *} would admit everybody
 */
@ConfigurationProperties("aion.avis-backend.sign-in")
public record SignInProperties(
        @DefaultValue("8") int codes,
        @DefaultValue("10m") Duration validFor,
        @DefaultValue("10") int triesAMinute,
        @DefaultValue("10") int wrongPasswords,
        @DefaultValue("8h") Duration idle,
        @DefaultValue("100") int sessions,
        @DefaultValue("false") boolean plainText,
        @DefaultValue List<String> proxies,
        @DefaultValue("groups") String roleClaim,
        @DefaultValue List<String> operators,
        @DefaultValue List<String> viewers) {

    private static final Duration FAILURE_WINDOW = Duration.ofMinutes(15);
    /** The maximum number of addresses and users whose failed attempts are tracked. They take up to about 2 MB. */
    private static final int MAX_TRACKED = 10_000;

    public SignInProperties {
        requirePositive("aion.avis-backend.sign-in.codes", codes);
        requirePositive("aion.avis-backend.sign-in.valid-for", validFor.toMillis());
        requirePositive("aion.avis-backend.sign-in.tries-a-minute", triesAMinute);
        requirePositive("aion.avis-backend.sign-in.wrong-passwords", wrongPasswords);
        requirePositive("aion.avis-backend.sign-in.idle", idle.toMillis());
        requirePositive("aion.avis-backend.sign-in.sessions", sessions);
        proxies.forEach(SignInProperties::validateProxy);
    }

    SignInCodes.CodeLimits codeLimits() {
        return new SignInCodes.CodeLimits(codes, validFor, triesAMinute);
    }

    Sessions.SessionLimits sessionLimits() {
        return new Sessions.SessionLimits(sessions, idle);
    }

    AttemptLimiter.AttemptLimits attemptLimits() {
        return new AttemptLimiter.AttemptLimits(wrongPasswords, FAILURE_WINDOW, MAX_TRACKED);
    }

    RoleRules roleRules() {
        return new RoleRules(roleClaim, operators, viewers);
    }

    private static void validateProxy(String proxy) {
        try {
            new IpAddressMatcher(proxy);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "aion.avis-backend.sign-in.proxies must be addresses or networks such as 10.42.0.0/16, not '"
                            + proxy + "'",
                    e);
        }
    }
}
