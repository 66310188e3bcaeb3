package io.aion.broker.rabbit;

import io.aion.messaging.BrokerTls;
import io.aion.messaging.connection.ManagementAddress;
import io.aion.messaging.connection.UriText;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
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
    private final String authorization;
    private final Duration timeout;
    private final @Nullable SSLSocketFactory sslSocketFactory;
    /** Runs requests on virtual threads, because only those can be interrupted in socket I/O. */
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    private record Response(int statusCode, String body) {}

    /**
     * Creates the client.
     *
     * @param url see {@link ManagementAddress}, and {@link BrokerTls} for {@code https://}
     * @param timeout the time limit for each request, including connecting
     */
    ManagementApi(URI url, Duration timeout) {
        ManagementAddress address = new ManagementAddress(url);
        this.authorization = address.authorization();
        this.baseUri = address.apiUrl();
        this.timeout = timeout;
        try {
            sslSocketFactory = "https".equals(url.getScheme())
                    ? BrokerTls.createSslContext(url).getSocketFactory()
                    : null;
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
        Response response = getWithRetry(path);
        return response.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(parseJson(path, response));
    }

    private JsonNode parseJson(String path, Response response) throws IOException {
        checkStatus("GET", path, response);
        try {
            return json.readTree(response.body());
        } catch (JacksonException e) {
            throw new IOException("RabbitMQ's management API did not return JSON for GET " + path, e);
        }
    }

    /** Runs one of RabbitMQ's health checks, such as {@code alarms}, and returns whether it fails. */
    boolean failsHealthCheck(String check) throws IOException, InterruptedException {
        return getWithRetry("/health/checks/" + check).statusCode() == HttpURLConnection.HTTP_UNAVAILABLE;
    }

    boolean exists(String path) throws IOException, InterruptedException {
        return find(path).isPresent();
    }

    /** Creates or replaces a resource. */
    void put(String path, Map<String, ?> body) throws IOException, InterruptedException {
        checkStatus("PUT", path, sendWithTimeout("PUT", path, json.writeValueAsBytes(body)));
    }

    /** Creates an unnamed resource, such as a binding. */
    void post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        checkStatus("POST", path, sendWithTimeout("POST", path, json.writeValueAsBytes(body)));
    }

    /** Deletes a resource if it exists. */
    void delete(String path) throws IOException, InterruptedException {
        Response response = sendWithTimeout("DELETE", path, new byte[0]);
        if (response.statusCode() != NOT_FOUND) {
            checkStatus("DELETE", path, response);
        }
    }

    private Response getWithRetry(String path) throws IOException, InterruptedException {
        Response response = sendWithTimeout("GET", path, new byte[0]);
        // RabbitMQ 3.10 returns 500 when listing queues during a declaration, or users during a deletion.
        for (int retries = 0; response.statusCode() == SERVER_ERROR && retries < MAX_RETRIES; retries++) {
            Thread.sleep(RETRY_DELAY);
            response = sendWithTimeout("GET", path, new byte[0]);
        }
        return response;
    }

    private Response sendWithTimeout(String method, String path, byte[] body) throws IOException, InterruptedException {
        if (executor.isShutdown()) {
            throw new IOException("the service broker is stopping");
        }
        Future<Response> future = executor.submit(() -> send(method, path, body));
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw unreachable(causeMessage(e), e);
        } catch (TimeoutException e) {
            throw unreachable("no complete response within " + timeout.toMillis() + " ms", e);
        } finally {
            // Aborts the request after a timeout or interrupt. It has no effect on a completed one.
            future.cancel(true);
        }
    }

    /**
     * Sends a request with {@link HttpURLConnection}, which uses less CPU than {@code HttpClient}.
     * {@code HttpURLConnection} may silently repeat a request after a connection failure, which is safe for all
     * requests of this client.
     */
    private Response send(String method, String path, byte[] body) throws IOException {
        var http = (HttpURLConnection) URI.create(baseUri + path).toURL().openConnection();
        if (sslSocketFactory != null && http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sslSocketFactory);
        }
        http.setInstanceFollowRedirects(false);
        http.setRequestMethod(method);
        http.setRequestProperty("Authorization", authorization);
        http.setRequestProperty("Content-Type", "application/json");
        if (body.length > 0) {
            http.setDoOutput(true);
            http.getOutputStream().write(body);
        }
        int status = http.getResponseCode();
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            return new Response(status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private IOException unreachable(String reason, Exception cause) {
        return new IOException("RabbitMQ's management API at " + baseUri + " did not respond: " + reason, cause);
    }

    private static String causeMessage(ExecutionException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private void checkStatus(String method, String path, Response response) throws IOException {
        int status = response.statusCode();
        // For other methods, 401 can also mean a forbidden operation, such as declaring a queue named "amq.*".
        if (status == UNAUTHORIZED && method.equals("GET")) {
            throw new ManagementRefusedException("RabbitMQ's management API at " + baseUri
                    + " denied access to GET " + path
                    + ". Check the password in aion.rabbitmq.management-url. The user needs"
                    + " the tag policymaker and all permissions in the virtual host, or the tag administrator");
        }
        if (status < 200 || status >= 300) {
            String reason = "RabbitMQ's management API answered " + status + " to " + method + " " + path + ": "
                    + response.body();
            throw status < SERVER_ERROR ? new ManagementRefusedException(reason) : new IOException(reason);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
