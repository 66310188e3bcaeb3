package io.aion.spring.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.messaging.OutageException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Tests the outage exceptions of a generated project, with {@code RestClient} on both HTTP libraries of the JDK. */
class HttpOutagesTest {

    private static final String TEMPLATE =
            "../../aionctl/src/main/resources/io/aion/ctl/new/java/application.properties";
    private static final String PROPERTY = "aion.microservice.outage-exceptions";

    private HttpServer server;

    /** The server answers as {@code path} says. */
    record Call(String path) {}

    record Answer(int count) {}

    record Caller(RestClient client) {
        @KanbanListener
        void call(Call call) throws IOException {
            if (call.path().equals("truncated-file")) {
                new GZIPInputStream(new ByteArrayInputStream(new byte[1])).close();
            }
            client.post()
                    .uri("/" + call.path())
                    .body(call.path().equals("missing-file") ? new FileSystemResource("/nowhere/file") : Map.of())
                    .retrieve()
                    .body(Answer.class);
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", HttpOutagesTest::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void theUsualOutagesMakeTheKanbanWait() throws IOException {
        withEachLibrary(Duration.ofMillis(500), aion -> {
            for (String path : List.of("hang", "hang-in-body", "close", "close-in-body", "502", "503", "504")) {
                assertThat(aion.hand(new Call(path)).failure()).as(path).isInstanceOf(OutageException.class);
            }
        });
    }

    @Test
    void anErrorOfOneKanbanIsNotAnOutage() throws IOException {
        withEachLibrary(Duration.ofSeconds(30), aion -> {
            assertThat(aion.hand(new Call("200")).handled()).isTrue();
            assertThat(aion.hand(new Call("truncated-file")).failure()).isInstanceOf(EOFException.class);
            for (String path : List.of("500", "400", "404", "bad-json", "missing-file")) {
                assertThat(aion.hand(new Call(path)).failure()).as(path).isNotInstanceOf(OutageException.class);
            }
        });
    }

    private void withEachLibrary(Duration timeout, Consumer<KanbanTester> test) throws IOException {
        String exceptions = PropertiesLoaderUtils.loadProperties(new FileSystemResource(TEMPLATE))
                .getProperty(PROPERTY);
        var httpClient = new JdkClientHttpRequestFactory();
        httpClient.setReadTimeout(timeout);
        var urlConnection = new SimpleClientHttpRequestFactory();
        urlConnection.setReadTimeout(timeout);
        for (ClientHttpRequestFactory library : List.of(httpClient, urlConnection)) {
            RestClient client = RestClient.builder()
                    .requestFactory(library)
                    .baseUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .build();
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(KanbanAutoConfiguration.class, JacksonAutoConfiguration.class))
                    .withPropertyValues(PROPERTY + "=" + exceptions)
                    .withBean(Caller.class, () -> new Caller(client))
                    .run(context -> test.accept(context.getBean(KanbanTester.class)));
        }
    }

    /** An exchange that stays open hangs. An exception makes the server close the connection. */
    private static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(1);
        exchange.getRequestBody().readAllBytes();
        if (!path.equals("hang") && !path.equals("close")) {
            byte[] body = (path.equals("200") ? "{\"count\": 1}" : "{\"count\":").getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(
                    path.matches("\\d+") ? Integer.parseInt(path) : 200, path.endsWith("in-body") ? 99 : body.length);
            exchange.getResponseBody().write(body);
            exchange.getResponseBody().flush();
        }
        if (path.startsWith("close")) {
            throw new IOException("closed on purpose");
        }
        if (!path.startsWith("hang")) {
            exchange.close();
        }
    }
}
