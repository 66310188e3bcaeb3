package io.aion.sweeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts the whole data-sweeper service, which deletes old files in passes called sweeps, and tests it over HTTP. Its
 * only rule deletes all files of the microservice "camera". The "original API" is the endpoint that is compatible with
 * aion-core, AION's predecessor.
 */
@OnRabbitMq
@SuppressWarnings("NullAway.Init") // set before all tests
class ApplicationTest {

    @TempDir
    static Path home;

    private static final int PORT = FreePorts.next();
    private static final int ORIGINAL_API_PORT = FreePorts.next();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static TestVirtualHost host;
    private static ConfigurableApplicationContext application;

    private record Answer(int status, JsonNode body) {}

    @BeforeAll
    static void start() throws Exception {
        host = TestBroker.get().newVirtualHost();
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
        }
        Files.createDirectories(home.resolve("Data/camera_1"));
        Files.createDirectory(home.resolve("config"));
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [{service: camera, maxFiles: 0}]");
        application = DataSweeper.application()
                .run(
                        "--server.port=" + PORT,
                        "--management.server.port=0",
                        "--aion.home=" + home,
                        "--aion.rabbitmq.url=" + host.amqp(),
                        "--aion.rabbitmq.management-url=" + host.management(),
                        "--aion.data-sweeper.every=1d",
                        "--aion.data-sweeper.grace=0s",
                        "--aion.data-sweeper.sweeper.enabled=true",
                        "--aion.data-sweeper.sweeper.port=" + ORIGINAL_API_PORT);
        // Waits until the plan no longer says that AION "can't see" which messages (kanban) are queued.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !call("GET", "/api/sweeps/plan", false)
                        .body()
                        .path("note")
                        .stringValue()
                        .contains("can't see"));
        // A file from before the first poll of RabbitMQ would be kept, because an unknown kanban might need it.
        Files.writeString(home.resolve("Data/camera_1/a.jpg"), "12345");
    }

    @AfterAll
    static void stop() {
        application.close();
        host.close();
    }

    private static Answer call(String method, String path, boolean token) throws Exception {
        return call(PORT, method, path, token, HttpRequest.BodyPublishers.noBody());
    }

    private static Answer call(int port, String method, String path, boolean token, HttpRequest.BodyPublisher body)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .method(method, body);
        if (token) {
            request.header(
                    "Authorization",
                    "Bearer " + Files.readString(home.resolve("token")).strip());
        }
        HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), JsonMapper.shared().readTree(response.body()));
    }

    @Test
    void apiProtectsFilesShowsThePlanAndSweeps() throws Exception {
        String kept = "/api/sweeps/kept?path=Data/camera_1/a.jpg";
        // "kept" is the list of protected files. Changes need the token (true), and an existing path in Data.
        assertThat(call("POST", "/api/sweeps", false).status()).isEqualTo(401);
        assertThat(call("PUT", kept, false).status()).isEqualTo(401);
        assertThat(call("PUT", "/api/sweeps/kept?path=config/services.yml", true)
                        .status())
                .isEqualTo(400);
        assertThat(call("PUT", "/api/sweeps/kept?path=Data/nowhere", true)
                        .body()
                        .path("detail")
                        .stringValue())
                .contains("does not exist");
        assertThat(call("PUT", kept, true).body().path("path").stringValue()).isEqualTo("Data/camera_1/a.jpg");
        assertThat(call("GET", "/api/sweeps/kept", false).body().get(0).stringValue())
                .isEqualTo("Data/camera_1/a.jpg");
        // A sweep deletes nothing while the file is protected.
        assertThat(call("POST", "/api/sweeps", true).body().path("files").intValue())
                .isZero();
        assertThat(call("DELETE", kept, true).status()).isEqualTo(200);
        // The plan previews the next sweep, and "goes" means that the files would be deleted.
        JsonNode line =
                call("GET", "/api/sweeps/plan", false).body().path("files").get(0);
        assertThat(line.path("goes").booleanValue()).isTrue();
        assertThat(line.path("example").stringValue()).isEqualTo("Data/camera_1/a.jpg");
        assertThat(call("POST", "/api/sweeps", true).body().path("files").intValue())
                .isEqualTo(1);
        assertThat(home.resolve("Data/camera_1/a.jpg")).doesNotExist();
        // The history starts with this sweep, which was requested ("asked") and freed the file's 5 bytes.
        JsonNode last = call("GET", "/api/sweeps", false).body().get(0);
        assertThat(last.path("cause").stringValue()).isEqualTo("asked");
        assertThat(last.path("bytes").intValue()).isEqualTo(5);
        assertThat(last.path("at").stringValue()).startsWith("20");
    }

    @Test
    void apiReportsDiskUsage() throws Exception {
        Answer answer = call("GET", "/api/sweeps/disk", false);
        assertThat(answer.status()).isEqualTo(200);
        // The default threshold for a full disk.
        assertThat(answer.body().path("fullPercent").doubleValue()).isEqualTo(80);
        JsonNode disk = answer.body().path("disks").get(0);
        assertThat(disk.path("folders").get(0).stringValue()).isEqualTo("Data");
        assertThat(disk.path("bytes").longValue())
                .isLessThanOrEqualTo(home.toFile().getTotalSpace())
                .isGreaterThan(disk.path("freeBytes").longValue());
        // There is no forecast yet.
        assertThat(disk.path("hoursUntilFull").isNull()).isTrue();
    }

    /** Posts a request to empty a folder. HOME in the JSON stands for the home folder. */
    private static Answer callOriginalApi(boolean token, String json) throws Exception {
        return call(
                ORIGINAL_API_PORT,
                "POST",
                "/sweeper",
                token,
                HttpRequest.BodyPublishers.ofString(json.replace("HOME", home.toString())));
    }

    @Test
    void eachSweepSkipsTheFilesThatAreCurrentlyOpen() throws Exception {
        Path folder = Files.createDirectories(home.resolve("Data/open_1"));
        Path first = Files.writeString(folder.resolve("first"), "12345");
        Path second = folder.resolve("second");
        String all = "{\"dir_path\": \"HOME/Data/open_1\"}";
        try (var _ = Files.newInputStream(first)) {
            callOriginalApi(true, all);
            assertThat(first).exists();
        }
        try (var _ = Files.newOutputStream(second)) {
            callOriginalApi(true, all);
            assertThat(first).doesNotExist();
            assertThat(second).exists();
        }
        Files.delete(second);
    }

    @Test
    void originalApiEmptiesAFolder() throws Exception {
        Path folder = home.resolve("Data/other_1/day");
        Files.createDirectories(folder.resolve("night"));
        Path outside = Files.createDirectory(home.resolve("outside"));
        for (String name : List.of("a.jpg", "b.jpg", "c.mp4", "c.json", "c.tar.gz", "night/d.jpg")) {
            Files.writeString(folder.resolve(name), "12345");
        }
        Files.writeString(outside.resolve("precious"), "12345");
        Files.createSymbolicLink(folder.resolve("link"), outside);
        Files.writeString(folder.resolveSibling("e.jpg"), "12345");
        String day = "{\"dir_path\": \"HOME/Data/other_1/day\"";

        assertThat(callOriginalApi(false, day + "}").status()).isEqualTo(401);
        assertThat(call(ORIGINAL_API_PORT, "GET", "/api/sweeps", true, HttpRequest.BodyPublishers.noBody())
                        .status())
                .as("the port of the original API serves nothing else")
                .isEqualTo(404);
        // Rejected: folders outside Data, no folder, values of the wrong type, and wildcards.
        for (String wrong : List.of(
                "{\"dir_path\": \"HOME/config\"}",
                "{\"dir_path\": \"HOME/Data/../config\"}",
                "{\"dir_path\": \"/\"}",
                "{}",
                day + ", \"exclude_files\": \"a.jpg\"}",
                day + ", \"exclude_files\": [\"*.jpg\"]}",
                day + ", \"exclude_file_extensions\": [\"*.mp4\"]}",
                day + ", \"is_recursive\": \"no\"}")) {
            assertThat(callOriginalApi(true, wrong).status()).as(wrong).isEqualTo(400);
        }
        // Only b.jpg is neither excluded nor in a subfolder.
        String except =
                ", \"exclude_files\": [\"a.jpg\"], \"exclude_file_extensions\": [\"mp4\", \".json\", \"tar.gz\"]";
        assertThat(callOriginalApi(true, day + except + "}")
                        .body()
                        .path("files")
                        .intValue())
                .isEqualTo(1);
        assertThat(folder.resolve("b.jpg")).doesNotExist();
        assertThat(folder.resolve("night/d.jpg")).exists();
        // The five files that were excluded or in the subfolder before.
        assertThat(callOriginalApi(true, day + ", \"is_recursive\": true}")
                        .body()
                        .path("files")
                        .intValue())
                .isEqualTo(5);
        // Nothing outside the folder is deleted, not even through the link.
        assertThat(folder.resolveSibling("e.jpg")).exists();
        assertThat(outside.resolve("precious")).exists();
    }
}
