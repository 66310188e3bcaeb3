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
 * Who may call: only those who address this host by a name of its own (so that a web page elsewhere can't reach it
 * through a browser), to change something only who shows the token, and nobody with a body over the limit.
 */
public final class ApiGuard extends OncePerRequestFilter {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]", "::1");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final String BEARER = "Bearer ";

    private final ApiToken token;
    private final AionProperties.Api api;
    private final List<OpenPath> open;

    /** @param open paths for which no token is asked */
    public ApiGuard(ApiToken token, AionProperties.Api api, List<OpenPath> open) {
        this.token = token;
        this.api = api;
        this.open = List.copyOf(open);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Refusal> refusal = refuse(request);
        if (refusal.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        Refusal reason = refusal.get();
        response.setStatus(reason.status().value());
        response.setContentType("application/problem+json");
        response.setCharacterEncoding("UTF-8");
        response.getWriter()
                .write("{\"status\":%d,\"title\":\"%s\",\"detail\":\"%s\"}"
                        .formatted(reason.status().value(), reason.status().getReasonPhrase(), reason.detail()));
    }

    /** Whether a request may only read. */
    public static boolean isReading(HttpServletRequest request) {
        return READING.contains(request.getMethod());
    }

    /** Whether a host name, as it stands in {@code Host} or an address, means this machine from within. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.contains(host.toLowerCase(Locale.ROOT));
    }

    /** The host of an {@code Origin}; empty where it has none. */
    public static String hostOf(String origin) {
        try {
            @Nullable String host = URI.create(origin).getHost();
            return host == null ? "" : host;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Whether host and origin are names of this AION. Nobody else gets past this guard. */
    public boolean isAddressed(HttpServletRequest request) {
        return refuseName(request).isEmpty();
    }

    /** Whether a request shows the token. */
    public boolean showsToken(HttpServletRequest request) {
        @Nullable String authorization = request.getHeader("Authorization");
        return authorization != null
                && authorization.startsWith(BEARER)
                && token.matches(authorization.substring(BEARER.length()));
    }

    /** Whether a request reads, and shows the token as {@link ApiToken#viewerAuthorization} does. */
    public boolean showsTokenAsViewer(HttpServletRequest request) {
        @Nullable String authorization = request.getHeader("Authorization");
        return isReading(request)
                && authorization != null
                && authorization.startsWith(ApiToken.VIEWER)
                && token.matches(authorization.substring(ApiToken.VIEWER.length()));
    }

    /** Whether no token is asked for a path as it was sent. An ambiguous one is not open, whatever server and Spring make of it. */
    public boolean isOpen(String path) {
        return open.stream().anyMatch(one -> one.has(path)) && !OpenPath.isAmbiguous(path);
    }

    private Optional<Refusal> refuse(HttpServletRequest request) {
        Optional<Refusal> name = refuseName(request);
        if (name.isPresent() || isReading(request)) {
            return name;
        }
        if (!isOpen(request.getRequestURI()) && !showsToken(request)) {
            return refusal(
                    HttpStatus.UNAUTHORIZED,
                    "a call that changes something needs the token in AION_HOME/token "
                            + "as 'Authorization: Bearer TOKEN'");
        }
        return refuseBody(request);
    }

    private Optional<Refusal> refuseName(HttpServletRequest request) {
        if (!known(request.getServerName())) {
            return refusal(
                    HttpStatus.MISDIRECTED_REQUEST,
                    "the request does not use a name of this host; if it is one, add it to aion.api.allowed-hosts");
        }
        @Nullable String origin = request.getHeader("Origin");
        if (origin != null && !known(hostOf(origin))) {
            return refusal(
                    HttpStatus.FORBIDDEN,
                    "the request comes from a web page of another host; if it is yours, add the host to"
                            + " aion.api.allowed-hosts");
        }
        return Optional.empty();
    }

    private Optional<Refusal> refuseBody(HttpServletRequest request) {
        if (request.getHeader("Transfer-Encoding") != null) {
            return refusal(HttpStatus.LENGTH_REQUIRED, "the request needs the length of its body in Content-Length");
        }
        if (request.getContentLengthLong() > api.maxBodyBytes()) {
            return refusal(
                    HttpStatus.CONTENT_TOO_LARGE,
                    "the body has " + request.getContentLengthLong() + " bytes; aion.api.max-body-bytes allows "
                            + api.maxBodyBytes());
        }
        return Optional.empty();
    }

    private boolean known(String host) {
        return isLoopback(host) || api.allowedHosts().stream().anyMatch(host::equalsIgnoreCase);
    }

    private static Optional<Refusal> refusal(HttpStatus status, String detail) {
        return Optional.of(new Refusal(status, detail));
    }

    private record Refusal(HttpStatus status, String detail) {}
}
