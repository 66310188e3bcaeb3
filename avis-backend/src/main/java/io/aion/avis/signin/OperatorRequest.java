package io.aion.avis.signin;

import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Adds the API token to an operator's request. Also overrides the audit headers with the operator's real name and
 * address.
 */
final class OperatorRequest extends HttpServletRequestWrapper {

    private final Map<String, String> overrides = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    OperatorRequest(HttpServletRequest request, ApiToken token, String operatorName, String address) {
        super(request);
        overrides.put("Authorization", token.authorization());
        overrides.put(CallerHeaders.USER, CallerHeaders.encode(operatorName));
        // "page" identifies the client program as AION's web page, as opposed to aionctl, for example.
        overrides.put(CallerHeaders.CLIENT, "page");
        overrides.put(CallerHeaders.ADDRESS, address);
    }

    @Override
    public @Nullable String getHeader(String name) {
        return overrides.containsKey(name) ? overrides.get(name) : super.getHeader(name);
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
        String value = overrides.get(name);
        return value == null ? super.getHeaders(name) : Collections.enumeration(Set.of(value));
    }

    @Override
    public Enumeration<String> getHeaderNames() {
        Set<String> names = new LinkedHashSet<>(Collections.list(super.getHeaderNames()));
        names.removeIf(overrides::containsKey);
        names.addAll(overrides.keySet());
        return Collections.enumeration(names);
    }
}
