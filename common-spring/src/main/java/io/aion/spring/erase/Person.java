package io.aion.spring.erase;

import io.aion.spring.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * A person whose ID nobody writes down: it is found again by a keyed hash (HMAC-SHA-256). Without the key, an ID can't be guessed from it.
 *
 * @param key with which the hash was made
 * @param hash of the ID
 * @param length of the ID in characters, so that few texts have to be hashed
 * @param fields of the metadata that name a person; keys with dots between them, a dot in a key written {@code %2E}
 */
public record Person(String key, String hash, int length, List<String> fields) {

    /** Characters of an ID. */
    public static final int LONGEST = 256;

    public Person {
        fields = List.copyOf(fields);
    }

    /** The person with that ID. */
    public static Person of(String key, String id, List<String> fields) {
        return new Person(key, hash(mac(key), id), id.length(), fields);
    }

    /** A key made from another one and a text. It tells nothing of that one. */
    public static String derivedKey(String key, String text) {
        return hash(mac(key), text);
    }

    /** Tells one key from another, and says nothing of it. */
    public static String keyMark(String key) {
        return hash(mac(key), "").substring(0, 8);
    }

    /** Shows neither key nor hash. */
    @Override
    public String toString() {
        return "Person[***]";
    }

    /** Whether one of these fields has a value that passes the test. */
    public static boolean isNamed(Map<String, ?> metadata, List<String> fields, Predicate<String> id) {
        return fields.stream().anyMatch(field -> has(metadata, field.split("\\.", -1), 0, id));
    }

    private static boolean has(@Nullable Object value, String[] keys, int depth, Predicate<String> id) {
        return switch (value) {
            case null -> false;
            case Collection<?> values -> values.stream().anyMatch(one -> has(one, keys, depth, id));
            case Map<?, ?> map -> depth < keys.length && has(map.get(plain(keys[depth])), keys, depth + 1, id);
            default -> depth == keys.length && id.test(value.toString());
        };
    }

    private static String plain(String key) {
        return key.replace("%2E", ".").replace("%25", "%");
    }

    private static Mac mac(String key) {
        return Hmac.sha256(key.getBytes(StandardCharsets.UTF_8));
    }

    private static String hash(Mac mac, String text) {
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Looks for the person. For one thread. */
    public final class Search {

        private final Mac mac = mac(key);
        private final byte[] wanted = hash.getBytes(StandardCharsets.US_ASCII);

        /** Whether one of the fields has the ID. Of a list, one value is enough; a number is the text of its digits. */
        public boolean in(Map<String, ?> metadata) {
            return isNamed(metadata, fields, this::is);
        }

        /** Whether a text has the ID as a whole word: no letter or digit goes on before or behind it. */
        public boolean in(String text) {
            for (int begin = 0; begin + length <= text.length(); begin++) {
                if (ends(text, begin) && ends(text, begin + length) && is(text.substring(begin, begin + length))) {
                    return true;
                }
            }
            return false;
        }

        private static boolean ends(String text, int at) {
            return at == 0
                    || at == text.length()
                    || !Character.isLetterOrDigit(text.charAt(at - 1))
                    || !Character.isLetterOrDigit(text.charAt(at));
        }

        private boolean is(String text) {
            return text.length() == length
                    && MessageDigest.isEqual(hash(mac, text).getBytes(StandardCharsets.US_ASCII), wanted);
        }
    }
}
