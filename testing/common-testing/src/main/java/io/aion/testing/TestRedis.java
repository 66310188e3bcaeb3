package io.aion.testing;

import io.aion.testing.Choice.NotOpen;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * A Redis for tests. {@link #get()} is shared by all tests of this JVM, each under its own
 * {@linkplain #newPrefix() key prefix}. {@link #own()} belongs to one test, which may kill it. Redis syncs its file
 * every second, as on a device.
 *
 * <p>The first available of these is used: the server that {@code AION_TEST_REDIS} points to, a container
 * ({@code redis:8.2}), or the distribution's package.
 */
public final class TestRedis implements AutoCloseable {

    private static final String HELP = """
            One of these gets one:
              sudo apt-get install redis-server        (then private instances are started; no service is needed)
              a container engine that answers to this user and has or can pull redis:8.2
              AION_TEST_REDIS=redis://host:port""";

    /** The older image is used if only that one is present. */
    private static final List<String> IMAGES = List.of("redis:8.2", "redis:8.0");

    private static final StoreServer.Kind KIND =
            new StoreServer.Kind("Redis", Settings.REDIS, "redis", 6379, Duration.ofSeconds(60), HELP);

    /** As in config/redis/redis.conf. */
    private static final List<String> DURABLE =
            List.of("--appendonly", "yes", "--appendfsync", "everysec", "--save", "");

    private final StoreServer server;

    private TestRedis(boolean own) {
        server = StoreServer.choose(
                KIND,
                own,
                TestRedis::askVersion,
                List.of(
                        new Choice.Named<>("image", TestRedis::image),
                        new Choice.Named<>("package", TestRedis::ofPackage)));
    }

    private static final class Shared {
        static final TestRedis REDIS = new TestRedis(false);
    }

    /** Returns the Redis that all tests of this JVM share. It starts at first use and stops with the JVM. */
    public static TestRedis get() {
        ServerUse.checkServer();
        return Shared.REDIS;
    }

    /** Starts a Redis for a test that kills it. The caller closes it. It is never an external server. */
    public static TestRedis own() {
        ServerUse.checkServer();
        return new TestRedis(true);
    }

    /** Returns {@code redis://host:port}. */
    public String url() {
        return server.url();
    }

    /** Returns the version of Redis, such as {@code 8.0.2}. */
    public String version() {
        return server.version();
    }

    /** Returns a random key prefix, which isolates the tests that share a server. */
    public String newPrefix() {
        return "test-" + UUID.randomUUID() + ":";
    }

    /**
     * Kills Redis with SIGKILL. Its data and port are kept for {@link #restart()}. During a sync, Redis replies before
     * it has written to its file, so this method first waits until the write buffer is empty.
     */
    public void kill() {
        Patience.await()
                .pollDelay(Duration.ZERO)
                .atMost(KIND.start())
                .until(() -> !info(url(), "persistence").matches("(?s).*aof_buffer_length:[1-9].*"));
        server.kill();
    }

    /** Restarts Redis after {@link #kill()} and waits until it responds. */
    public void restart() {
        server.restart();
    }

    @Override
    public void close() {
        server.close();
    }

    /** Returns the version and location, for the test output. */
    @Override
    public String toString() {
        return server.toString();
    }

    private static Server image() throws NotOpen {
        GenericContainer<?> container = Engine.container(IMAGES)
                .withCreateContainerCmdModifier(create -> create.withEntrypoint("redis-server")
                        .withCmd(join(
                                List.of("--bind", "0.0.0.0", "--protected-mode", "no", "--dir", "/tmp"), DURABLE)));
        return StoreServer.image(KIND, container);
    }

    private static Server ofPackage() throws NotOpen {
        Path program =
                ServerProcess.program("redis-server").orElseThrow(() -> new NotOpen("redis-server is not installed"));
        Path folder = ServerProcess.newFolder("redis");
        int port = FreePorts.next();
        List<String> place = List.of(
                program.toString(), "--port", String.valueOf(port), "--bind", "127.0.0.1", "--dir", folder.toString());
        return StoreServer.process(KIND, folder, port, join(place, DURABLE));
    }

    private static String askVersion(String url) throws IOException {
        String answer = info(url, "server");
        return answer.lines()
                .filter(line -> line.startsWith("redis_version:"))
                .findFirst()
                .map(line -> line.substring("redis_version:".length()).strip())
                .orElseThrow(() -> new IOException("no version in: " + answer));
    }

    /** Sends INFO over a plain socket, which avoids a client library for one command. */
    private static String info(String url, String section) throws IOException {
        URI uri = URI.create(url);
        try (Socket socket = new Socket(uri.getHost(), uri.getPort() == -1 ? KIND.port() : uri.getPort())) {
            socket.setSoTimeout((int) KIND.start().toMillis());
            StringBuilder commands = new StringBuilder();
            if (uri.getUserInfo() != null) {
                commands.append("AUTH ")
                        .append(uri.getUserInfo().replaceFirst("^[^:]*:", ""))
                        .append("\r\n");
            }
            commands.append("INFO " + section + "\r\nEXISTS ready\r\nQUIT\r\n");
            socket.getOutputStream().write(commands.toString().getBytes(StandardCharsets.UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (answer.contains("-LOADING")) {
                // While Redis loads its file, it answers INFO but refuses data commands.
                throw new IOException("Redis still loads its data");
            }
            return answer;
        }
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
