package io.aion.avis.logs.lines;

/**
 * One line of a log.
 *
 * @param service the name of the microservice, or the tag of another sender
 * @param instanceNumber the instance number, starting at 1, or 0 if there is none
 * @param timestamp the sender's timestamp, in epoch milliseconds
 */
public record LogLine(
        String service, int instanceNumber, StandardStream stream, LineLevel level, long timestamp, String text) {

    /** The length at which a line is truncated: twice the length at which container engines split lines. */
    public static final int MAX_CHARS = 32_768;

    public static final int MAX_SERVICE_CHARS = 200;

    /** The space reserved for the note "… (N more characters)". */
    private static final int TRUNCATION_NOTE_CHARS = 40;

    /** The approximate bytes that a line needs in addition to its text. */
    private static final int OVERHEAD_BYTES = 32;

    public LogLine {
        service = service.length() > MAX_SERVICE_CHARS ? service.substring(0, MAX_SERVICE_CHARS) : service;
        text = truncate(text, 0);
    }

    /**
     * Truncates a text to the maximum length, and appends the number of omitted characters.
     *
     * @param droppedChars the number of characters that were already omitted
     */
    public static String truncate(String text, long droppedChars) {
        if (text.length() <= MAX_CHARS && droppedChars == 0) {
            return text;
        }
        int keptChars = Math.min(text.length(), MAX_CHARS - TRUNCATION_NOTE_CHARS);
        return text.substring(0, keptChars) + "… (" + (text.length() - keptChars + droppedChars) + " more characters)";
    }

    /** Returns the approximate size in memory, in bytes. */
    public int estimatedBytes() {
        return OVERHEAD_BYTES + text.length();
    }
}
