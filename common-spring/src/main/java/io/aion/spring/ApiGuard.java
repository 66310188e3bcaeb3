package io.aion.spring;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Guards the HTTP API. {@code Host} and {@code Origin} must be a loopback name or an allowed host, so that a foreign
 * web page cannot call the API through a browser. A modifying request must also keep its body within the size limit. It
 * needs the API token too, unless it goes to an {@link OpenPath}.
 */
public final class ApiGuard extends OncePerRequestFilter {

    private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]", "::1");
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final ApiToken token;
    private final AionProperties.Api properties;
    private final List<OpenPath> openPaths;

    /**
     * Creates the filter.
     *
     * @param openPaths the paths that need no token
     */
    public ApiGuard(ApiToken token, AionProperties.Api properties, List<OpenPath> openPaths) {
        this.token = token;
        this.properties = properties;
        this.openPaths = List.copyOf(openPaths);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Refusal> refusal = check(request);
        if (refusal.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        Refusal rejection = refusal.get();
        response.setStatus(rejection.status().value());
        response.setContentType("application/problem+json");
        response.setCharacterEncoding("UTF-8");
        response.getWriter()
                .write("{\"status\":%d,\"title\":\"%s\",\"detail\":\"%s\"}"
                        .formatted(
                                rejection.status().value(), rejection.status().getReasonPhrase(), rejection.detail()));
    }

    /** Returns whether the request has a read-only method. */
    public static boolean isReadOnly(HttpServletRequest request) {
        return SAFE_METHODS.contains(request.getMethod());
    }

    /** Returns whether a host name from a header or URL is a loopback name. */
    public static boolean isLoopback(String host) {
        return LOOPBACK_HOSTS.contains(host.toLowerCase(Locale.ROOT));
    }

    /** Returns the host of an {@code Origin} header, or an empty string. */
    public static String hostOf(String origin) {
        try {
            @Nullable String host = URI.create(origin).getHost();
            return host == null ? "" : host;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Returns whether the request's host and origin are allowed. */
    public boolean isAllowedHost(HttpServletRequest request) {
        return checkHost(request).isEmpty();
    }

    /** Returns whether the request has the token as its bearer credential. */
    public boolean hasToken(HttpServletRequest request) {
        return token.isBearerOf(request.getHeader("Authorization"));
    }

    /** Returns whether this is a read-only request with the {@link ApiToken#viewerAuthorization} header. */
    public boolean hasViewerToken(HttpServletRequest request) {
        @Nullable String authorization = request.getHeader("Authorization");
        return isReadOnly(request)
                && authorization != null
                && authorization.startsWith(ApiToken.VIEWER_PREFIX)
                && token.matches(authorization.substring(ApiToken.VIEWER_PREFIX.length()));
    }

    /**
     * Returns whether a raw path needs no token. An ambiguous path, such as one with {@code ..}, always needs the
     * token, because the server may resolve it to a protected path.
     */
    public boolean isOpenPath(String path) {
        return openPaths.stream().anyMatch(openPath -> openPath.matches(path)) && !OpenPath.isAmbiguous(path);
    }

    private Optional<Refusal> check(HttpServletRequest request) {
        Optional<Refusal> hostRefusal = checkHost(request);
        if (hostRefusal.isPresent() || isReadOnly(request)) {
            return hostRefusal;
        }
        if (!isOpenPath(request.getRequestURI()) && !hasToken(request)) {
            return refusal(
                    HttpStatus.UNAUTHORIZED,
                    "a request that changes something needs the API token. Read the token from the file AION_HOME/token, and send it "
                            + "as the header 'Authorization: Bearer TOKEN'");
        }
        return checkBody(request);
    }

    private Optional<Refusal> checkHost(HttpServletRequest request) {
        if (!isAllowedHostName(request.getServerName())) {
            return refusal(
                    HttpStatus.MISDIRECTED_REQUEST,
                    "the host name in the request's URL is not a known name of this host. If the name does belong to this host, add it to aion.api.allowed-hosts");
        }
        @Nullable String origin = request.getHeader("Origin");
        if (origin != null && !isAllowedHostName(hostOf(origin))) {
            return refusal(
                    HttpStatus.FORBIDDEN,
                    "the request comes from a web page on another host. If you trust that host, add it to"
                            + " aion.api.allowed-hosts");
        }
        return Optional.empty();
    }

    private Optional<Refusal> checkBody(HttpServletRequest request) {
        if (request.getHeader("Transfer-Encoding") != null) {
            return refusal(HttpStatus.LENGTH_REQUIRED, "the request needs the length of its body in Content-Length");
        }
        if (request.getContentLengthLong() > properties.maxBodyBytes()) {
            return refusal(
                    HttpStatus.CONTENT_TOO_LARGE,
                    "the body has " + request.getContentLengthLong() + " bytes; aion.api.max-body-bytes allows "
                            + properties.maxBodyBytes());
        }
        return Optional.empty();
    }

    private boolean isAllowedHostName(String host) {
        return isLoopback(host) || properties.allowedHosts().stream().anyMatch(host::equalsIgnoreCase);
    }

    private static Optional<Refusal> refusal(HttpStatus status, String detail) {
        return Optional.of(new Refusal(status, detail));
    }

    private record Refusal(HttpStatus status, String detail) {}
}
