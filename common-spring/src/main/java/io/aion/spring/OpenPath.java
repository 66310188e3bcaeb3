package io.aion.spring;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Exempts a path from the API token. Use this only for an operation that microservices need, because they have no
 * token. A service declares each open path as a bean. Host, origin and size are still checked.
 *
 * @param prefix a path prefix that ends with a slash, such as {@code /api/static/}, or else an exact path
 */
public record OpenPath(String prefix) {

    /**
     * Matches a segment that is one or two dots, or contains a semicolon, a backslash or an encoded slash or backslash.
     */
    private static final Pattern AMBIGUOUS_SEGMENT = Pattern.compile("(?i)(\\.|%2e){1,2}|.*(;|\\\\|%2f|%5c).*");

    public OpenPath {
        // The shortest allowed value is like "/a/". A bare "/" would open every path.
        if (!prefix.startsWith("/") || prefix.length() < 3) {
            throw new IllegalArgumentException(
                    "an API path that is exempt from the token check must begin with '/', and must not be just '/': '"
                            + prefix + "'");
        }
    }

    boolean matches(String path) {
        return prefix.endsWith("/") ? path.startsWith(prefix) : path.equals(prefix);
    }

    /**
     * Returns whether a path could lead to another resource than its text suggests, because it has dot segments, path
     * parameters, backslashes or encoded slashes.
     */
    public static boolean isAmbiguous(String path) {
        return Arrays.stream(path.split("/"))
                .anyMatch(segment -> AMBIGUOUS_SEGMENT.matcher(segment).matches());
    }
}
