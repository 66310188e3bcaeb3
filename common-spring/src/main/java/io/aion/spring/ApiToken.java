package io.aion.spring;

import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** The secret in {@code AION_HOME/token}: whoever can read that file may change what runs here. */
public final class ApiToken {

    static final String VIEWER = "Viewer ";

    private static final int BYTES = 32;

    private final byte[] secret;

    private ApiToken(String secret) {
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the token of this home, and makes one where there is none yet. */
    public static ApiToken of(AionHome home) {
        try {
            Files.createDirectories(home.root());
            byte[] random = new byte[BYTES];
            new SecureRandom().nextBytes(random);
            byte[] fresh = (HexFormat.of().formatHex(random) + "\n").getBytes(StandardCharsets.UTF_8);
            return new ApiToken(
                    TextEncoding.text(FirstFile.of(home.token(), fresh)).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the token file " + home.token() + " can't be made or read; the user that runs AION must own "
                            + home.root(),
                    e);
        }
    }

    /** The header {@code Authorization} with which a service of this AION calls another one. */
    public String authorization() {
        return "Bearer " + new String(secret, StandardCharsets.UTF_8);
    }

    /** The same for a call on behalf of a viewer. It gets past the sign-in, but changes nothing and sees no secrets. */
    public String viewerAuthorization() {
        return VIEWER + new String(secret, StandardCharsets.UTF_8);
    }

    /** What only a service of this AION can make of a text. */
    String proof(String text) {
        byte[] hash = Hmac.sha256(secret).doFinal(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    /** Whether this is the token; takes the same time for every answer. */
    public boolean matches(String candidate) {
        return MessageDigest.isEqual(secret, candidate.getBytes(StandardCharsets.UTF_8));
    }
}
