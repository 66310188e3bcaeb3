package io.aion.testing;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A small blocking client for RabbitMQ's management API. */
public final class Management {

    /** Allows for a RabbitMQ that has just started on a slow machine. A call usually takes milliseconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String base;
    private final String authorization;

    /** @param uri {@code http://user:password@host:port} */
    Management(String uri) {
        URI parsed = URI.create(uri);
        this.base = parsed.getScheme() + "://" + parsed.getHost() + ":" + parsed.getPort() + "/api";
        this.authorization = "Basic "
                + Base64.getEncoder().encodeToString(parsed.getUserInfo().getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes one path segment: {@code /} becomes {@code %2F}. */
    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Reads a resource.
     *
     * @param path the path after {@code /api}
     * @throws IllegalStateException if the status is not 2xx
     */
    public JsonNode get(String path) {
        return JSON.readTree(send("GET", path, "").body());
    }

    /** Creates or replaces a resource. */
    public void put(String path, Map<String, ?> body) {
        send("PUT", path, JSON.writeValueAsString(body));
    }

    /** Posts the body and returns the response body, which may be empty. */
    public String post(String path, Map<String, ?> body) {
        return send("POST", path, JSON.writeValueAsString(body)).body();
    }

    /** Deletes a resource. A missing resource is not an error. */
    public void delete(String path) {
        try {
            send("DELETE", path, "");
        } catch (IllegalStateException e) {
            // RabbitMQ 3.10 answers 500 for a connection that is just closing, and 404 afterwards.
            send("DELETE", path, "");
        }
    }

    private HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(TIMEOUT)
                .header("Authorization", authorization)
                .header("Content-Type", "application/json")
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .build();
        // Use a new connection, because RabbitMQ may close an idle one just as it is reused.
        try (HttpClient http = HttpClient.newBuilder()
                .connectTimeout(TIMEOUT)
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            boolean gone = method.equals("DELETE") && response.statusCode() == 404;
            if (response.statusCode() / 100 != 2 && !gone) {
                throw new IllegalStateException(
                        method + " " + base + path + ": " + response.statusCode() + " " + response.body());
            }
            return response;
        } catch (IOException e) {
            throw new IllegalStateException(method + " " + base + path + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted at " + method + " " + base + path, e);
        }
    }
}
