package io.aion.avis.signin;

import io.aion.spring.RandomText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;

/** One-time codes that can be exchanged for the API token. They are held in memory, so a restart invalidates them. */
public final class SignInCodes {

    /** Omits characters that are easily confused. */
    private static final String ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";
    /** The length of a code in characters. This gives 79 bits, which can't be guessed within the rate limit. */
    private static final int CODE_LENGTH = 16;

    private static final Duration FAILURE_WINDOW = Duration.ofMinutes(1);

    private final CodeLimits limits;
    private final Supplier<Instant> clock;

    private final Deque<IssuedCode> codes = new ArrayDeque<>();
    private final Deque<Instant> failureTimes = new ArrayDeque<>();

    /**
     * The limits for codes.
     *
     * @param maxCodes the maximum number of valid codes; a further one invalidates the oldest
     * @param validFor the lifetime of a code
     * @param maxFailuresPerMinute the number of wrong codes per minute at which all codes are rejected
     */
    public record CodeLimits(int maxCodes, Duration validFor, int maxFailuresPerMinute) {}

    /** Thrown for any code, even a valid one, while the number of recent wrong codes is at the limit. */
    public static final class TooManyCodeAttemptsException extends Exception {}

    private record IssuedCode(byte[] value, String token, Instant expiresAt) {

        boolean matches(byte[] candidate) {
            return MessageDigest.isEqual(value, candidate);
        }

        @Override
        public String toString() {
            return "Code[***]";
        }
    }

    /** Creates a store that uses the monotonic clock {@code clock}. */
    public SignInCodes(CodeLimits limits, Supplier<Instant> clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /** Creates a code for the token. */
    public synchronized String create(String token) {
        removeExpired();
        while (codes.size() >= limits.maxCodes()) {
            codes.removeFirst();
        }
        String code = RandomText.of(ALPHABET, CODE_LENGTH);
        codes.addLast(new IssuedCode(toBytes(code), token, clock.get().plus(limits.validFor())));
        return code;
    }

    /** Consumes a code, and returns its token. Returns empty if the code is unknown, used or expired. */
    public synchronized Optional<String> exchange(String candidate) throws TooManyCodeAttemptsException {
        removeExpired();
        if (failureTimes.size() >= limits.maxFailuresPerMinute()) {
            throw new TooManyCodeAttemptsException();
        }
        byte[] value = toBytes(candidate);
        Optional<IssuedCode> found = Optional.empty();
        // Compare with every code, so that timing reveals nothing.
        for (IssuedCode code : codes) {
            found = code.matches(value) ? Optional.of(code) : found;
        }
        found.ifPresentOrElse(codes::remove, () -> failureTimes.addLast(clock.get()));
        return found.map(IssuedCode::token);
    }

    private void removeExpired() {
        Instant currentTime = clock.get();
        codes.removeIf(code -> !code.expiresAt().isAfter(currentTime));
        failureTimes.removeIf(failedAt -> !failedAt.plus(FAILURE_WINDOW).isAfter(currentTime));
    }

    private static byte[] toBytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
