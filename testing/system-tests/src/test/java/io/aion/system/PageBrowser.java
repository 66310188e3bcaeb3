package io.aion.system;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Talks to the server of a page as clients/web does. */
final class PageBrowser implements WebSocket.Listener, AutoCloseable {

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<JsonNode> messages = new CopyOnWriteArrayList<>();
    private final StringBuilder frame = new StringBuilder();
    private final int port;
    private final WebSocket socket;

    /** Waits until the page is served. */
    PageBrowser(int port) {
        this.port = port;
        URI address = URI.create("ws://127.0.0.1:" + port + "/aion/socket");
        socket = await().atMost(Progress.LIMIT)
                .ignoreExceptions()
                .until(
                        () -> http.newWebSocketBuilder()
                                .buildAsync(address, this)
                                .get(),
                        _ -> true);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
        frame.append(text);
        if (last) {
            JsonMapper.shared().readTree(frame.toString()).forEach(messages::add);
            frame.setLength(0);
        }
        return WebSocket.Listener.super.onText(from, text, last);
    }

    /** Sends a subscription. Single quotes in the JSON stand for double quotes. */
    void want(String wanted) {
        socket.sendText(wanted.replace('\'', '"'), true).join();
    }

    /** Sends an HTTP request. Single quotes in the body stand for double quotes. */
    HttpResponse<String> call(String method, String path, String body) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Progress.LIMIT)
                        .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                BodyHandlers.ofString());
    }

    List<JsonNode> all(String type) {
        return messages.stream()
                .filter(message -> message.path("type").asString().equals(type))
                .toList();
    }

    /** Waits until the newest message of this type matches the predicate. */
    JsonNode newest(String type, Predicate<JsonNode> fits) {
        return await().atMost(Progress.LIMIT)
                .until(() -> all(type), all -> !all.isEmpty() && fits.test(all.getLast()))
                .getLast();
    }

    JsonNode awaitProblem(String problem) {
        return newest(
                "state", message -> message.at("/state/problem").asString().equals(problem));
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
    }
}
