package io.aion.services;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes the comment lines at the end of a {@code services.yml} that pin the version of each
 * {@linkplain ProgramFolders folder} for the workers. Because the pins are part of the file, they change atomically
 * with it and are stored with each revision.
 */
public final class ProgramPins {

    /** The pin of a folder that is not delivered, even if the master has it. */
    public static final String NONE = "none";

    /** The format of a version ID, which is the SHA-256 of the folder's manifest. */
    public static final Pattern VERSION_ID = Pattern.compile("[0-9a-f]{64}");

    private static final String HEADER =
            "# AION notes here which programs the workers run. Each apply renews these lines.";
    private static final String PIN_REGEX = "# program (" + VERSION_ID + "|" + NONE + ") ([^\\r\\n]+)";
    private static final Pattern PIN_LINE = Pattern.compile("(?md)^" + PIN_REGEX + "\\r?$");
    private static final Pattern HEADER_OR_PIN_LINE =
            Pattern.compile("(?md)^(?:" + Pattern.quote(HEADER) + "|" + PIN_REGEX + ")\\r?(?:\\n|\\z)");

    private ProgramPins() {}

    /** Returns the pinned ID or {@link #NONE} for each folder. */
    public static SortedMap<String, String> read(byte[] text) {
        SortedMap<String, String> pins = new TreeMap<>();
        PIN_LINE.matcher(new String(text, StandardCharsets.UTF_8))
                .results()
                .forEach(line -> pins.put(line.group(2), line.group(1)));
        return pins;
    }

    /** Removes the pins and leaves all other bytes unchanged, even if they are not valid UTF-8. */
    public static byte[] strip(byte[] text) {
        return HEADER_OR_PIN_LINE
                .matcher(new String(text, StandardCharsets.ISO_8859_1))
                .replaceAll("")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Replaces the pins of a UTF-8 text. */
    public static byte[] replace(byte[] text, Map<String, String> pins) {
        if (pins.isEmpty()) {
            return strip(text);
        }
        String withoutPins = new String(strip(text), StandardCharsets.UTF_8);
        String lineEnd = withoutPins.contains("\r\n") ? "\r\n" : "\n";
        return (withoutPins
                        + (withoutPins.endsWith("\n") ? "" : lineEnd)
                        + format(pins).replace("\n", lineEnd))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether two texts are equal apart from their pins and trailing white space. */
    public static boolean equalIgnoringPins(byte[] firstFile, byte[] secondFile) {
        String firstText = new String(strip(firstFile), StandardCharsets.ISO_8859_1);
        String secondText = new String(strip(secondFile), StandardCharsets.ISO_8859_1);
        // Adding pins may have added a final line break.
        return firstText.stripTrailing().equals(secondText.stripTrailing());
    }

    /** Formats the pins as comment lines below a header, or returns an empty string if there are none. */
    public static String format(Map<String, String> pins) {
        return pins.isEmpty()
                ? ""
                : new TreeMap<>(pins)
                        .entrySet().stream()
                                .map(pin -> "# program " + pin.getValue() + " " + pin.getKey() + "\n")
                                .collect(Collectors.joining("", HEADER + "\n", ""));
    }
}
