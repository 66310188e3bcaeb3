package io.aion.spring;

import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The API token in {@code AION_HOME/token}. Anyone who can read that file can change what this device runs. */
public final class ApiToken {

    static final String VIEWER_PREFIX = "Viewer ";

    private static final String BEARER_PREFIX = "Bearer ";
    private static final int TOKEN_BYTES = 32;

    private final byte[] secret;

    private ApiToken(String secret) {
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the token, and creates it if it does not exist. */
    public static ApiToken readOrCreate(AionHome home) {
        try {
            Files.createDirectories(home.root());
            byte[] generated = (RandomText.hex(TOKEN_BYTES) + "\n").getBytes(StandardCharsets.UTF_8);
            return new ApiToken(TextEncoding.decode(CreateOnceFile.readOrCreate(home.tokenFile(), generated))
                    .strip());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the token file " + home.tokenFile()
                            + " can't be created or read; the user that runs AION must own " + home.root(),
                    e);
        }
    }

    /** Returns the {@code Authorization} header for calls between AION's services. */
    public String authorization() {
        return BEARER_PREFIX + new String(secret, StandardCharsets.UTF_8);
    }

    /** Returns the headers for a call between AION's services: this token, and AION as the client. */
    public Map<String, String> headers() {
        return Map.of("Authorization", authorization(), CallerHeaders.CLIENT, CallerHeaders.AION_CLIENT);
    }

    /**
     * Returns the {@code Authorization} header for a call on behalf of a user with the role viewer. Such a call needs
     * no sign-in, but can change nothing and sees no secrets.
     */
    public String viewerAuthorization() {
        return VIEWER_PREFIX + new String(secret, StandardCharsets.UTF_8);
    }

    /** Returns the HMAC of a text, with the token as its key, in URL-safe Base64. */
    String sign(String text) {
        byte[] hash = Hmac.sha256(secret).doFinal(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    /** Compares a candidate with the token in constant time. */
    public boolean matches(String candidate) {
        return MessageDigest.isEqual(secret, candidate.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether the value of an {@code Authorization} header is this token with the scheme {@code Bearer}. */
    public boolean isBearerOf(@Nullable String authorization) {
        return authorization != null
                && authorization.startsWith(BEARER_PREFIX)
                && matches(authorization.substring(BEARER_PREFIX.length()));
    }
}
