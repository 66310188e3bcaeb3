package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.testing.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests avis-backend, the server of the web page, as a gateway to AION's other services. A fake server stands in for
 * the service status-kanban, and service-broker is unreachable. {@code assertProblem} checks a response's status and a
 * part of its error message.
 */
@Timeout(60)
class GatewayTest {

    @TempDir
    static Path home;

    private static final CountDownLatch FIRST_EVENT_READ = new CountDownLatch(1);

    private static ExecutorService threads;
    private static HttpServer fakeStatusKanban;
    private static int closedPort;
    private static Service service;

    @BeforeAll
    static void start() throws IOException {
        fakeStatusKanban = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        fakeStatusKanban.createContext("/api/static/lamp", GatewayTest::echo);
        fakeStatusKanban.createContext("/api/board/events", GatewayTest::events);
        fakeStatusKanban.createContext("/api/board/broken", GatewayTest::truncatedResponse);
        fakeStatusKanban.createContext("/api/board/slow", exchange -> {});
        threads = Executors.newVirtualThreadPerTaskExecutor();
        fakeStatusKanban.setExecutor(threads);
        fakeStatusKanban.start();
        closedPort = FreePorts.next();
        service = new Service(
                AvisBackend.class,
                home,
                "--aion.avis-backend.gateway.status-kanban=http://127.0.0.1:"
                        + fakeStatusKanban.getAddress().getPort(),
                "--aion.avis-backend.gateway.service-broker=http://127.0.0.1:" + closedPort,
                "--aion.avis-backend.gateway.answer-within=5s");
    }

    @AfterAll
    static void stop() {
        service.close();
        fakeStatusKanban.stop(0);
        threads.shutdownNow();
    }

    @Test
    void gatewayForwardsTokenAndBodyAndReturnsTheResponse() throws Exception {
        HttpResponse<String> answer = send(service.post("/api/static/lamp?a=%C3%A4&b=1", "{\"on\":true}")
                .header("Authorization", "Bearer " + service.token()));
        assertThat(answer.statusCode()).isEqualTo(201);
        assertThat(header(answer, "Content-Type")).isEqualTo("application/json");
        assertThat(answer.body())
                .isEqualTo("POST /api/static/lamp?a=%C3%A4&b=1 Bearer " + service.token()
                        + " length 11 from null {\"on\":true}");
    }

    /** A browser must not execute the content of a file, even if the file comes through the gateway. */
    @Test
    void gatewayKeepsTheSecurityHeadersOfAFile() throws Exception {
        HttpResponse<String> answer = service.get("/api/static/lamp");
        assertThat(header(answer, "Content-Security-Policy")).isEqualTo("sandbox");
        assertThat(header(answer, "X-Content-Type-Options")).isEqualTo("nosniff");
        // HEAD reports the same length as GET, without a body.
        HttpResponse<String> head = send(service.request("/api/static/lamp").method("HEAD", BodyPublishers.noBody()));
        assertThat(header(head, "Content-Length")).isEqualTo(header(answer, "Content-Length"));
        assertThat(head.body()).isEmpty();
    }

    @Test
    void changeWithoutTheTokenIsRefused() throws Exception {
        assertProblem(send(service.post("/api/static/lamp", "{}")), 401, "token");
    }

    @Test
    void eventsAreForwardedWithoutBuffering() throws Exception {
        HttpResponse<InputStream> answer =
                Service.HTTP.send(service.request("/api/board/events").build(), BodyHandlers.ofInputStream());
        assertThat(header(answer, "Content-Type")).startsWith("text/event-stream");
        try (BufferedReader events = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            assertThat(events.readLine()).isEqualTo("data: 1");
            // The service sends the second event only after this signal.
            FIRST_EVENT_READ.countDown();
            assertThat(events.readLine()).isEmpty();
            assertThat(events.readLine()).isEqualTo("data: 2");
        }
    }

    @Test
    void errorNamesTheUnreachableOrSlowService() throws Exception {
        assertProblem(
                service.get("/api/services"), 503, "service-broker does not answer at http://127.0.0.1:" + closedPort);
        assertProblem(service.get("/api/board/slow"), 503, "status-kanban does not answer in time");
        // No service has this path.
        assertProblem(service.get("/api/nothing"), 404, "/api/nothing");
    }

    @Test
    void truncatedResponseFailsInsteadOfLookingComplete() {
        assertThatThrownBy(() -> service.get("/api/board/broken")).isInstanceOf(IOException.class);
    }

    @Test
    void callsOfAvisBackendItselfAreNotForwarded() throws Exception {
        // avis-backend itself checks sign-in codes, and rejects this one.
        assertProblem(send(service.post("/api/page/sign-in", "{\"code\":\"x\"}")), 403, "this sign-in code");
    }

    @Test
    void shutdownDoesNotWaitForOpenEventStreams(@TempDir Path other) throws Exception {
        Service second = new Service(
                AvisBackend.class,
                other,
                "--aion.avis-backend.gateway.status-kanban=http://127.0.0.1:"
                        + fakeStatusKanban.getAddress().getPort());
        HttpResponse<InputStream> events =
                Service.HTTP.send(second.request("/api/board/events").build(), BodyHandlers.ofInputStream());
        long startNanos = System.nanoTime();
        second.close();
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .as("less than Spring's graceful shutdown timeout of 30 s")
                .isLessThan(Duration.ofSeconds(20));
        events.body().close();
    }

    /** Responds with the request's method, URI, Authorization, Content-Length, Origin and body. */
    private static void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] answer = (exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                            + exchange.getRequestHeaders().getFirst("Authorization") + " length "
                            + exchange.getRequestHeaders().getFirst("Content-Length") + " from "
                            + exchange.getRequestHeaders().getFirst("Origin") + " " + body)
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            if (exchange.getRequestMethod().equals("HEAD")) {
                // The length of the response to GET, whose name is one letter shorter than HEAD.
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(answer.length - 1));
                exchange.sendResponseHeaders(201, -1);
                return;
            }
            exchange.sendResponseHeaders(201, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private static void events(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            OutputStream out = exchange.getResponseBody();
            out.write("data: 1\n\n".getBytes(StandardCharsets.UTF_8));
            out.flush();
            if (FIRST_EVENT_READ.await(30, TimeUnit.SECONDS)) {
                out.write("data: 2\n\n".getBytes(StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the connection before it has sent the announced Content-Length. */
    private static void truncatedResponse(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 100);
        exchange.getResponseBody().write("[1,".getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
        exchange.close();
    }
}
