package io.aion.send.trust;

import io.aion.spring.RandomText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The code that an operator copies from one device to another in order to join them.
 *
 * @param host the inviting device's address. It is only a hint, because the secret authenticates the device
 * @param secret 16 characters that encode 80 random bits. That resists brute force, even by someone who has observed a
 *     handshake
 */
record JoinCode(String host, int port, String secret) {

    private static final int SECRET_LENGTH = 16;
    private static final int GROUP_LENGTH = 4;
    /** Crockford's Base32, which omits the easily confused letters I, L, O and U. */
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int DEFAULT_PORT = 11_012;
    /** Matches {@code HOST[:PORT]/SECRET}, with an IPv6 host in brackets. */
    private static final Pattern SYNTAX =
            Pattern.compile("(\\[[0-9A-Fa-f:.%]+]|[^:/\\[\\]]+)(?::([0-9]{1,5}))?/([^/]+)");

    static String newSecret() {
        return RandomText.of(ALPHABET, SECRET_LENGTH);
    }

    /**
     * Parses a typed code, ignoring spaces, and ignoring case and dashes in the secret.
     *
     * @throws IllegalArgumentException with a message for the user, if the code is malformed
     */
    static JoinCode parse(String text) {
        Matcher matcher = SYNTAX.matcher(text.replaceAll("\\s", ""));
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "a join code must look like 192.168.1.20:11012/7K3M-9QXT-2BVN-RH5C; 'aionctl device invite' prints one");
        }
        // Crockford's Base32 reads O as 0, and I and L as 1.
        String secret = matcher.group(3)
                .replace("-", "")
                .toUpperCase(Locale.ROOT)
                .replace('O', '0')
                .replace('I', '1')
                .replace('L', '1');
        if (secret.length() != SECRET_LENGTH || !secret.chars().allMatch(letter -> ALPHABET.indexOf(letter) >= 0)) {
            throw new IllegalArgumentException("the text after the '/' in a join code must have " + SECRET_LENGTH
                    + " letters and digits (never the letter U), but it is '" + matcher.group(3) + "'");
        }
        int port = matcher.group(2) == null ? DEFAULT_PORT : Integer.parseInt(matcher.group(2));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port in a join code must be 1 to 65535, not " + port);
        }
        return new JoinCode(matcher.group(1).replaceAll("[\\[\\]]", ""), port, secret);
    }

    /** Formats the code for display, with a dash after every fourth character of the secret. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port + "/"
                + secret.replaceAll("(.{" + GROUP_LENGTH + "})(?!$)", "$1-");
    }
}
