package io.aion.spring;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;

/**
 * Creates and verifies signed URLs for the files that kanban refer to. The service that reads the log signs a URL with
 * the API token, so the service that has the files can verify it without a further call.
 */
public record DataLinks(ApiToken token, Clock clock) {

    private static final long SECONDS_PER_DAY = Duration.ofDays(1).toSeconds();

    /**
     * Returns a signed URL that is valid for one to two days. It stays the same all day, so that a page does not reload
     * its pictures.
     *
     * @param path absolute, or relative to {@code AION_HOME/Data}
     */
    public String urlFor(String path) {
        // Expire at the end of tomorrow, in UTC.
        long expiryEpochSecond = (clock.instant().getEpochSecond() / SECONDS_PER_DAY + 2) * SECONDS_PER_DAY;
        return "/api/data?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8) + "&until=" + expiryEpochSecond
                + "&proof=" + sign(path, expiryEpochSecond);
    }

    /** Returns whether the signature is correct and has not expired. */
    public boolean isValid(String path, long expiryEpochSecond, String signature) {
        return clock.instant().getEpochSecond() < expiryEpochSecond
                && MessageDigest.isEqual(
                        sign(path, expiryEpochSecond).getBytes(StandardCharsets.UTF_8),
                        signature.getBytes(StandardCharsets.UTF_8));
    }

    private String sign(String path, long expiryEpochSecond) {
        return token.sign("file " + expiryEpochSecond + " " + path);
    }
}
