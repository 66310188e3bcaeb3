package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how avis-backend serves AION's web page. A small test page replaces the one in the jar. {@code assertProblem}
 * checks a response's status and a part of its error message.
 */
class PageTest {

    private static final String SCRIPT = "/assets/app-0a1b2c3d.js";

    @TempDir
    static Path home;

    private static Service service;

    @BeforeAll
    static void start() {
        service = new Service(Composed.class, home);
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @Test
    void pageHasStrictSecurityHeadersAndIsNeverCached() throws Exception {
        HttpResponse<String> page = service.get("/");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body()).contains("A page for tests");
        assertThat(header(page, "Content-Type")).isEqualToIgnoringCase("text/html;charset=UTF-8");
        assertThat(header(page, "Content-Security-Policy"))
                .contains("default-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(header(page, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(page, "Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-store");
        assertThat(service.get("/index.html").body()).isEqualTo(page.body());
    }

    @Test
    void assetWithAContentHashIsCachedForAYear() throws Exception {
        HttpResponse<String> script = service.get(SCRIPT);
        assertThat(header(script, "Cache-Control")).contains("max-age=31536000", "immutable");
        assertThat(header(script, "Content-Type")).startsWith("text/javascript");
        assertThat(header(script, "X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void assetsAreCompressedIfTheClientAcceptsGzip() throws Exception {
        String plain = service.get(SCRIPT).body();
        HttpResponse<byte[]> packed = Service.HTTP.send(
                service.request(SCRIPT)
                        .header("Accept-Encoding", "deflate, gzip;q=0.8, br")
                        .build(),
                BodyHandlers.ofByteArray());
        assertThat(header(packed, "Content-Encoding")).isEqualTo("gzip");
        assertThat(header(packed, "Vary")).isEqualTo("Accept-Encoding");
        assertThat(packed.body()).hasSizeLessThan(plain.length());
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body())).readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(plain);
        // q=0 means that the client refuses gzip.
        assertThat(header(
                        Service.send(service.request(SCRIPT).header("Accept-Encoding", "gzip;q=0")),
                        "Content-Encoding"))
                .isEmpty();
    }

    @Test
    void headRequestReturnsTheContentLength() throws Exception {
        HttpResponse<String> head = Service.send(service.request("/").method("HEAD", BodyPublishers.noBody()));
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(Integer.parseInt(header(head, "Content-Length"))).isGreaterThan(100);
    }

    @Test
    void pathsOutsideThePageReturn404() throws Exception {
        for (String path :
                new String[] {"/nothing.js", "/assets", "/assets/", "/a/../index.html", "/page/index.html", "/api"}) {
            assertThat(service.get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(service.get("/a".repeat(3_000)).statusCode()).isEqualTo(404);
        assertProblem(service.get("/api/board"), 404, "/api/board");
        // The page itself exists, but does not accept POST.
        assertThat(Service.send(service.post("/", "{}").header("Authorization", "Bearer " + service.token()))
                        .statusCode())
                .isEqualTo(405);
    }

    @Test
    void managementPortDoesNotServeThePage() throws Exception {
        assertThat(Service.send(HttpRequest.newBuilder(service.actuator("/actuator/health/liveness")))
                        .body())
                .contains("UP");
        assertThat(Service.send(HttpRequest.newBuilder(service.actuator("/"))).statusCode())
                .isEqualTo(404);
    }

    /** Behind a proxy that strips a path prefix, all URLs in the page must resolve below that prefix. */
    @Test
    void pageWorksBelowAPathPrefix() throws Exception {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/device/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath().substring("/device".length());
                HttpResponse<byte[]> answer =
                        Service.HTTP.send(service.request(path).build(), BodyHandlers.ofByteArray());
                exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
                exchange.getResponseBody().write(answer.body());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        proxy.start();
        try {
            URI page = URI.create("http://127.0.0.1:" + proxy.getAddress().getPort() + "/device/");
            String html = Service.send(HttpRequest.newBuilder(page)).body();
            Matcher script = Pattern.compile("src=\"([^\"]+)\"").matcher(html);
            assertThat(script.find()).isTrue();
            // The test page's script contains the word "kanban".
            assertThat(Service.send(HttpRequest.newBuilder(page.resolve(script.group(1))))
                            .body())
                    .contains("kanban");
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void buildWithoutThePageExplainsHowToBuildIt(@TempDir Path other) throws Exception {
        try (Service without = new Service(WithoutPage.class, other)) {
            HttpResponse<String> page = without.get("/");
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("Node.js 18 or later", "apt-get install nodejs npm");
            assertThat(header(page, "Content-Security-Policy")).contains("default-src 'self'");
            // Without a page, AION also issues no sign-in codes.
            assertProblem(
                    Service.send(
                            without.post("/api/page/codes", "").header("Authorization", "Bearer " + without.token())),
                    503,
                    "built without its web page");
        }
    }
}
