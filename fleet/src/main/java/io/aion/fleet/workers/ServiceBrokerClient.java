package io.aion.fleet.workers;

import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP client for this device's service broker. Failures are {@link IOException}s with a message for the operator.
 */
public final class ServiceBrokerClient {

    /**
     * The request timeout. It is shorter than the idle timeout of the connections between devices, so that a slow call
     * does not drop such a connection.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final String url;
    private final ApiToken token;

    /**
     * Creates a client.
     *
     * @param url the address of the service broker; empty for none
     */
    public ServiceBrokerClient(String url, ApiToken token) {
        this.url = url.replaceFirst("/+$", "");
        this.token = token;
    }

    FileStatus fileStatus() throws IOException, InterruptedException {
        return JsonMapper.shared().convertValue(call("GET", "/api/file/status", Map.of()), FileStatus.class);
    }

    /**
     * Applies the services.yml that the master has generated for this worker (its part). Records the master as the
     * author.
     */
    public void apply(String masterName, String partText) throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/yaml"));
        headers.put(CallerHeaders.CLIENT, "master");
        headers.put(CallerHeaders.USER, CallerHeaders.encode(masterName));
        call("PUT", "/api/file", headers, partText.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the program folders, with their version IDs, that this device has yet to fetch. */
    Map<String, String> missingPrograms(Map<String, String> programs) throws IOException, InterruptedException {
        JsonNode response = call("POST", "/api/programs/lacking", programs);
        return JsonMapper.shared().readerForMapOf(String.class).readValue(response);
    }

    /** Returns the response of {@code GET /api/workers}, or an empty array without a service broker. */
    JsonNode workers() throws IOException, InterruptedException {
        return url.isEmpty() ? JsonMapper.shared().createArrayNode() : call("GET", "/api/workers", Map.of());
    }

    /**
     * Reports the joined and connected devices (the roster), and returns a new services.yml for each worker that needs
     * one.
     */
    Map<String, Assignment> reportRoster(Roster roster) throws IOException, InterruptedException {
        JsonNode response = call("PUT", "/api/workers", roster);
        return JsonMapper.shared().readerForMapOf(Assignment.class).readValue(response);
    }

    /** Sends a value as JSON. A GET request ignores the value. */
    private JsonNode call(String method, String path, Object value) throws IOException, InterruptedException {
        byte[] json = JsonMapper.shared().writeValueAsBytes(value);
        return call(method, path, Map.of("Content-Type", "application/json"), json);
    }

    private JsonNode call(String method, String path, Map<String, String> ownHeaders, byte[] content)
            throws IOException, InterruptedException {
        if (url.isEmpty()) {
            throw new IOException("aion.send-anything.broker-url is empty");
        }
        Map<String, String> headers = new HashMap<>(token.headers());
        headers.putAll(ownHeaders);
        int status;
        JsonNode body;
        try (ServiceResponse response = new ServiceClient(TIMEOUT).send(method, url + path, headers, content)) {
            status = response.status();
            body = JsonMapper.shared().readTree(response.body());
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(
                    "the service broker did not respond at " + url + " (aion.send-anything.broker-url)", e);
        }
        if (status != 200) {
            String errors = body.path("faults")
                    .valueStream()
                    .filter(fault -> fault.path("severity").asString("").equals("ERROR"))
                    .map(fault -> fault.path("message").asString(""))
                    .collect(Collectors.joining("; "));
            throw new IOException(
                    errors.isEmpty()
                            ? body.path("detail").asString("the service broker returned HTTP status " + status)
                            : "the worker found errors in the configuration, and may need a newer AION version: "
                                    + errors);
        }
        return body;
    }
}
