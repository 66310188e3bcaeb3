package io.aion.spring;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Paths under which a call may change something without the token, because whoever reaches this device may do the same
 * without one anyway. A bean of the service that serves them; host, origin and size are checked all the same.
 *
 * @param prefix of the path, such as {@code /api/static/}; without a slash at its end it is one whole path
 */
public record OpenPath(String prefix) {

    private static final Pattern AMBIGUOUS = Pattern.compile("(?i)(\\.|%2e){1,2}|.*(;|\\\\|%2f|%5c).*");

    public OpenPath {
        if (!prefix.startsWith("/") || prefix.length() < 3) {
            throw new IllegalArgumentException("an open path begins with '/', and is not all: '" + prefix + "'");
        }
    }

    boolean has(String path) {
        return prefix.endsWith("/") ? path.startsWith(prefix) : path.equals(prefix);
    }

    /** Whether somebody may take a segment of the path for something else: a way up, or a path parameter. */
    public static boolean isAmbiguous(String path) {
        return Arrays.stream(path.split("/"))
                .anyMatch(segment -> AMBIGUOUS.matcher(segment).matches());
    }
}
