package io.aion.avis.logs.lines;

/**
 * One line of a log.
 *
 * @param service the name of the microservice, or the tag of another sender
 * @param number the instance number, starting at 1, or 0 if there is none
 * @param at the sender's timestamp, in epoch milliseconds
 */
public record LogLine(String service, int number, Output output, Level level, long at, String text) {

    /** The length at which a line is truncated: twice the length at which container engines split lines. */
    public static final int MAX_CHARS = 32_768;

    public static final int MAX_NAME = 200;

    /** The space reserved for the note "… (N more characters)". */
    private static final int NOTE_CHARS = 40;

    /** The approximate bytes that a line needs in addition to its text. */
    private static final int OVERHEAD = 32;

    public LogLine {
        service = service.length() > MAX_NAME ? service.substring(0, MAX_NAME) : service;
        text = truncate(text, 0);
    }

    /**
     * Truncates a text to the maximum length, and appends the number of omitted characters.
     *
     * @param dropped the number of characters that were already omitted
     */
    public static String truncate(String text, long dropped) {
        if (text.length() <= MAX_CHARS && dropped == 0) {
            return text;
        }
        int kept = Math.min(text.length(), MAX_CHARS - NOTE_CHARS);
        return text.substring(0, kept) + "… (" + (text.length() - kept + dropped) + " more characters)";
    }

    /** Returns the approximate size in memory, in bytes. */
    public int weight() {
        return OVERHEAD + text.length();
    }
}
