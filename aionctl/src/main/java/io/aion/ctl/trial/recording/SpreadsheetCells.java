package io.aion.ctl.trial.recording;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses numbers, booleans and times in the regional formats of spreadsheets. An ambiguous number, or a time whose zone
 * is unknown, causes an {@link IllegalArgumentException}.
 */
final class SpreadsheetCells {

    /** The number pattern for each decimal separator. Digits with a leading zero, such as 007, are text. */
    private static final Map<Character, Pattern> NUMBER_PATTERNS =
            Map.of('.', numberPattern('.', ','), ',', numberPattern(',', '.'));

    private static final Map<String, String> LOCALIZED_BOOLEANS = Map.of(
            "WAHR", "true", "FALSCH", "false", "VRAI", "true", "FAUX", "false", "VERDADERO", "true", "FALSO", "false");
    private static final Pattern DAY_FIRST_DATE = Pattern.compile("^(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})");
    /**
     * Matches times such as {@code 2026/1/31 10:20:30,5 +09:00}. Groups 1 to 6 are year to second, 7 the fraction, and
     * 8 the zone.
     */
    private static final Pattern TIME = Pattern.compile(
            "(?i)(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)[T ]+(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)? ?(Z|UTC|[-+][\\d:]+)?");

    private static final Pattern OUTER_SPACES = Pattern.compile("^\\h+|\\h+$");

    private SpreadsheetCells() {}

    /** Trims spaces, including non-breaking ones. */
    static String trim(String cell) {
        return OUTER_SPACES.matcher(cell).replaceAll("");
    }

    /**
     * Returns each decimal separator (point or comma) with which the cell is a valid number. For example, 12 and 1,234
     * are valid with both, and 1,5 only with the comma.
     */
    static List<Character> possibleDecimalSeparators(String cell) {
        return Stream.of('.', ',')
                .filter(separator -> NUMBER_PATTERNS.get(separator) instanceof Pattern pattern
                        && pattern.matcher(cell).matches())
                .toList();
    }

    /**
     * Normalizes a cell to the format that {@link CsvValues} reads.
     *
     * @param fileSeparator supplies the decimal separator that the file's other numbers use, if known
     */
    static String normalize(String cell, Supplier<Optional<Character>> fileSeparator) {
        List<Character> separators = possibleDecimalSeparators(cell);
        if (separators.isEmpty()) {
            return LOCALIZED_BOOLEANS.getOrDefault(cell, cell);
        }
        // A number such as 1,234 is ambiguous, so the file's other numbers decide.
        char separator = separators.size() == 1 || !(cell.contains(".") || cell.contains(","))
                ? separators.getFirst()
                : fileSeparator
                        .get()
                        .orElseThrow(() -> new IllegalArgumentException(cell
                                + " is ambiguous: its separator could mark decimals or thousands. If it marks decimals, add a trailing 0 to the number. If it marks thousands,"
                                + " remove the separator"));
        // Remove the thousands separators, and use an ASCII minus and a decimal point.
        return cell.replace('−', '-')
                .replaceAll("[^-+0-9eE" + separator + "]", "")
                .replace(separator, '.');
    }

    /** Parses a date and time. {@code zone} applies if the cell has no offset. */
    static Instant parseTime(String cell, Optional<ZoneId> zone) {
        Matcher matcher = TIME.matcher(DAY_FIRST_DATE.matcher(cell).replaceFirst("$3-$2-$1"));
        String error = "'at' must be a time with its zone, such as 2026-01-31T10:20:30Z, not '" + cell + "'";
        if (!matcher.matches()) {
            throw new IllegalArgumentException(error);
        }
        int[] parts = IntStream.rangeClosed(1, 6)
                .map(i -> matcher.group(i) == null ? 0 : Integer.parseInt(matcher.group(i)))
                .toArray();
        // Pad the fraction to nine digits.
        int nanos = matcher.group(7) == null ? 0 : Integer.parseInt((matcher.group(7) + "00000000").substring(0, 9));
        try {
            ZoneId cellZone = matcher.group(8) == null
                    ? zone.orElseThrow(
                            () -> new IllegalArgumentException(error + ". Alternatively, set timeZone in services.yml"))
                    : ZoneId.of(matcher.group(8).toUpperCase(Locale.ROOT));
            return LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], nanos)
                    .atZone(cellZone)
                    .toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(error, e);
        }
    }

    /**
     * Builds a pattern for numbers such as {@code -1,234.5e3}. Apostrophes and spaces may also separate thousands. A
     * number may have at most two thousands separators.
     */
    private static Pattern numberPattern(char decimal, char thousands) {
        return Pattern.compile(
                "[-−]?(?:0|[1-9]\\d*|[1-9]\\d{0,2}(?:[%c'’\\h]\\d{3}){1,2})(?:[%c]\\d+)?(?:[eE][-+]?\\d+)?"
                        .formatted(thousands, decimal));
    }
}
