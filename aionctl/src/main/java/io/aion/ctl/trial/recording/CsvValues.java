package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts between a JSON value and a CSV cell. Values other than strings are written as JSON. A string gets a leading
 * apostrophe if a spreadsheet or AION would otherwise misread it.
 */
final class CsvValues {

    /**
     * Matches a string that is empty, looks like a formula ({@code =A1}), JSON, a keyword or a number, or starts with
     * an apostrophe, tab or carriage return.
     */
    private static final Pattern NEEDS_ESCAPE = Pattern.compile(
            "(?is)|\\s*[-=+@].*|['\\[{\t\r].*|true|false|null|\\s*(?:\\d+\\.?\\d*|\\.\\d+)(?:e[-+]?\\d+)?\\s*");

    private static final Pattern JSON_VALUE =
            Pattern.compile("(?s)[\\[{].*|-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][-+]?\\d+)?");
    /** Case-insensitive, because spreadsheets save these words in upper case. */
    private static final Pattern KEYWORD = Pattern.compile("(?i)true|false|null");

    private CsvValues() {}

    static String format(Json value) {
        if (value instanceof Json.Text(String text)) {
            return NEEDS_ESCAPE.matcher(text).matches()
                            || !SpreadsheetCells.possibleDecimalSeparators(text).isEmpty()
                    ? "'" + text
                    : text;
        }
        return JsonWriter.compact(value);
    }

    /**
     * Parses a cell. An empty cell means that the field is absent.
     *
     * @throws IllegalArgumentException if the cell starts like JSON but is invalid
     */
    static Optional<Json> parse(String cell) {
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        if (KEYWORD.matcher(cell).matches()) {
            return Optional.of(JsonReader.read(cell.toLowerCase(Locale.ROOT)));
        }
        return Optional.of(JSON_VALUE.matcher(cell).matches() ? JsonReader.read(cell) : Json.of(parseString(cell)));
    }

    /** Reads a cell as a string, removing a leading apostrophe. */
    static String parseString(String cell) {
        return cell.startsWith("'") ? cell.substring(1) : cell;
    }
}
