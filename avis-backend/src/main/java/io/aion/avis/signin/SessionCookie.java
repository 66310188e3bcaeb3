package io.aion.avis.signin;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.web.util.WebUtils;

/**
 * The cookies for sign-in. They have no Path attribute, so the browser derives their path from the request's URL. They
 * therefore also work under a reverse proxy's path prefix, which AION does not know.
 */
enum SessionCookie {
    /** Identifies a session. */
    SESSION("aion-session"),
    /** Identifies a pending OpenID Connect sign-in. */
    OPEN_ID("aion-openid");

    private final String cookieName;

    SessionCookie(String cookieName) {
        this.cookieName = cookieName;
    }

    Optional<String> read(HttpServletRequest request) {
        return Optional.ofNullable(WebUtils.getCookie(request, cookieName)).map(Cookie::getValue);
    }

    void set(HttpServletResponse response, String id, boolean encrypted) {
        write(response, ResponseCookie.from(cookieName, id), encrypted);
    }

    void remove(HttpServletResponse response, boolean encrypted) {
        write(response, ResponseCookie.from(cookieName, "").maxAge(Duration.ZERO), encrypted);
    }

    private static void write(
            HttpServletResponse response, ResponseCookie.ResponseCookieBuilder builder, boolean secure) {
        // Lax rather than Strict, so that a link in an email opens the page signed in.
        response.addHeader(
                HttpHeaders.SET_COOKIE,
                builder.httpOnly(true).secure(secure).sameSite("Lax").build().toString());
    }
}
