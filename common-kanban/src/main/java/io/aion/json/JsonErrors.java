package io.aion.json;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Rewrites Jackson's error messages for the author of the JSON, who cannot change the settings of AION's parser. */
public final class JsonErrors {

    /**
     * Matches the parts to remove, in order: advice to enable a parser feature, the remark that comments are disabled,
     * Jackson's notation for where a bracket was opened, and the name of the Jackson method that sets a limit.
     */
    private static final Pattern JACKSON_DETAILS = Pattern.compile(String.join(
            "|",
            "[:,]? \\(?(?:consider )?enabl(?:e|ing) `[^`]*`[^)]*\\)?",
            " \\(not recognized as one since [^)]*\\)",
            " \\((?:start marker|for \\w+ starting) at \\[[^]]*]\\)",
            ", from `[^`]*`"));

    private JsonErrors() {}

    /** Describes the error with its line and column. The result may quote a few characters of the input. */
    public static String describe(JacksonException e) {
        String message =
                JACKSON_DETAILS.matcher(String.valueOf(e.getOriginalMessage())).replaceAll("");
        TokenStreamLocation location = e.getLocation();
        return location == null || location.getLineNr() < 1
                ? message
                : message + " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
