package io.aion.spring;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Creates random text that cannot be guessed, for secrets and IDs. */
public final class RandomText {

    private RandomText() {}

    /** Returns random bytes as lowercase hexadecimal digits, two for each byte. */
    public static String hex(int byteCount) {
        byte[] bytes = new byte[byteCount];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns {@code length} characters, each chosen at random from the alphabet. */
    public static String of(String alphabet, int length) {
        return new SecureRandom()
                .ints(length, 0, alphabet.length())
                .mapToObj(index -> alphabet.substring(index, index + 1))
                .collect(Collectors.joining());
    }
}
