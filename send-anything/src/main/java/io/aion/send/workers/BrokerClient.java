package io.aion.send.workers;

import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The calls to this device's service broker. Each throws an {@link IOException} with the reason for a person. */
public final class BrokerClient implements AutoCloseable {

    /** Less than the silence that ends a connection between devices. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(20);

    private final String url;
    private final ApiToken token;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param url of the service broker; empty for none */
    public BrokerClient(String url, ApiToken token) {
        this.url = url.replaceFirst("/+$", "");
        this.token = token;
    }

    FileStatus status() throws IOException, InterruptedException {
        return JsonMapper.shared().convertValue(call(request("/api/file/status")), FileStatus.class);
    }

    /** Makes a part this device's services.yml, as a revision by that master. */
    void apply(String master, String part) throws IOException, InterruptedException {
        call(request("/api/file")
                .header("Content-Type", "application/yaml")
                .header(CallerHeaders.CLIENT, "master")
                .header(CallerHeaders.USER, CallerHeaders.encode(master))
                .PUT(BodyPublishers.ofString(part)));
    }

    /** @return those of these folders, each with the id of its version, that this device has to fetch */
    Map<String, String> lacking(Map<String, String> programs) throws IOException, InterruptedException {
        JsonNode answer = call(request("/api/programs/lacking")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(programs))));
        Map<String, String> lacking = new LinkedHashMap<>();
        answer.forEachEntry((folder, id) -> lacking.put(folder, id.asString()));
        return lacking;
    }

    /** The answer to {@code GET /api/workers}; none without a broker. */
    JsonNode workers() throws IOException, InterruptedException {
        return url.isEmpty() ? JsonMapper.shared().createArrayNode() : call(request("/api/workers"));
    }

    /** @return the part for each worker that lacks it */
    Map<String, Assignment> update(Roster roster) throws IOException, InterruptedException {
        JsonNode answer = call(request("/api/workers")
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(roster))));
        Map<String, Assignment> parts = new LinkedHashMap<>();
        answer.forEachEntry((name, part) -> parts.put(name, JsonMapper.shared().convertValue(part, Assignment.class)));
        return parts;
    }

    private HttpRequest.Builder request(String path) throws IOException {
        if (url.isEmpty()) {
            throw new IOException("aion.send-anything.broker-url is empty");
        }
        return HttpRequest.newBuilder(URI.create(url + path))
                .timeout(ANSWER_WITHIN)
                .header("Authorization", token.authorization());
    }

    private JsonNode call(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer;
        JsonNode body;
        try {
            answer = http.send(request.build(), BodyHandlers.ofByteArray());
            body = JsonMapper.shared().readTree(answer.body());
        } catch (IOException | RuntimeException e) {
            throw new IOException("no service broker answers at " + url + " (aion.send-anything.broker-url)", e);
        }
        if (answer.statusCode() != 200) {
            String errors = body.path("faults")
                    .valueStream()
                    .filter(fault -> fault.path("severity").asString("").equals("ERROR"))
                    .map(fault -> fault.path("message").asString(""))
                    .collect(Collectors.joining("; "));
            throw new IOException(
                    errors.isEmpty()
                            ? body.path("detail").asString("the service broker answers " + answer.statusCode())
                            : "its AION finds errors in the part, and may need an update: " + errors);
        }
        return body;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
