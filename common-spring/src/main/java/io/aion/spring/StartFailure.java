package io.aion.spring;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Extracts Spring Boot's own description of a failed start from a microservice's plain or JSON output. */
public final class StartFailure {

    /** The title of the report of Spring Boot's failure analyzers. */
    public static final String TITLE = "APPLICATION FAILED TO START";

    /** Precedes the stack trace that Spring Boot logs if no analyzer knows the failure. */
    private static final Pattern UNANALYZED = Pattern.compile("\"Application run failed\".*\"stack_trace\":\"");
    /** Matches the rest of a JSON string, whose end may be cut off. */
    private static final Pattern JSON_TEXT =
            Pattern.compile("(?:[^\"\\\\\\x00-\\x1f]++|\\\\[\"\\\\/bfnrt]|\\\\u\\p{XDigit}{4})*+");

    private StartFailure() {}

    /**
     * Returns the description and the suggested action as lines. For a failure without a report, returns the root cause
     * of its stack trace. Returns an empty list if the output does not show a failed start.
     */
    public static List<String> describe(String output) {
        int title = output.lastIndexOf(TITLE);
        if (title >= 0) {
            String rest = output.substring(title + TITLE.length());
            return (rest.startsWith("\\") ? decodeJsonText(rest) : rest)
                    .lines()
                    .map(String::strip)
                    .dropWhile(line -> !line.equals("Description:"))
                    .skip(1)
                    .filter(line -> !line.isEmpty())
                    .toList();
        }
        Matcher unanalyzed = UNANALYZED.matcher(output);
        if (!unanalyzed.find()) {
            return List.of();
        }
        String trace = decodeJsonText(output.substring(unanalyzed.end()));
        // The exception and the frame that threw it.
        Stream<String> rootCause =
                trace.substring(trace.lastIndexOf("\nCaused by: ") + 1).lines();
        return Stream.concat(
                        Stream.of("Application run failed."), rootCause.limit(2).map(String::strip))
                .toList();
    }

    private static String decodeJsonText(String rest) {
        Matcher text = JSON_TEXT.matcher(rest);
        return text.lookingAt() ? JsonMapper.shared().readValue('"' + text.group() + '"', String.class) : "";
    }
}
