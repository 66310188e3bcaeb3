package io.aion.spring.erase;

import io.aion.spring.Hmac;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a person for an erasure by a keyed hash (HMAC-SHA-256), so that the ID itself is never stored. The ID
 * cannot be guessed without the key.
 *
 * @param key the hash key
 * @param hash the hash of the ID
 * @param length the length of the ID in characters, so that a search needs to hash only texts of this length
 * @param fields the metadata fields that identify a person, as dotted paths; a dot within a key is {@code %2E}
 */
public record Person(String key, String hash, int length, List<String> fields) {

    /** The maximum length of an ID. */
    public static final int MAX_LENGTH = 256;

    /** The field in which a health alert quotes a microservice's error. */
    public static final String HEALTH_ALERT_REASON = "trouble.reason";

    /** The field in which each output of an alarm repeats values of the kanban that raised it. */
    public static final String ALARM_TEXT = "alarm.text";

    private static final Set<String> TEXT_FIELDS = Set.of(HEALTH_ALERT_REASON, ALARM_TEXT);

    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|[\"\\\\/bfnrt])");

    public Person {
        fields = List.copyOf(fields);
    }

    /** Hashes a person's ID. */
    public static Person of(String key, String id, List<String> fields) {
        return new Person(key, hash(mac(key), id), id.length(), fields);
    }

    /** Derives a key from another key and a text, without revealing the original key. */
    public static String derivedKey(String key, String text) {
        return hash(mac(key), text);
    }

    /** Returns a short hash that identifies a key without revealing it. */
    public static String fingerprint(String key) {
        return hash(mac(key), "").substring(0, 8);
    }

    /** Hides the key and the hash. */
    @Override
    public String toString() {
        return "Person[***]";
    }

    /**
     * Returns whether one of the fields has a value that matches the predicate. If a field holds an object, every value
     * and key in it counts, such as in a window's {@code {last: ID, seconds: {ID: 3}}}. A window's {@code count} doesn't.
     */
    public static boolean anyFieldMatches(Map<String, ?> metadata, List<String> fields, Predicate<Object> predicate) {
        return fields.stream().anyMatch(field -> matchesAtPath(metadata, field.split("\\.", -1), 0, predicate));
    }

    /** Follows the keys from index {@code depth} on through nested maps, and tests the value at the end. */
    private static boolean matchesAtPath(
            @Nullable Object value, String[] keys, int depth, Predicate<Object> predicate) {
        return switch (value) {
            case null -> false;
            case Collection<?> values -> values.stream().anyMatch(item -> matchesAtPath(item, keys, depth, predicate));
            case Map<?, ?> map
            when depth < keys.length -> matchesAtPath(map.get(unescape(keys[depth])), keys, depth + 1, predicate);
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .filter(entry -> !entry.getKey().equals("count"))
                        .anyMatch(entry -> predicate.test(entry.getKey())
                                || matchesAtPath(entry.getValue(), keys, depth, predicate));
            default -> depth == keys.length && predicate.test(value);
        };
    }

    /** Returns whether the condition holds for the text, or for the text without up to three levels of JSON escapes. */
    public static boolean matchesRawOrUnescaped(String text, Predicate<String> condition) {
        return Stream.iterate(text, Objects::nonNull, Person::withoutJsonEscapes)
                .limit(4)
                .anyMatch(condition);
    }

    /** Returns null if the text has no escapes. */
    private static @Nullable String withoutJsonEscapes(String text) {
        String plain = text.indexOf('\\') < 0
                ? text
                : JSON_ESCAPE
                        .matcher(text)
                        .replaceAll(escape -> Matcher.quoteReplacement(
                                escape.group(1) != null
                                        ? Character.toString(Integer.parseInt(escape.group(1), 16))
                                        : escape.group().equals("\\/")
                                                ? "/"
                                                : escape.group().translateEscapes()));
        return plain.equals(text) ? null : plain;
    }

    private static String unescape(String key) {
        return key.replace("%2E", ".").replace("%25", "%");
    }

    private static Mac mac(String key) {
        return Hmac.sha256(key.getBytes(StandardCharsets.UTF_8));
    }

    private static String hash(Mac mac, String text) {
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Searches data for this person's ID. Not thread-safe. */
    public final class Search {

        private final List<String> textFields =
                fields.stream().filter(TEXT_FIELDS::contains).toList();
        private final Mac mac = mac(key);
        private final byte[] expectedHash = hash.getBytes(StandardCharsets.US_ASCII);

        /**
         * Returns whether one of the fields equals the ID. In a list, any element may match. A number matches by its
         * value, so 4711.0 is the ID {@code 4711} or {@code 004711}. {@link #HEALTH_ALERT_REASON} and
         * {@link #ALARM_TEXT} are sentences, which match if they contain the ID as a whole word.
         */
        public boolean isFoundIn(Map<String, ?> metadata) {
            return anyFieldMatches(metadata, fields, value -> spellings(value).anyMatch(this::isId))
                    || anyFieldMatches(
                            metadata, textFields, value -> matchesRawOrUnescaped(value.toString(), this::isFoundIn));
        }

        /**
         * Returns whether the text contains the ID as a whole word, without an adjacent letter or digit. In scripts
         * such as Japanese, a word may end after any character.
         */
        public boolean isFoundIn(String text) {
            for (int start = 0; start + length <= text.length(); start++) {
                if (isWordBoundary(text, start)
                        && isWordBoundary(text, start + length)
                        && isId(text.substring(start, start + length))) {
                    return true;
                }
            }
            return false;
        }

        /** Only the ID's hash and length are known, so a number is written in each way that has this length. */
        private Stream<String> spellings(Object value) {
            if (!(value instanceof Number number) || !Double.isFinite(number.doubleValue())) {
                return Stream.of(value.toString());
            }
            String plain =
                    new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
            String zeros = "0".repeat(Math.max(0, length - plain.length()));
            return Stream.of(
                    number.toString(),
                    zeros + plain,
                    plain + (plain.contains(".") ? zeros : zeros.replaceFirst("0", ".")));
        }

        private static boolean isWordBoundary(String text, int index) {
            return index == 0
                    || index == text.length()
                    || !continuesWord(text.charAt(index - 1))
                    || !continuesWord(text.charAt(index));
        }

        private static boolean continuesWord(char character) {
            return switch (Character.UnicodeScript.of(character)) {
                // These scripts have no spaces between words, or attach grammatical endings directly to a name.
                case HAN, HIRAGANA, KATAKANA, HANGUL, THAI, LAO, KHMER, MYANMAR -> false;
                // Unicode's COMMON script contains the digits, but also letters such as the long vowel mark at the end
                // of a katakana word. Only the digits continue a word.
                case COMMON -> Character.isDigit(character);
                default -> Character.isLetterOrDigit(character);
            };
        }

        private boolean isId(String text) {
            return text.length() == length
                    && MessageDigest.isEqual(hash(mac, text).getBytes(StandardCharsets.US_ASCII), expectedHash);
        }
    }
}
