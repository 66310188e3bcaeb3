package io.aion.services.shape;

import io.aion.text.TextRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a value in a configuration file. The parser, its suggestions, the JSON Schema and the reference
 * documentation are derived from these types.
 */
public sealed interface Shape {

    /** Returns a description of the type for messages. */
    String describe();

    /** {@code yes} or {@code no}, in YAML 1.1's spellings. */
    record Bool() implements Shape {
        @Override
        public String describe() {
            return "yes or no";
        }
    }

    /**
     * An integer within a range.
     *
     * @param rangeReason the reason for the range, shown as a hint
     * @param unitMillis for a duration, its unit in milliseconds, such as 1000 for seconds. The user may then also
     *     write {@code 5m}. 0 if the number is not a duration
     */
    record WholeNumber(long min, long max, String rangeReason, long unitMillis) implements Shape {
        public WholeNumber(long min, long max, String rangeReason) {
            this(min, max, rangeReason, 0);
        }

        @Override
        public String describe() {
            return "a whole number from " + min + " to " + max;
        }
    }

    /** A string, taken exactly as written. */
    record Text(TextRule rule) implements Shape {
        @Override
        public String describe() {
            return rule.description();
        }
    }

    /** A scalar of any type. Quotes make it a string. */
    record Scalar(boolean nullable) implements Shape {
        @Override
        public String describe() {
            return nullable ? "a text, a number, true, false or null" : "a text, a number, true or false";
        }
    }

    /** One of a fixed set of words. */
    record Choice(List<String> words) implements Shape {
        public Choice {
            words = List.copyOf(words);
        }

        @Override
        public String describe() {
            return "one of " + String.join(", ", words);
        }
    }

    /**
     * A list. Messages show {@code example} as a sample of valid YAML.
     *
     * @param allowsBareItem whether a single text may stand for a list of one
     */
    record ListOf(Shape itemShape, int maxEntries, String example, boolean allowsBareItem) implements Shape {
        public ListOf(Shape itemShape, int maxEntries, String example) {
            this(itemShape, maxEntries, example, false);
        }

        @Override
        public String describe() {
            return "a list";
        }
    }

    /**
     * A mapping with user-defined names.
     *
     * @param textAlternative a string that may replace the mapping, such as the path of a file with the entries, or {@code null}
     */
    record MapOf(
            TextRule nameRule,
            Shape valueShape,
            int maxEntries,
            String example,
            @Nullable Text textAlternative) implements Shape {
        public MapOf(TextRule nameRule, Shape valueShape, int maxEntries, String example) {
            this(nameRule, valueShape, maxEntries, example, null);
        }

        @Override
        public String describe() {
            return "a mapping of names to values"
                    + (textAlternative == null ? "" : ", or " + textAlternative.describe());
        }
    }

    /**
     * A mapping with predefined keys.
     *
     * @param title its name in messages, such as "a port"
     * @param strict whether an unknown key is an error, because ignoring it would be harmful
     * @param patternKey the definition of further allowed keys, or {@code null}. Its name is a regular expression that
     *     those keys must match
     */
    record Group(
            String title,
            List<Key> keys,
            boolean strict,
            KeyHints hints,
            @Nullable Key patternKey) implements Shape {
        public Group {
            keys = List.copyOf(keys);
        }

        public Group(String title, List<Key> keys, boolean strict, KeyHints hints) {
            this(title, keys, strict, hints, null);
        }

        public Group(String title, List<Key> keys, boolean strict) {
            this(title, keys, strict, KeyHints.NONE);
        }

        public Group(String title, List<Key> keys) {
            this(title, keys, false);
        }

        /**
         * Returns a copy that accepts further keys. The name of the given key is a regular expression that those keys
         * must match.
         */
        public Group withPatternKey(Key pattern) {
            return new Group(title, keys, strict, hints, pattern);
        }

        @Override
        public String describe() {
            return "a mapping with the keys of " + title;
        }
    }
}
