package io.aion.spring;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The headers that identify the caller for the audit log. They grant no rights. The web backend, avis-backend, sets the
 * name of a signed-in operator itself, but a caller with the API token can claim any name.
 */
public final class CallerHeaders {

    /** The user's name, URL-encoded. */
    public static final String USER = "Aion-User";
    /** The client program, such as {@code page} or {@code aionctl}. */
    public static final String CLIENT = "Aion-Client";

    /** The value of {@link #CLIENT} when a service of AION calls on its own behalf. */
    public static final String AION_CLIENT = "aion";

    /** The caller's address, for a request that avis-backend has forwarded. */
    public static final String ADDRESS = "Aion-Address";

    private CallerHeaders() {}

    /** Encodes a name for {@link #USER}. */
    public static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** Returns the name in {@link #USER}, or an empty string. */
    public static String user(HttpServletRequest request) {
        String value = Objects.requireNonNullElse(request.getHeader(USER), "");
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return value; // The name contains an unencoded %.
        }
    }

    /** Returns the value of {@link #CLIENT}, or an empty string. */
    public static String client(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getHeader(CLIENT), "");
    }

    /** Returns the value of {@link #ADDRESS}, or else the connection's remote address. */
    public static String address(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getHeader(ADDRESS), request.getRemoteAddr());
    }
}
