package io.aion.avis.signin;

import io.aion.avis.signin.access.Caller;
import io.aion.spring.ApiGuard;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.util.matcher.IpAddressMatcher;

/** Determines the real origin of a request, taking reverse proxies into account. */
public final class CallerResolver {

    private final List<String> trustedProxies;

    /** Creates a resolver that trusts the forwarding headers from the given proxy addresses or networks. */
    public CallerResolver(List<String> trustedProxies) {
        this.trustedProxies = List.copyOf(trustedProxies);
    }

    Caller resolve(HttpServletRequest request) {
        return resolve(request, request.getHeader("Origin"));
    }

    Caller resolve(HttpServletRequest request, @Nullable String origin) {
        return Caller.of(
                new Caller.Request(
                        request.getRemoteAddr(),
                        // Whether the Host header names the loopback interface, and so does the origin if there is one.
                        ApiGuard.isLoopback(request.getServerName())
                                && (origin == null || ApiGuard.isLoopback(ApiGuard.hostOf(origin))),
                        request.isSecure(),
                        Collections.list(request.getHeaderNames()).stream()
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .toList(),
                        joinedHeader(request, "X-Forwarded-For"),
                        joinedHeader(request, "X-Forwarded-Proto")),
                this::isTrustedProxy);
    }

    private boolean isTrustedProxy(String address) {
        try {
            return trustedProxies.stream().anyMatch(proxy -> new IpAddressMatcher(proxy).matches(address));
        } catch (IllegalArgumentException e) {
            return false; // the header's value is not an IP address
        }
    }

    private static String joinedHeader(HttpServletRequest request, String header) {
        return String.join(",", Collections.list(request.getHeaders(header)));
    }
}
