package io.aion.rules;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds a tag (a named machine value) in a reading, which is the metadata of a kanban from a machine. The tag is a
 * field, a path into an object or a list, or one bit of an integer (a PLC word).
 *
 * @param tag the name as written in the file of alarm limits
 * @param field the field name under which connectors send the tag
 * @param word the containing word if the name selects a bit, as in {@code faults.3}, {@code faults bit 3} or
 *     {@code faults.%X3}; otherwise null
 * @param bit the bit number; 0 is the least significant
 * @param mayBeIndex whether the number follows a plain dot, and so may also be a list index
 */
public record TagPath(String tag, String field, @Nullable TagPath word, int bit, boolean mayBeIndex) {

    private static final Pattern BIT_SELECTOR = Pattern.compile("(?i)(.*[^ ,])(\\.|\\.%?x|/|[ .,]+bit ?)([0-9]{1,5})");
    /** Matches bits 10 to 15 of a Mitsubishi word device, such as {@code D100.A}, which are written in hexadecimal. */
    private static final Pattern HEX_BIT_SELECTOR =
            Pattern.compile("(?i)((?:S?[DW]|Z?R|U\\w+\\\\G)\\d\\p{XDigit}*)\\.([A-F])");

    /**
     * The width of each word in an array. As in Siemens WinCC, bits are numbered across the array, so bit 17 is bit 1
     * of the second word.
     */
    private static final int WORD_BITS = 16;

    private static final Limit.Unknown NO_SUCH_BIT = new Limit.Unknown("the tag's value does not contain this bit");

    /** Parses the name of a tag. */
    public static TagPath of(String tag) {
        Matcher hex = HEX_BIT_SELECTOR.matcher(tag);
        if (hex.matches()) {
            return new TagPath(tag, Limit.fieldOf(tag), of(hex.group(1)), Integer.parseInt(hex.group(2), 16), true);
        }
        Matcher matcher = BIT_SELECTOR.matcher(tag);
        return matcher.matches()
                ? new TagPath(
                        tag,
                        Limit.fieldOf(tag),
                        of(matcher.group(1).intern()),
                        Integer.parseInt(matcher.group(3)),
                        matcher.group(2).equals("."))
                : new TagPath(tag, Limit.fieldOf(tag), null, 0, false);
    }

    /** Returns the path for a tag that has this very name, and therefore is not a bit of another tag. */
    TagPath withoutWord() {
        return word == null ? this : new TagPath(tag, field, null, 0, false);
    }

    /** Returns the tag's value, {@link Limit#NULL_VALUE} if that value is null, or null if the reading lacks the tag. */
    @Nullable
    Object valueIn(Map<String, @Nullable Object> metadata) {
        if (metadata.containsKey(field)) {
            return Objects.requireNonNullElse(metadata.get(field), Limit.NULL_VALUE);
        }
        return partIn(metadata);
    }

    /** Like {@link #valueIn}, for a reading that is known to have no field with the tag's whole name. */
    @Nullable
    Object partIn(Map<String, @Nullable Object> metadata) {
        if (word != null && bit < Long.SIZE && metadata.get(word.field) instanceof Long wordValue) {
            return (wordValue >> bit & 1) == 1; // the usual case, which runs for each bit of each reading
        }
        Object wordContent = word == null ? null : word.valueIn(metadata);
        if (wordContent == null || wordContent instanceof Map || (mayBeIndex && wordContent instanceof List)) {
            // The name selects no bit, or its word is absent, an object or an indexed list. Read the name as a nested
            // path.
            return readNestedPath(metadata);
        }
        if (wordContent instanceof List<?> list) {
            // A list holds either integers (words) or one boolean for each bit. It holds words if its first element is
            // a number. Only otherwise is the list searched for a boolean, which is slower.
            boolean holdsWords = list.isEmpty() || list.getFirst() instanceof Number;
            int bitsPerElement = !holdsWords && (list.contains(true) || list.contains(false)) ? 1 : WORD_BITS;
            return bit / bitsPerElement < list.size()
                    ? bitOf(list.get(bit / bitsPerElement), bit % bitsPerElement, WORD_BITS)
                    : NO_SUCH_BIT;
        }
        return bitOf(wordContent, bit, Long.SIZE);
    }

    /** Returns the quality problem that the connector reported for the tag, or null. */
    @Nullable
    Object faultIn(Map<String, @Nullable Object> faults) {
        Object fault = faults.getOrDefault(field, faults.get(tag));
        return fault == null && word != null ? word.faultIn(faults) : fault;
    }

    /**
     * Returns one bit of a number as a boolean, or {@link #NO_SUCH_BIT} if the number is not an exact integer of this width.
     * Returns any other value unchanged, and null as {@link Limit#NULL_VALUE}.
     */
    private static Object bitOf(@Nullable Object wordContent, int bit, int width) {
        if (!(wordContent instanceof Number number)) {
            return Objects.requireNonNullElse(wordContent, Limit.NULL_VALUE);
        }
        long bits = number.longValue();
        // A double represents integers exactly only up to 2^53.
        boolean isExactInteger =
                !(number instanceof Double doubleValue) || (doubleValue == bits && Math.abs(doubleValue) <= 0x1p53);
        boolean fitsWidth = width == Long.SIZE || Math.abs(bits) >> width == 0;
        return isExactInteger && fitsWidth && bit < width ? (Object) ((bits >> bit & 1) == 1) : NO_SUCH_BIT;
    }

    /**
     * Reads the tag as a nested path such as {@code motor.speed}. If {@code motor} is null, the tag counts as null too.
     */
    private @Nullable Object readNestedPath(Map<String, @Nullable Object> metadata) {
        // A field name has no dots. A tag that equals its field name and has no index is therefore not a nested path.
        if (field.equals(tag) && tag.indexOf('[') < 0) {
            return null;
        }
        int end = 0;
        while (end < tag.length() && tag.charAt(end) != '.' && tag.charAt(end) != '[') {
            end++;
        }
        // Check the first segment before following the path, which is slow. In a partial reading, most tags are absent.
        String firstSegment = tag.substring(0, end);
        if (!metadata.containsKey(firstSegment) && !metadata.containsKey(tag)) {
            return null;
        }
        return Metadata.has(metadata, tag)
                ? Objects.requireNonNullElse(Metadata.get(metadata, tag), Limit.NULL_VALUE)
                : metadata.get(firstSegment) == null ? Limit.NULL_VALUE : null;
    }
}
