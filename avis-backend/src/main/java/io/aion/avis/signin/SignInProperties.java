package io.aion.avis.signin;

import static io.aion.spring.SettingRules.positive;

import io.aion.avis.signin.access.Attempts;
import io.aion.avis.signin.access.RoleRules;
import io.aion.avis.signin.access.Sessions;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.security.web.util.matcher.IpAddressMatcher;

/**
 * Settings of who gets in from other machines, {@code aion.avis-backend.sign-in.*}.
 *
 * @param codes most codes of {@code aionctl web} at once; a further one ends the oldest. 8: a few people who open the
 *     page at the same time
 * @param validFor age at which a code ends. 10 min: long enough to copy the address to a browser
 * @param triesAMinute wrong codes in a minute, after which AION takes no code until the minute is over. 10:
 *     more than a person mistypes
 * @param wrongPasswords wrong passwords from one address in 15 min, after which it has to wait. A user may have three
 *     times as many, so that one address can't lock them out. 10: more than a person mistypes
 * @param idle how long an unused session lasts. A page that is visible keeps its session in use. 8 h: a working day
 * @param sessions maximum number of sessions. At the limit, a new sign-in ends the oldest session of the user who
 *     has the most. 100: far more than one device has viewers
 * @param plainText whether AION takes passwords and codes over connections that are not encrypted. No: everybody on
 *     the way could read them
 * @param proxies addresses or networks, such as {@code 10.42.0.0/16}, of reverse proxies on other machines. AION
 *     believes their {@code X-Forwarded-For} and {@code X-Forwarded-Proto}, as it does those of proxies on this
 *     machine
 * @param roleClaim claim of OpenID Connect that decides on the role. {@code groups}: most providers can send it
 * @param operators values of that claim ({@code role-claim}) that make somebody an operator
 * @param viewers values of that claim ({@code role-claim}) that make somebody a viewer; {@code *} is everybody
 *     whom the provider knows. Nobody: with a public provider that is the whole world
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

    private static final Duration WINDOW = Duration.ofMinutes(15);
    /** Addresses and users whose wrong passwords are counted: about 2 MB at most. */
    private static final int REMEMBERED = 10_000;

    public SignInProperties {
        positive("aion.avis-backend.sign-in.codes", codes);
        positive("aion.avis-backend.sign-in.valid-for", validFor.toMillis());
        positive("aion.avis-backend.sign-in.tries-a-minute", triesAMinute);
        positive("aion.avis-backend.sign-in.wrong-passwords", wrongPasswords);
        positive("aion.avis-backend.sign-in.idle", idle.toMillis());
        positive("aion.avis-backend.sign-in.sessions", sessions);
        proxies.forEach(SignInProperties::check);
    }

    Codes.Limits limits() {
        return new Codes.Limits(codes, validFor, triesAMinute);
    }

    Sessions.Limits sessionLimits() {
        return new Sessions.Limits(sessions, idle);
    }

    Attempts.Limits attemptLimits() {
        return new Attempts.Limits(wrongPasswords, WINDOW, REMEMBERED);
    }

    RoleRules roles() {
        return new RoleRules(roleClaim, operators, viewers);
    }

    private static void check(String proxy) {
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
