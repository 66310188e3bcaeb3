package io.aion.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Masks secrets in diffs, logs and error messages: values whose key suggests a secret, and the credentials in URLs.
 * When in doubt, it masks.
 */
public final class Secrets {

    /** The replacement for a masked value. */
    public static final String HIDDEN = "***";

    /**
     * The words that mark a key as secret. A list is faster than a pattern, which matters because the service broker
     * checks every variable of every instance every two seconds.
     */
    private static final List<String> WORDS =
            List.of("PASSWORD", "PASSWD", "PASSPHRASE", "SECRET", "TOKEN", "CREDENTIAL");

    private static final Pattern KEY = Pattern.compile("(API|PRIVATE|SYMMETRIC)[_-]?KEY");
    /** Matches the suffixes PASS and PWD, but not in terms such as LOW_PASS. */
    private static final Pattern SHORT_FORM = Pattern.compile("(?<!LOW|HIGH|BAND|BY|TWO|MULTI)[_.-](PASS|PWD)$");
    /** Matches the credentials in a URL up to the last '@', because a password may contain that character. */
    private static final Pattern URL_USER = Pattern.compile("://\\S*@");

    /**
     * Matches secret query parameters. It avoids backtracking in the parameter's name, because the text may be 64 KB of
     * JSON without a space.
     */
    private static final Pattern PARAMETER =
            Pattern.compile("(?i)([?&;](?=[^?=&;\\s\"']*(?:password|secret|token|key))[^?=&;\\s\"']*+=)[^&;\\s]+");
    /**
     * Matches settings as in {@code host=db password=x}. The name must end with the keyword, so {@code tokens=12} in a
     * log stays visible.
     */
    private static final Pattern SETTING = Pattern.compile(
            "(?i)((?:^|[\\s\"'])[^=&;\\s\"']*(?:password|passwd|passphrase|secret|token|(?:api|private)[_-]?key)"
                    + "[ \\t]?=[ \\t]?)(?:'[^'\\r\\n]*'|\"[^\"\\r\\n]*\"|[^\\s&;]\\S*)");

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:[^}]*}");

    private Secrets() {}

    /** Returns whether a key's name marks its value as a secret. */
    public static boolean isSecret(String key) {
        String upper = key.toUpperCase(Locale.ROOT);
        // The string tests before each pattern only save time.
        return WORDS.stream().anyMatch(upper::contains)
                || (upper.contains("KEY") && KEY.matcher(upper).find())
                || ((upper.endsWith("PASS") || upper.endsWith("PWD"))
                        && SHORT_FORM.matcher(upper).find());
    }

    /** Returns whether any part of the value would be masked. */
    public static boolean hides(String key, String value) {
        return !mask(key, value).equals(value);
    }

    /**
     * Returns the value with secrets masked. A {@code ${secret:name}} reference is not masked, since it only names a
     * secret.
     */
    public static String mask(String key, String value) {
        if (value.isEmpty() || REFERENCE.matcher(value).matches()) {
            return value;
        }
        return isSecret(key) ? HIDDEN : mask(value);
    }

    /** Masks URL credentials, secret query parameters and secret settings in a text. */
    public static String mask(String text) {
        String withoutUsers = text.contains("://") ? URL_USER.matcher(text).replaceAll("://" + HIDDEN + "@") : text;
        if (withoutUsers.indexOf('=') < 0) {
            return withoutUsers;
        }
        String withoutParameters = PARAMETER.matcher(withoutUsers).replaceAll("$1" + HIDDEN);
        return SETTING.matcher(withoutParameters).replaceAll("$1" + HIDDEN);
    }

    /** Masks the secrets in command arguments, including the value after an option such as {@code --db-password}. */
    public static List<String> maskArguments(List<String> arguments) {
        List<String> shown = new ArrayList<>();
        boolean hide = false;
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            // Mask the whole value after a secret option, or the value in secret=value, or else any embedded secret.
            shown.add(
                    hide
                            ? HIDDEN
                            : equals > 0 && isSecret(argument.substring(0, equals))
                                    ? argument.substring(0, equals + 1) + HIDDEN
                                    : mask(argument));
            hide = equals < 0 && argument.startsWith("-") && isSecret(argument);
        }
        return shown;
    }
}
