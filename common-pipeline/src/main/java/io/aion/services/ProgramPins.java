package io.aion.services;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The comment lines at the end of a {@code services.yml} that say which version of each {@linkplain ProgramFolders folder} the
 * workers run. They are part of the text, so that file and programs change in one step, and a revision knows its programs.
 */
public final class ProgramPins {

    /** In place of an id: the folder does not travel, whether the master has it or not. */
    public static final String NONE = "none";

    /** A version's id: the SHA-256 of its list of files. */
    public static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    private static final String HEADER =
            "# AION notes here which programs the workers run. Each apply renews these lines.";
    private static final String PIN = "# program (" + ID + "|" + NONE + ") ([^\\r\\n]+)";
    private static final Pattern PIN_LINE = Pattern.compile("(?md)^" + PIN + "\\r?$");
    private static final Pattern ANY_LINE =
            Pattern.compile("(?md)^(?:" + Pattern.quote(HEADER) + "|" + PIN + ")\\r?(?:\\n|\\z)");

    private ProgramPins() {}

    /** The id, or {@link #NONE}, by folder. */
    public static SortedMap<String, String> of(byte[] text) {
        SortedMap<String, String> pins = new TreeMap<>();
        PIN_LINE.matcher(new String(text, StandardCharsets.UTF_8))
                .results()
                .forEach(line -> pins.put(line.group(2), line.group(1)));
        return pins;
    }

    /** The text as its user wrote it. All other bytes stay, also those that are no UTF-8. */
    public static byte[] without(byte[] text) {
        return ANY_LINE.matcher(new String(text, StandardCharsets.ISO_8859_1))
                .replaceAll("")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The text, in UTF-8, with these pins and no others. */
    public static byte[] with(byte[] text, Map<String, String> pins) {
        if (pins.isEmpty()) {
            return without(text);
        }
        String plain = new String(without(text), StandardCharsets.UTF_8);
        String lineEnd = plain.contains("\r\n") ? "\r\n" : "\n";
        return (plain + (plain.endsWith("\n") ? "" : lineEnd) + lines(pins).replace("\n", lineEnd))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Whether two texts differ in nothing but their pins. */
    public static boolean sameFile(byte[] one, byte[] other) {
        String plain = new String(without(one), StandardCharsets.ISO_8859_1);
        String second = new String(without(other), StandardCharsets.ISO_8859_1);
        // `with` ends the last line.
        return plain.stripTrailing().equals(second.stripTrailing());
    }

    public static String lines(Map<String, String> pins) {
        return pins.isEmpty()
                ? ""
                : new TreeMap<>(pins)
                        .entrySet().stream()
                                .map(pin -> "# program " + pin.getValue() + " " + pin.getKey() + "\n")
                                .collect(Collectors.joining("", HEADER + "\n", ""));
    }
}
