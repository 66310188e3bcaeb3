package io.aion.broker.rabbit;

import io.aion.messaging.connection.ManagementAddress;
import io.aion.messaging.connection.UriText;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A minimal client for RabbitMQ's management API. Error messages never contain the password. */
final class ManagementApi implements AutoCloseable {

    private static final int NOT_FOUND = 404;
    private static final int UNAUTHORIZED = 401;
    private static final int SERVER_ERROR = 500;
    private static final int MAX_RETRIES = 40;
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final JsonMapper json = JsonMapper.shared();
    private final URI baseUri;
    private final Map<String, String> headers;
    private final Duration timeout;
    private final ServiceClient client;
    private volatile boolean isClosed;

    /**
     * Creates the client.
     *
     * @param url see {@link ManagementAddress}, and {@link ServiceClient#forRabbitMq} for {@code https://}
     * @param timeout the time limit for each request, including connecting
     */
    ManagementApi(URI url, Duration timeout) {
        ManagementAddress address = new ManagementAddress(url);
        this.headers = Map.of("Authorization", address.authorization(), "Content-Type", "application/json");
        this.baseUri = address.apiUrl();
        this.timeout = timeout;
        try {
            client = ServiceClient.forRabbitMq(url, timeout);
        } catch (IOException e) {
            throw new IllegalArgumentException("aion.rabbitmq.management-url: " + e.getMessage(), e);
        }
    }

    /** Encodes a text as one path segment. */
    static String encodeSegment(String text) {
        return UriText.encode(text);
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return parseJson(path, getWithRetry(path));
    }

    /** Returns a resource, or empty if it does not exist. */
    Optional<JsonNode> find(String path) throws IOException, InterruptedException {
        ServiceResponse response = getWithRetry(path);
        return response.status() == NOT_FOUND ? Optional.empty() : Optional.of(parseJson(path, response));
    }

    private JsonNode parseJson(String path, ServiceResponse response) throws IOException {
        checkStatus("GET", path, response);
        try {
            return json.readTree(response.body());
        } catch (JacksonException e) {
            throw new IOException("RabbitMQ's management API did not return JSON for GET " + path, e);
        }
    }

    /** Runs one of RabbitMQ's health checks, such as {@code alarms}, and returns whether it fails. */
    boolean failsHealthCheck(String check) throws IOException, InterruptedException {
        return getWithRetry("/health/checks/" + check).status() == HttpURLConnection.HTTP_UNAVAILABLE;
    }

    boolean exists(String path) throws IOException, InterruptedException {
        return find(path).isPresent();
    }

    /** Creates or replaces a resource. */
    void put(String path, Map<String, ?> body) throws IOException, InterruptedException {
        checkStatus("PUT", path, send("PUT", path, json.writeValueAsBytes(body)));
    }

    /** Creates an unnamed resource, such as a binding. */
    void post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        checkStatus("POST", path, send("POST", path, json.writeValueAsBytes(body)));
    }

    /** Deletes a resource if it exists. */
    void delete(String path) throws IOException, InterruptedException {
        ServiceResponse response = send("DELETE", path, new byte[0]);
        if (response.status() != NOT_FOUND) {
            checkStatus("DELETE", path, response);
        }
    }

    private ServiceResponse getWithRetry(String path) throws IOException, InterruptedException {
        ServiceResponse response = send("GET", path, new byte[0]);
        // RabbitMQ 3.10 returns 500 when listing queues during a declaration, or users during a deletion.
        for (int retries = 0; response.status() == SERVER_ERROR && retries < MAX_RETRIES; retries++) {
            Thread.sleep(RETRY_DELAY);
            response = send("GET", path, new byte[0]);
        }
        return response;
    }

    /** Sends a request, and once more if the connection fails, because RabbitMQ may have closed an idle one. */
    private ServiceResponse send(String method, String path, byte[] body) throws IOException, InterruptedException {
        for (boolean isRepeat = false; !isClosed; isRepeat = true) {
            try {
                return client.send(method, baseUri + path, headers, body);
            } catch (SocketTimeoutException e) {
                throw unreachable("no complete response within " + timeout.toMillis() + " ms", e);
            } catch (IOException | IllegalArgumentException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                // Every request of this client is safe to repeat.
                if (isRepeat) {
                    throw unreachable(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage(), e);
                }
            }
        }
        throw new IOException("the service broker is stopping");
    }

    private IOException unreachable(String reason, Exception cause) {
        return new IOException("RabbitMQ's management API at " + baseUri + " did not respond: " + reason, cause);
    }

    private void checkStatus(String method, String path, ServiceResponse response) throws IOException {
        int status = response.status();
        // For other methods, 401 can also mean a forbidden operation, such as declaring a queue named "amq.*".
        if (status == UNAUTHORIZED && method.equals("GET")) {
            throw new ManagementRefusedException("RabbitMQ's management API at " + baseUri
                    + " denied access to GET " + path
                    + ". Check the password in aion.rabbitmq.management-url. The user needs"
                    + " the tag policymaker and all permissions in the virtual host, or the tag administrator");
        }
        if (status < 200 || status >= 300) {
            // The JDK drops the body of a 401 response.
            String body = status == UNAUTHORIZED
                    ? "access refused, for a missing permission or a reserved name; RabbitMQ's log has the cause"
                    : new String(response.body().readAllBytes(), StandardCharsets.UTF_8);
            String reason = "RabbitMQ's management API answered " + status + " to " + method + " " + path + ": " + body;
            throw status < SERVER_ERROR ? new ManagementRefusedException(reason) : new IOException(reason);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
