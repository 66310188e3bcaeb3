package io.aion.system;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.messaging.SenderSettings;
import io.aion.testing.FreePorts;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * Runs the service-broker and status-kanban of one device as separate processes, as on Kubernetes. Each starts from
 * all-in-one's jar with its own main class. They use the shared RabbitMQ and Redis, which these tests never kill.
 */
final class Apart implements AutoCloseable {

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(120);

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;
    private final Path home;
    private final int grpc = FreePorts.next();
    private final int gatewayHealth = FreePorts.next();
    private final int gatewayHttp = FreePorts.next();
    private final int brokerHttp = FreePorts.next();
    private final Part broker;
    private final Part gateway;

    /** @param services the device's services.yml */
    Apart(Path folder, String services) throws IOException {
        this.folder = folder;
        home = Files.createDirectories(folder.resolve("home"));
        Files.writeString(Files.createDirectories(home.resolve("config")).resolve("services.yml"), services);
        int brokerHealth = FreePorts.next();
        broker = part("service-broker", "io.aion.broker.ServiceBroker", brokerHttp, brokerHealth);
        gateway = part("status-kanban", "io.aion.status.StatusKanbanMain", gatewayHttp, gatewayHealth);
        try {
            awaitReady(broker, brokerHealth);
            awaitReady();
        } catch (AssertionError e) {
            close(); // the constructor fails, so the test cannot close this object
            throw e;
        }
    }

    private Part part(String name, String main, int port, int healthPort) throws IOException {
        List<String> command = Programs.service(main);
        command.addAll(List.of(
                // Override the name, because the jar also contains the settings of all-in-one.
                "--spring.application.name=" + name,
                "--aion.home=" + home,
                "--aion.rabbitmq.url=" + host.amqp(),
                "--aion.rabbitmq.management-url=" + host.management(),
                "--aion.redis.url=" + TestRedis.get().url(),
                "--server.port=" + port,
                "--management.server.port=" + healthPort,
                "--aion.status-kanban.grpc.port=" + grpc));
        return new Part(name, folder, command, Map.of());
    }

    /** Returns the URI of the virtual host, including its password. */
    String amqp() {
        return host.amqp();
    }

    MicroserviceClient client(String service) {
        Map<String, String> variables =
                Map.of("SERVICE_NAME", service, "AION_AMQP_URL", amqp(), "AION_HOME", folder.toString());
        return MicroserviceClient.connect(InstanceEnvironment.of(variables), SenderSettings.DEFAULT, Clock.systemUTC());
    }

    Aionctl aionctl() {
        return new Aionctl(
                folder,
                Map.of(
                        "AION_HOME",
                        home.toString(),
                        "AION_URL",
                        "http://127.0.0.1:" + brokerHttp,
                        "AION_STATUS_URL",
                        "http://127.0.0.1:" + gatewayHttp));
    }

    Part gateway() {
        return gateway;
    }

    /** Returns the gRPC port of status-kanban, which stays the same across restarts. */
    int grpc() {
        return grpc;
    }

    /** Waits until status-kanban reports that it is ready. */
    void awaitReady() {
        awaitReady(gateway, gatewayHealth);
    }

    private void awaitReady(Part part, int port) {
        try {
            Awaitility.await()
                    .atMost(READY_TIMEOUT)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> isReady(port) || !part.isAlive());
        } catch (RuntimeException e) {
            throw new AssertionError("not ready within " + READY_TIMEOUT + "; " + part.tail(), e);
        }
        if (!part.isAlive()) {
            throw new AssertionError("it has ended; " + part.tail());
        }
    }

    private boolean isReady(int port) throws InterruptedException {
        try {
            return http.send(
                                    HttpRequest.newBuilder(URI.create(
                                                    "http://127.0.0.1:" + port + "/actuator/health/readiness"))
                                            .timeout(Duration.ofSeconds(5))
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        gateway.close();
        broker.close();
        host.close();
    }
}
