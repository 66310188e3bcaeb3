package io.aion.broker;

import io.aion.spring.AionProperties;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the environment variables with which a microservice finds services other than RabbitMQ. */
final class AddressVariables {

    private static final String OTEL_PREFIX = "OTEL_";

    private AddressVariables() {}

    /**
     * Returns the variables by name.
     *
     * @param kanbanAddr the address of status-kanban's gRPC gateway
     * @param kanbanUrl the URL of status-kanban's HTTP API, for static kanban (retained values)
     * @param environment the environment of this process, whose OpenTelemetry variables are passed on
     */
    static Map<String, String> of(
            AionProperties aion, String kanbanAddr, String kanbanUrl, Map<String, String> environment) {
        Map<String, String> variables = new LinkedHashMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(OTEL_PREFIX)) {
                variables.put(name, value);
            }
        });
        String endpoint = aion.traces().endpoint();
        if (!endpoint.isEmpty()) {
            variables.putIfAbsent("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint);
        }
        variables.put("KANBAN_ADDR", kanbanAddr);
        variables.put("AION_KANBAN_URL", kanbanUrl);
        if (aion.redis().usesSentinel()) {
            // The clients know no Sentinel, so they have no cache, and keep payloads in files.
            variables.put("AION_PAYLOAD_IN_CACHE", "0");
        } else {
            URI redis = URI.create(aion.redis().url());
            variables.put("REDIS_HOST", redis.getHost() == null ? "localhost" : redis.getHost());
            variables.put("REDIS_PORT", Integer.toString(redis.getPort() < 0 ? 6379 : redis.getPort()));
        }
        // MongoDB's drivers have their own name for the parameter, which also turns on TLS.
        variables.put("MONGO_URL", aion.mongodb().url().replaceFirst("(?<=[?&])cacertfile=", "tlsCAFile="));
        return variables;
    }
}
