package io.aion.replicator.trace;

import io.aion.messaging.connection.UriText;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The OpenTelemetry collector that receives the spans.
 *
 * @param endpoint the URL to which OTLP JSON is posted
 * @param headers the headers of every request, which may contain a secret
 * @param device the name of this device
 */
public record OtlpCollector(URI endpoint, Map<String, String> headers, String device) {

    private static final String VARIABLE_PREFIX = "OTEL_EXPORTER_OTLP_";

    /**
     * Resolves the collector from the standard OTLP exporter variables, falling back to {@code endpoint}. Returns empty
     * if no endpoint is configured, or if {@code OTEL_SDK_DISABLED} or {@code OTEL_TRACES_EXPORTER} disables tracing.
     *
     * @param variables returns the value of an environment variable, or {@code null} if it is not set
     * @param endpoint the value of {@code aion.traces.endpoint}, to which {@code /v1/traces} is appended
     */
    public static Optional<OtlpCollector> of(
            Function<String, @Nullable String> variables, String endpoint, String device) {
        if (stripOrEmpty(variables.apply("OTEL_SDK_DISABLED")).equalsIgnoreCase("true")
                || stripOrEmpty(variables.apply("OTEL_TRACES_EXPORTER")).equals("none")) {
            return Optional.empty();
        }
        String fullUrl = stripOrEmpty(variables.apply(VARIABLE_PREFIX + "TRACES_ENDPOINT"));
        String baseUrl = stripOrEmpty(variables.apply(VARIABLE_PREFIX + "ENDPOINT"));
        if (baseUrl.isEmpty()) {
            baseUrl = endpoint;
        }
        if (fullUrl.isEmpty() && baseUrl.isEmpty()) {
            return Optional.empty();
        }
        String address = fullUrl.isEmpty() ? baseUrl + (baseUrl.endsWith("/") ? "v1/traces" : "/v1/traces") : fullUrl;
        String traceHeaders = stripOrEmpty(variables.apply(VARIABLE_PREFIX + "TRACES_HEADERS"));
        return Optional.of(new OtlpCollector(
                parseUrl(address),
                parseHeaders(
                        traceHeaders.isEmpty()
                                ? stripOrEmpty(variables.apply(VARIABLE_PREFIX + "HEADERS"))
                                : traceHeaders),
                device));
    }

    private static URI parseUrl(String address) {
        try {
            URI uri = URI.create(address);
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) && uri.getHost() != null) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // Reported below without the address, which may contain a secret.
        }
        throw new IllegalArgumentException(
                "the trace endpoint must be an OTLP/HTTP URL such as http://collector:4318. Correct"
                        + " OTEL_EXPORTER_OTLP_ENDPOINT or aion.traces.endpoint");
    }

    /** Parses headers in the W3C Baggage format, such as {@code a=1,b=x%20y}. */
    private static Map<String, String> parseHeaders(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String pair : text.split(",", -1)) {
            int equalsIndex = pair.indexOf('=');
            if (equalsIndex > 0) {
                headers.put(
                        pair.substring(0, equalsIndex).strip(),
                        UriText.decode(pair.substring(equalsIndex + 1).strip()));
            }
        }
        return headers;
    }

    private static String stripOrEmpty(@Nullable String value) {
        return value == null ? "" : value.strip();
    }

    /** Omits the user info, query and headers, which may contain secrets. */
    @Override
    public String toString() {
        return endpoint.getScheme() + "://" + endpoint.getHost()
                + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort()) + endpoint.getPath();
    }
}
