package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Functions;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replacements for the string functions in which the library follows Java instead of JSONata's reference
 * implementation. Null stands for undefined.
 */
public final class TextFunctions {

    private static final Pattern NUMBER = Pattern.compile("[-+]?(?:[0-9]++\\.?[0-9]*+|\\.[0-9]++)(?:[eE][-+]?[0-9]+)?");
    private static final Map<String, Integer> RADIX_BY_PREFIX = Map.of("0x", 16, "0o", 8, "0b", 2);

    /**
     * The pictures (JSONata's format patterns) that Java's DecimalFormat interprets correctly: groups of equal size as
     * in {@code 0,000.00}, and an exponent only after mandatory digits as in {@code 0.00e0}.
     */
    private static final Pattern SUPPORTED_PICTURE =
            Pattern.compile("[^#0.,]*(?:0+(?:\\.0+#*)?e0+|0*(?:(,0+)\\1*)?(?:\\.0*)?)[^#0.,]*");

    /** Matches the text between a URL's separators. */
    private static final Pattern TEXT_BETWEEN_SEPARATORS = Pattern.compile("[^;/?:@&=+$,#]+");

    private static final Pattern ESCAPED_SEPARATOR = Pattern.compile("(?i)%(2[346BCF]|3[ABDF]|40)");

    private TextFunctions() {}

    /** Implements {@code $string}. As in the reference implementation, numbers below 1e21 get no positive exponent. */
    public static @Nullable String string(@Nullable Object value, @Nullable Boolean pretty) {
        String text = Functions.string(value, pretty);
        return value instanceof Double number && text.contains("e+") && Math.abs(number) < 1e21
                ? new BigDecimal(text).toPlainString()
                : text;
    }

    /** Implements {@code $number}. The library's version would read "72F" as 72, and "NaN" as undefined. */
    public static @Nullable Number number(@Nullable Object value) {
        if (value instanceof String text && !NUMBER.matcher(text.trim()).matches()) {
            if (text.length() > 2
                    && RADIX_BY_PREFIX.get(text.substring(0, 2).toLowerCase(Locale.ROOT)) instanceof Integer radix) {
                return Long.parseLong(text.substring(2), radix);
            }
            throw new UncomputableException(
                    "$number could not convert its argument; it needs a numeric text such as -12.5");
        }
        return Functions.number(value);
    }

    /** Implements {@code $formatNumber}, rejecting the pictures that the library would format incorrectly. */
    public static @Nullable String formatNumber(
            @Nullable Number value, String picture, @Nullable Map<String, String> options) {
        if (value == null) {
            return null;
        }
        Map<String, String> symbols = options == null ? Map.of() : options;
        String[] pictures = picture.split(Pattern.quote(symbols.getOrDefault("pattern-separator", ";")), -1);
        if (pictures.length > 2 || !Stream.of(pictures).allMatch(part -> isSupported(part, symbols))) {
            throw new UncomputableException(
                    "$formatNumber does not support this format string; use one such as 0.0, #,##0.00 or 0.00e0");
        }
        BigDecimal exact = new BigDecimal(value.toString());
        // A second picture, if present, applies to negative numbers.
        return pictures.length == 2 && exact.signum() < 0
                ? Functions.formatNumber(exact.abs(), pictures[1], options)
                : Functions.formatNumber(exact, pictures[0], options);
    }

    /** Implements {@code $substring} by code points. */
    public static @Nullable String substring(@Nullable String text, Number start, @Nullable Number length) {
        if (text == null) {
            return null;
        }
        int size = text.codePointCount(0, text.length());
        int from = Math.clamp(start.longValue() + (start.longValue() < 0 ? size : 0), 0, size);
        int count = length == null ? size - from : Math.clamp(length.longValue(), 0, size - from);
        return text.substring(text.offsetByCodePoints(0, from), text.offsetByCodePoints(0, from + count));
    }

    /** Implements {@code $pad}. The library's version takes quadratic time. */
    public static @Nullable String pad(@Nullable String text, Number width, @Nullable String filler) {
        if (text == null) {
            return null;
        }
        String fillText = filler == null || filler.isEmpty() ? " " : filler;
        int paddingLength = Math.max(0, Math.abs(width.intValue()) - Functions.length(text));
        String padding =
                substring(fillText.repeat(Math.ceilDiv(paddingLength, Functions.length(fillText))), 0, paddingLength);
        return width.intValue() < 0 ? padding + text : text + padding;
    }

    /** Implements {@code $encodeUrl}, which leaves URL separators unencoded. */
    public static @Nullable String encodeUrl(@Nullable String url) {
        return url == null
                ? null
                : TEXT_BETWEEN_SEPARATORS.matcher(url).replaceAll(part -> Functions.encodeUrlComponent(part.group()));
    }

    /** Implements {@code $decodeUrl}, which leaves encoded separators encoded. */
    public static @Nullable String decodeUrl(@Nullable String url) {
        return url == null
                ? null
                // Escape the percent sign of each encoded separator, so that decoding restores the encoded form.
                : decodeUrlComponent(ESCAPED_SEPARATOR.matcher(url).replaceAll("%25$1"));
    }

    /** Implements {@code $decodeUrlComponent}, which does not decode a plus sign to a space. */
    public static @Nullable String decodeUrlComponent(@Nullable String text) {
        return text == null ? null : Functions.decodeUrlComponent(text.replace("+", "%2B"));
    }

    /** Translates a picture's custom symbols to the standard ones, and tests it against {@link #SUPPORTED_PICTURE}. */
    private static boolean isSupported(String picture, Map<String, String> symbols) {
        // If other separators are configured, '.' and ',' are ordinary text. A space replaces them for the check.
        Map<String, String> standardSymbols = new HashMap<>(Map.of(".", " ", ",", " "));
        standardSymbols.put(symbols.getOrDefault("grouping-separator", ","), ",");
        standardSymbols.put(symbols.getOrDefault("decimal-separator", "."), ".");
        standardSymbols.put(symbols.getOrDefault("zero-digit", "0"), "0");
        standardSymbols.put(symbols.getOrDefault("digit", "#"), "#");
        String translated = picture.codePoints()
                .mapToObj(Character::toString)
                .map(symbol -> standardSymbols.getOrDefault(symbol, symbol))
                .collect(Collectors.joining())
                .replaceAll("[1-9]", "0");
        // Without an exponent, optional digits (#) are checked like mandatory ones (0).
        String normalized = translated.contains("e0") ? translated : translated.replace('#', '0');
        return normalized.contains("0") && SUPPORTED_PICTURE.matcher(normalized).matches();
    }
}
