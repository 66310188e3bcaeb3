package io.aion.avis.userpages;

import io.aion.avis.signin.ProblemResponses;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Blocks requests from user-defined pages to AION's own API. {@code ApiGuard} compares only host names, and these pages
 * share AION's host. Without this filter, a page's script could write any static kanban (values stored under a topic),
 * and act with an operator's cookie.
 */
@Order(Ordered.LOWEST_PRECEDENCE - 20)
final class PageOriginFilter extends OncePerRequestFilter {

    private static final Pattern TRAILING_PORT = Pattern.compile(":([0-9]{1,5})$");

    private final Supplier<Set<Integer>> pagePortsSupplier;

    PageOriginFilter(Supplier<Set<Integer>> pagePortsSupplier) {
        this.pagePortsSupplier = pagePortsSupplier;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        @Nullable String origin = request.getHeader("Origin");
        if (origin != null && isFromPage(origin, request.getHeader("Sec-Fetch-Site"))) {
            ProblemResponses.write(
                    response,
                    HttpStatus.FORBIDDEN,
                    "a custom web page may not call AION's main API from another origin. Use the JavaScript functions in /aion/page.js instead.");
        } else {
            chain.doFilter(request, response);
        }
    }

    /**
     * Returns whether a request may come from a user-defined page. Prefers the browser's {@code Sec-Fetch-Site} header,
     * because a page behind a reverse proxy can't be recognized by its port. That header does not identify the page. If
     * any page is configured, every cross-origin request is therefore treated as coming from a page.
     */
    private boolean isFromPage(String origin, @Nullable String fetchSite) {
        Set<Integer> pagePorts = pagePortsSupplier.get();
        if (fetchSite != null) {
            return !pagePorts.isEmpty() && (fetchSite.equals("same-site") || fetchSite.equals("cross-site"));
        }
        Matcher port = TRAILING_PORT.matcher(origin);
        return port.find() && pagePorts.contains(Integer.valueOf(port.group(1)));
    }
}
