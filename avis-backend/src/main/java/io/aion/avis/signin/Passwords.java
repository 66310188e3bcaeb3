package io.aion.avis.signin;

import io.aion.spring.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.DelegatingPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Hashes and verifies passwords. Runs one operation at a time, because each takes about 100 ms of CPU time. */
final class Passwords {

    private static final int MIN_CHARS = 10;
    /** bcrypt ignores everything after 72 bytes. */
    private static final int MAX_BYTES = 72;

    private static final int MAX_WAIT_SECONDS = 10;

    private final Semaphore permit = new Semaphore(1, true);
    /** Prefixes each hash with its algorithm, so that the algorithm can be replaced later. */
    private final PasswordEncoder encoder =
            new DelegatingPasswordEncoder("bcrypt", Map.of("bcrypt", new BCryptPasswordEncoder()));

    private @Nullable String dummyHash;

    String hash(String password) {
        int length = password.codePointCount(0, password.length());
        if (length < MIN_CHARS || byteLength(password) > MAX_BYTES) {
            throw ProblemException.badRequest("a password needs at least " + MIN_CHARS
                    + " characters, and may be at most " + MAX_BYTES + " bytes long. This password has " + length
                    + " characters (" + byteLength(password) + " bytes)");
        }
        return runExclusively(() -> encode(password));
    }

    /** Verifies a password. Takes equally long for a null hash, so that timing does not reveal which users exist. */
    boolean matches(String password, @Nullable String hash) {
        return runExclusively(() -> {
            if (dummyHash == null) {
                dummyHash = encode("nobody has this password");
            }
            boolean isMatch =
                    byteLength(password) <= MAX_BYTES && encoder.matches(password, hash == null ? dummyHash : hash);
            return isMatch && hash != null;
        });
    }

    private String encode(String password) {
        return Objects.requireNonNull(encoder.encode(password));
    }

    private <T> T runExclusively(Supplier<T> work) {
        try {
            if (!permit.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw ProblemException.unavailable("too many sign-ins are in progress; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProblemException.unavailable("avis-backend is stopping");
        }
        try {
            return work.get();
        } finally {
            permit.release();
        }
    }

    private static int byteLength(String password) {
        return password.getBytes(StandardCharsets.UTF_8).length;
    }
}
