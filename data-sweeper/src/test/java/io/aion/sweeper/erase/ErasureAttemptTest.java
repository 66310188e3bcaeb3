package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.sun.net.httpserver.HttpServer;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.AtomicFile;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.watch.DataPaths;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs one attempt to erase a person's messages (kanban) and their files, while one of those kanban is still queued.
 * The kanban are routed to the device "far". The device "before" is listed but gets no kanban now, and "scrapped" is no
 * longer listed.
 */
@OnRabbitMq
class ErasureAttemptTest {

    private static final Clock CLOCK = Clock.systemUTC();
    private static final Instant LOG_START = Instant.parse("2026-11-01T10:00:00Z");
    private static final ServicesFile FILE = ServicesParser.parse("""
                    devices: {far: {addr: 127.0.0.1}, before: {addr: 127.0.0.1}}
                    microservices:
                      door: {nextService: {default: [{name: b, device: far}]}}
                    """.getBytes(StandardCharsets.UTF_8), "services.yml")
            .file()
            .orElseThrow();

    @TempDir
    Path home;

    private final List<LogCalls.MarkRequest> markRequests = new CopyOnWriteArrayList<>();

    private final FilesInUse filesInUse = new FilesInUse() {
        @Override
        public String useReason(long path) {
            return path == PathHash.of("Data/door_1/needed") ? "a kanban needs it" : "";
        }

        @Override
        public String uncertaintyReason(long written) {
            return "";
        }

        @Override
        public String note() {
            return "";
        }
    };

    /** Writes a file, and returns a kanban of the microservice "door" that lists it. Its ID is the file's name. */
    private Item kanban(String file) throws IOException {
        Path folder = Files.createDirectories(home.resolve("Data/door_1"));
        Files.writeString(folder.resolve(file), "12345");
        return new Item(file, "f", "door", "default", "", folder.toString(), List.of(file), List.of());
    }

    /** Starts a stub that answers for all services that store personal data. */
    private HttpServer startStubServices(LogCalls.SearchResponse found) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            byte[] asked = call.getRequestBody().readAllBytes();
            Object answer = new ErasureResponse(0, "");
            if (call.getRequestURI().getPath().equals(LogCalls.FIND_PATH)) {
                answer = found;
            } else if (call.getRequestURI().getPath().equals(LogCalls.MARK_PATH)) {
                markRequests.add(JsonMapper.shared().readValue(asked, LogCalls.MarkRequest.class));
            }
            byte[] responseBody = JsonMapper.shared().writeValueAsBytes(answer);
            call.sendResponseHeaders(200, responseBody.length);
            call.getResponseBody().write(responseBody);
            call.close();
        });
        server.start();
        return server;
    }

    private static String nextNotice(Channel channel) throws IOException {
        return new String(channel.basicGet(Names.deviceQueue("before"), true).getBody(), StandardCharsets.UTF_8);
    }

    @Test
    void attemptMarksAllFoundKanbanAndDoesNotWaitForARemovedDevice() throws Exception {
        Path usb = Files.createDirectories(home.resolve("usb"));
        Files.writeString(usb.resolve("picture"), "12345");
        // Two kanban whose files AION can't erase: one is outside Data, and one is behind a symbolic link.
        Item outside = new Item("outside", "f", "door", "default", "", usb.toString(), List.of("picture"), List.of());
        Files.createDirectories(home.resolve("Data/door_1"));
        Files.createSymbolicLink(home.resolve("Data/door_1/usb"), usb);
        Item linked = new Item("linked", "f", "door", "default", "", "door_1/usb", List.of("picture"), List.of());
        // The search of the log finds four kanban. The queued kanban still needs the file "needed".
        HttpServer server = startStubServices(new LogCalls.SearchResponse(
                List.of(kanban("free"), kanban("needed"), outside, linked), "", false, LOG_START));
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel();
                ErasureNotices devices = new ErasureNotices(new BrokerAddress(host.amqp()), CLOCK)) {
            for (String device : List.of("far", "before")) {
                channel.queueDeclare(Names.deviceQueue(device), true, false, false, Map.of("x-queue-type", "quorum"));
            }
            // An earlier attempt to erase person 4711 has notified the device "scrapped".
            Erasure asked = Erasure.of("e1", CLOCK.instant(), Erasure.HashedId.of("4711", "key"), null)
                    .withAttempt(CLOCK.instant(), Set.of("scrapped"), ErasedCounts.ZERO, List.of("more"), List.of())
                    .reopened("another reason");
            ErasureAttempt attempt = new ErasureAttempt(
                    new ErasureClient(keeper -> Optional.of(address), ApiToken.readOrCreate(new AionHome(home))),
                    new FileEraser(
                            home,
                            new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept"))),
                            filesInUse,
                            () -> DatabasePaths.EMPTY,
                            Duration.ZERO,
                            CLOCK),
                    new DataPaths(home),
                    devices,
                    asked,
                    asked.toCriteria("key", List.of("person"), false));
            attempt.run(FILE);
            // Each request is shown as its kanban IDs, and whether to remove those kanban from the log.
            assertThat(markRequests)
                    .extracting(request ->
                            request.kanban().stream().map(LogCalls.Ref::id).toList() + " " + request.remove())
                    .containsExactly("[free, outside, linked] true", "[needed] false");
            assertThat(home.resolve("Data/door_1/free")).doesNotExist();
            assertThat(channel.messageCount(Names.deviceQueue("before")))
                    .as("every listed device is notified, because routes may have changed")
                    .isEqualTo(1);
            assertThat(nextNotice(channel))
                    .as("the notice names each removed kanban, even if its file cannot be erased")
                    .contains("free", "outside", "linked")
                    .doesNotContain("needed");
            // The notice to "far" is still queued, which needs a retry. Problems that no retry can fix are only
            // reported.
            assertThat(attempt.retryReasons().messages())
                    .anyMatch(reason -> reason.startsWith("device far may not have received"))
                    .noneMatch(reason -> reason.contains("outside") || reason.contains("link"))
                    .noneMatch(reason -> reason.contains("scrapped"));
            assertThat(attempt.unerasable())
                    .satisfiesExactly(
                            log -> assertThat(log).contains("from before 2026-11-01T10:00:00Z"),
                            device -> assertThat(device).startsWith("device scrapped may still have"),
                            file -> assertThat(file).startsWith("a file listed in an erased kanban was not erased"),
                            file -> assertThat(file)
                                    .startsWith("a file was not erased, because AION does not follow symbolic links"));
        } finally {
            server.stop(0);
        }
    }
}
