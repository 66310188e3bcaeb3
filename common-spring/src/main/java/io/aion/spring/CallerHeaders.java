package io.aion.spring;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Headers that say who makes a change. They are for the record and give no right. avis-backend sets the user of a signed-in
 * operator itself; a caller with the token can name anybody.
 */
public final class CallerHeaders {

    /** The person's name, URL-encoded. */
    public static final String USER = "Aion-User";
    /** {@code page} or {@code aionctl}. */
    public static final String CLIENT = "Aion-Client";

    /** The value of {@link #CLIENT} when a service of AION calls on its own behalf. */
    public static final String AION = "aion";

    /** The address that a call came from before avis-backend handed it on. */
    public static final String ADDRESS = "Aion-Address";

    private CallerHeaders() {}

    /** A name as the value of {@link #USER}. */
    public static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** The name in {@link #USER}; empty without the header. */
    public static String user(HttpServletRequest request) {
        String value = Objects.requireNonNullElse(request.getHeader(USER), "");
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return value; // a name with a % that was not encoded
        }
    }

    /** The value of {@link #CLIENT}; empty without the header. */
    public static String client(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getHeader(CLIENT), "");
    }

    /** The value of {@link #ADDRESS}, or else the other end of the connection. */
    public static String address(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getHeader(ADDRESS), request.getRemoteAddr());
    }
}
