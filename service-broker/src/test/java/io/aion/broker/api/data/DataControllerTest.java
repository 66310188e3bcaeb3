package io.aion.broker.api.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.DataLinks;
import io.aion.spring.ServiceProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Tests the endpoint that serves files from AION's folder {@code Data}, over HTTP. A request needs a signed, expiring
 * URL, which {@code DataLinks} creates from the API token.
 */
class DataControllerTest {

    private static final byte[] PNG = HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path home;

    @TempDir
    static Path elsewhere;

    private static Path data;
    private static DataLinks links;
    private static ConfigurableApplicationContext service;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(CommonConfiguration.class)
    static class ControllerOnlyApplication {
        @Bean
        DataController controller(AionHome home, ApiToken token, Clock clock) {
            return new DataController(home, token, false, clock);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        service = ServiceProgram.of(ControllerOnlyApplication.class, "service-broker")
                .run(
                        "--server.port=0",
                        "--management.server.port=0",
                        "--management.endpoint.health.validate-group-membership=false",
                        "--aion.home=" + home);
        data = Files.createDirectories(home.toRealPath().resolve("Data"));
        links = new DataLinks(ApiToken.readOrCreate(new AionHome(home)), Clock.systemUTC());
        Files.createDirectories(data.resolve("camera_1"));
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @Test
    void imageIsServedInlineWhateverItsFileName() throws Exception {
        Files.write(data.resolve("camera_1/bottle 1 瓶.txt"), PNG);
        HttpResponse<byte[]> answer =
                get(home.resolve("Data/camera_1/bottle 1 瓶.txt").toString());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo(PNG);
        assertThat(header(answer, "Content-Type")).isEqualTo("image/png");
        assertThat(header(answer, "Content-Disposition")).startsWith("inline").contains("filename*=UTF-8''bottle%201");
        assertThat(header(answer, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(answer, "Content-Security-Policy")).contains("sandbox");
    }

    @Test
    void contentThatABrowserCouldExecuteIsServedAsADownload() throws Exception {
        String page = "<svg xmlns='http://www.w3.org/2000/svg'><script>alert(1)</script></svg>".repeat(2_000);
        for (String name : new String[] {"a.svg", "a.html", "a.png"}) {
            Files.writeString(data.resolve("camera_1").resolve(name), page);
            HttpResponse<byte[]> answer = get("camera_1/" + name);
            assertThat(new String(answer.body(), StandardCharsets.UTF_8)).isEqualTo(page);
            assertThat(header(answer, "Content-Type")).isEqualTo("application/octet-stream");
            assertThat(header(answer, "Content-Disposition")).startsWith("attachment");
        }
    }

    @Test
    void videoAndAudioHaveTheirContentTypeAndSupportRanges() throws Exception {
        for (String file : List.of(
                "a.MP4 video/mp4",
                "a.webm video/webm",
                "a.mov video/quicktime",
                "a.wav audio/wav",
                "a.mp3 audio/mpeg",
                "a.m4a audio/mp4",
                "a.opus audio/ogg")) {
            Files.writeString(data.resolve("camera_1").resolve(file.split(" ")[0]), "0123456789");
            assertThat(header(get("camera_1/" + file.split(" ")[0]), "Content-Type"))
                    .isEqualTo(file.split(" ")[1]);
        }
        assertThat(getRange("bytes=0-1")).isEqualTo("206 bytes 0-1/10 01");
        assertThat(getRange("bytes=7-")).isEqualTo("206 bytes 7-9/10 789");
        assertThat(getRange("bytes=8-99")).isEqualTo("206 bytes 8-9/10 89");
        assertThat(getRange("bytes=-3")).isEqualTo("206 bytes 7-9/10 789");
        assertThat(getRange("bytes=10-")).isEqualTo("416 bytes */10 ");
        // A request for several ranges, or in another unit, gets the whole file.
        assertThat(getRange("bytes=0-1,4-5")).isEqualTo("200  0123456789");
        assertThat(getRange("lines=1")).isEqualTo("200  0123456789");
    }

    /** Requests a range of a.MP4, and returns the status, the Content-Range and the body, separated by spaces. */
    private static String getRange(String range) throws Exception {
        HttpResponse<byte[]> answer =
                send(request(links.urlFor("camera_1/a.MP4")).header("Range", range));
        return answer.statusCode() + " "
                + answer.headers().firstValue("Content-Range").orElse("") + " "
                + new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Test
    void headRequestReturnsTheSize() throws Exception {
        Files.write(data.resolve("camera_1/large"), new byte[300_000]);
        HttpResponse<byte[]> answer =
                send(request(links.urlFor("camera_1/large")).method("HEAD", BodyPublishers.noBody()));
        assertThat(header(answer, "Content-Length")).isEqualTo("300000");
        assertThat(get("camera_1/large").body()).hasSize(300_000);
    }

    @Test
    void pathsAndSymlinksCannotEscapeTheDataFolder() throws Exception {
        Files.writeString(elsewhere.resolve("secret"), "secret");
        Files.createSymbolicLink(data.resolve("camera_1/link"), elsewhere.resolve("secret"));
        Files.createSymbolicLink(data.resolve("away"), elsewhere);
        assertRefused("camera_1/link", "link");
        assertRefused("away/secret", "link");
        assertRefused("../token", "is outside");
        assertRefused("camera_1/../../token", "is outside");
        assertRefused(home.resolve("token").toString(), "is outside");
        assertRefused("/etc/hostname", "is outside");
        assertRefused(data.toString(), "is outside");
        assertRefused("a\0b", "is outside");
    }

    @Test
    void folderOrMissingFileIsRefusedWithTheReason() throws Exception {
        assertRefused("camera_1", "folder");
        assertRefused("camera_1/gone.jpg", "was deleted");
        assertRefused("none/gone.jpg", "was deleted");
    }

    @Test
    void onlyAValidSignedLinkGivesAccess() throws Exception {
        Files.writeString(data.resolve("camera_1/other"), "other");
        String path = "camera_1/other";
        DataLinks signedWithAnotherToken =
                new DataLinks(ApiToken.readOrCreate(new AionHome(elsewhere)), Clock.systemUTC());
        DataLinks expiredLinks =
                new DataLinks(ApiToken.readOrCreate(new AionHome(home)), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        assertThat(send(request(links.urlFor(path))).statusCode()).isEqualTo(200);
        assertThat(send(request(signedWithAnotherToken.urlFor(path))).statusCode())
                .isEqualTo(404);
        assertThat(send(request(expiredLinks.urlFor(path))).statusCode()).isEqualTo(404);
        // The signature of another path, and no signature at all.
        assertThat(send(request(links.urlFor("camera_1/large").replace("large", "other")))
                        .statusCode())
                .isEqualTo(404);
        assertThat(send(request("/api/data?path=camera_1/other")).statusCode()).isEqualTo(400);
    }

    private static void assertRefused(String path, String reason) throws Exception {
        HttpResponse<byte[]> answer = get(path);
        assertThat(answer.statusCode()).as(path).isEqualTo(404);
        assertThat(new String(answer.body(), StandardCharsets.UTF_8)).as(path).contains(reason);
    }

    private static HttpResponse<byte[]> get(String path) throws Exception {
        return send(request(links.urlFor(path)));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port") + path));
    }

    private static HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofByteArray());
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }
}
