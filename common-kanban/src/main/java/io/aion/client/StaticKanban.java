package io.aion.client;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.connection.UriText;
import io.aion.threads.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The HTTP client for static kanban: values that AION's service status-kanban retains under a topic until they are
 * deleted. Requests other than {@link #follow} time out after 10 s. A topic name has at most 255 bytes, and by default
 * a topic holds at most 1,000 values.
 */
public final class StaticKanban implements AutoCloseable {

    /** A stored value and its ID, {@code <milliseconds>-<sequence>}. */
    public record Kept(String id, Kanban kanban) {}

    /** The request timeout. It leaves time for status-kanban's Redis to start. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** The idle timeout of a subscription. status-kanban sends a heartbeat every 10 s. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private static final int PAGE_SIZE = 1_000;
    private static final int HTTP_OK = 200;
    private static final int HTTP_CREATED = 201;
    private static final int HTTP_NO_CONTENT = 204;
    private static final String SSE_DATA_PREFIX = "data: ";

    private final URI baseUri;
    private final Duration idleTimeout;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();

    /**
     * Creates a client.
     *
     * @param baseUri status-kanban's address, {@code AION_KANBAN_URL}
     */
    public StaticKanban(URI baseUri) {
        this(baseUri, IDLE_TIMEOUT);
    }

    StaticKanban(URI baseUri, Duration idleTimeout) {
        this.baseUri = baseUri;
        this.idleTimeout = idleTimeout;
    }

    /**
     * Stores a value.
     *
     * @return its ID
     * @throws BadKanban if it exceeds 1 MiB or another limit
     * @throws IOException if status-kanban is unreachable or refuses the value, for example because the topic is full
     */
    public String keep(String topic, Kanban kanban) throws IOException, InterruptedException {
        HttpRequest request = newRequest(topic, "")
                .header("Content-Type", KanbanCodec.JSON_CONTENT_TYPE)
                .POST(HttpRequest.BodyPublishers.ofByteArray(KanbanCodec.toJson(kanban)))
                .build();
        return StaticKanbanJson.parseOne(send(request, HTTP_CREATED)).id();
    }

    /**
     * Returns all values of a topic, oldest first.
     *
     * @throws IOException if status-kanban or its Redis is unreachable
     */
    public List<Kept> list(String topic) throws IOException, InterruptedException {
        List<Kept> values = new ArrayList<>();
        List<Kept> page;
        do {
            String afterParameter = values.isEmpty()
                    ? ""
                    : "&after=" + values.get(values.size() - 1).id();
            page = StaticKanbanJson.parseList(send(
                    newRequest(topic, "?limit=" + PAGE_SIZE + afterParameter)
                            .GET()
                            .build(),
                    HTTP_OK));
            values.addAll(page);
        } while (page.size() == PAGE_SIZE);
        return values;
    }

    /**
     * Deletes a value if it exists.
     *
     * @throws IOException as for {@link #list}
     */
    public void delete(String topic, String id) throws IOException, InterruptedException {
        send(newRequest(topic, "/" + UriText.encode(id)).DELETE().build(), HTTP_NO_CONTENT);
    }

    /**
     * Passes all stored values, and then each new one, to the consumer on this thread. Blocks until the connection ends
     * or the thread is interrupted. A new call starts again with all stored values.
     *
     * @throws IOException as for {@link #list}, and if the connection breaks or is silent for 30 s
     */
    public void follow(String topic, Consumer<Kept> consumer) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri(topic, "/events")).GET().build();
        HttpResponse<InputStream> response = withIdleTimeout(() -> http.send(request, BodyHandlers.ofInputStream()));
        // Close the stream and not the reader, whose close() would wait for a blocked readLine().
        try (InputStream body = response.body()) {
            BufferedReader reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            if (response.statusCode() != HTTP_OK) {
                throw httpError(
                        response.statusCode(),
                        withIdleTimeout(() -> reader.lines().collect(Collectors.joining(" "))));
            }
            for (Optional<String> line = readLine(reader); line.isPresent(); line = readLine(reader)) {
                if (line.get().startsWith(SSE_DATA_PREFIX)) {
                    consumer.accept(StaticKanbanJson.parseOne(
                            line.get().substring(SSE_DATA_PREFIX.length()).getBytes(StandardCharsets.UTF_8)));
                }
            }
        }
    }

    private Optional<String> readLine(BufferedReader reader) throws IOException, InterruptedException {
        return withIdleTimeout(() -> Optional.ofNullable(reader.readLine()));
    }

    /** Runs a blocking read with the idle timeout. Time spent in the consumer does not count. */
    private <T> T withIdleTimeout(Callable<T> read) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(read);
        Threads.start("static kanban", task);
        try {
            return task.get(idleTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException(
                    "status-kanban at " + baseUri + " sent no data for " + idleTimeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public void close() {
        try {
            HttpClient.class.getMethod("shutdownNow").invoke(http);
        } catch (ReflectiveOperationException e) {
            // The method exists only since Java 21. Before that, the garbage collector closes an HttpClient.
        }
    }

    private HttpRequest.Builder newRequest(String topic, String suffix) {
        return HttpRequest.newBuilder(uri(topic, suffix)).timeout(REQUEST_TIMEOUT);
    }

    private URI uri(String topic, String suffix) {
        return baseUri.resolve("/api/static/" + UriText.encode(topic) + suffix);
    }

    private byte[] send(HttpRequest request, int expectedStatus) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
        if (response.statusCode() != expectedStatus) {
            throw httpError(response.statusCode(), new String(response.body(), StandardCharsets.UTF_8));
        }
        return response.body();
    }

    private IOException httpError(int status, String body) {
        return new IOException("status-kanban at " + baseUri + " returned HTTP " + status + ": " + body);
    }
}
