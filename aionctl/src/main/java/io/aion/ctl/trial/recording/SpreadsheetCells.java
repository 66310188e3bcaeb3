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

/** Numbers, truth values and times as spreadsheets and people write them. Each method throws {@link IllegalArgumentException} rather than guess. */
final class SpreadsheetCells {

    /** The number in a cell, by the decimal mark with which it is read. A 0 before other digits makes it a text. */
    private static final Map<Character, Pattern> NUMBERS = Map.of('.', number('.', ','), ',', number(',', '.'));

    private static final Map<String, String> WORDS = Map.of(
            "WAHR", "true", "FALSCH", "false", "VRAI", "true", "FAUX", "false", "VERDADERO", "true", "FALSO", "false");
    private static final Pattern DAY_FIRST = Pattern.compile("^(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})");
    private static final Pattern TIME = Pattern.compile(
            "(?i)(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)[T ]+(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)? ?(Z|UTC|[-+][\\d:]+)?");
    private static final Pattern AROUND = Pattern.compile("^\\h+|\\h+$");

    private SpreadsheetCells() {}

    /** Without the spaces around it, also those that don't break. */
    static String trimmed(String cell) {
        return AROUND.matcher(cell).replaceAll("");
    }

    /** The decimal marks with which the cell is a number: both for 12 and for 1,234. */
    static List<Character> marks(String cell) {
        return Stream.of('.', ',')
                .filter(mark -> NUMBERS.get(mark) instanceof Pattern form
                        && form.matcher(cell).matches())
                .toList();
    }

    /**
     * The cell as {@link CsvValues} reads it.
     *
     * @param tableMark the decimal mark of the table, if its other numbers show one
     */
    static String plain(String cell, Supplier<Optional<Character>> tableMark) {
        List<Character> marks = marks(cell);
        if (marks.isEmpty()) {
            return WORDS.getOrDefault(cell, cell);
        }
        char mark = marks.size() == 1 || !(cell.contains(".") || cell.contains(","))
                ? marks.getFirst()
                : tableMark
                        .get()
                        .orElseThrow(
                                () -> new IllegalArgumentException(
                                        cell
                                                + " may have a decimal mark or one between thousands; add a 0 to its decimals, or remove the mark"));
        return cell.replace('−', '-').replaceAll("[^-+0-9eE" + mark + "]", "").replace(mark, '.');
    }

    /** @param zone of a time without an offset */
    static Instant time(String cell, Optional<ZoneId> zone) {
        Matcher time = TIME.matcher(DAY_FIRST.matcher(cell).replaceFirst("$3-$2-$1"));
        String wanted = "at must be a time with its zone, such as 2026-01-31T10:20:30Z, not '" + cell + "'";
        if (!time.matches()) {
            throw new IllegalArgumentException(wanted);
        }
        int[] parts = IntStream.rangeClosed(1, 6)
                .map(i -> time.group(i) == null ? 0 : Integer.parseInt(time.group(i)))
                .toArray();
        int nanos = time.group(7) == null ? 0 : Integer.parseInt((time.group(7) + "00000000").substring(0, 9));
        try {
            ZoneId its = time.group(8) == null
                    ? zone.orElseThrow(() -> new IllegalArgumentException(wanted + "; or give services.yml a timeZone"))
                    : ZoneId.of(time.group(8).toUpperCase(Locale.ROOT));
            return LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], nanos)
                    .atZone(its)
                    .toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(wanted, e);
        }
    }

    private static Pattern number(char decimal, char thousands) {
        return Pattern.compile(
                "[-−]?(?:0|[1-9]\\d*|[1-9]\\d{0,2}(?:[%c'’\\h]\\d{3}){1,2})(?:[%c]\\d+)?(?:[eE][-+]?\\d+)?"
                        .formatted(thousands, decimal));
    }
}
