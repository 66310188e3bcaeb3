package io.aion.testing;

import io.aion.testing.Choice.NotOpen;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A server that speaks MongoDB's protocol. {@link #get()} is shared by all tests of this JVM, each with its own
 * {@linkplain #newDatabase() database}. {@link #own()} belongs to one test, which may kill it.
 *
 * <p>The first available of these is used: the server that {@code AION_TEST_MONGO} points to, the program that
 * {@code AION_TEST_MONGOD} names, a container ({@code ferretdb:1} if that image is present, else {@code mongo:8.0}), a
 * {@code mongod} on the PATH, or this project's embedded store if it is built.
 */
public final class TestMongo implements AutoCloseable {

    private static final String HELP = """
            One of these gets one:
              a container engine that answers to this user and has or can pull mongo:8.0
              make build                                (then the project's embedded store is used)
              mongod on the path (https://www.mongodb.com/docs/manual/administration/install-on-linux/)
              AION_TEST_MONGO=mongodb://host:port""";

    private static final List<String> IMAGES = List.of("ferretdb:1", "mongo:8.0");
    private static final StoreServer.Kind KIND =
            new StoreServer.Kind("MongoDB", Settings.MONGO, "mongodb", 27017, Duration.ofSeconds(90), HELP);
    private static final int CONNECT_MILLIS = 5_000;

    private final StoreServer server;

    private TestMongo(boolean own) {
        server = StoreServer.choose(
                KIND,
                own,
                TestMongo::connect,
                List.of(
                        new Choice.Named<>("program", TestMongo::ofNamedProgram),
                        new Choice.Named<>("image", () -> StoreServer.image(KIND, Engine.container(IMAGES))),
                        new Choice.Named<>("package", TestMongo::ofPath),
                        new Choice.Named<>("store", TestMongo::embeddedStore)));
    }

    private static final class Shared {
        static final TestMongo MONGO = new TestMongo(false);
    }

    /** Returns the server that all tests of this JVM share. It starts at first use and stops with the JVM. */
    public static TestMongo get() {
        ServerUse.checkServer();
        return Shared.MONGO;
    }

    /** Starts a server for a test that kills it. The caller closes it. It is never an external server. */
    public static TestMongo own() {
        ServerUse.checkServer();
        return new TestMongo(true);
    }

    /** Returns the URL of the shared MongoDB if {@code AION_TEST_MONGOD} is set, otherwise the given URL. */
    public static String insteadOf(String url) {
        return Settings.get(Settings.MONGOD).isPresent() ? Shared.MONGO.url() : url;
    }

    /**
     * Returns the command that starts MongoDB if {@code AION_TEST_MONGOD} is set, for a test that starts its own store.
     * The folder must exist.
     */
    public static Optional<List<String>> command(int port, Path folder) {
        return Settings.get(Settings.MONGOD).map(program -> command(program, port, folder));
    }

    /** Returns {@code mongodb://host:port}. */
    public String url() {
        return server.url();
    }

    /** Returns a random, unused database name. */
    public String newDatabase() {
        return "test-" + UUID.randomUUID();
    }

    /** Kills the server with SIGKILL. Its data and port are kept for {@link #restart()}. */
    public void kill() {
        server.kill();
    }

    /** Restarts the server after {@link #kill()} and waits until it accepts connections. */
    public void restart() {
        server.restart();
    }

    @Override
    public void close() {
        server.close();
    }

    /** Returns the server's location, for the test output. */
    @Override
    public String toString() {
        return server.toString();
    }

    private static Server ofNamedProgram() throws NotOpen {
        return of(Settings.get(Settings.MONGOD).orElseThrow(() -> new NotOpen(Settings.MONGOD + " is not set")));
    }

    private static Server ofPath() throws NotOpen {
        return of(ServerProcess.program("mongod")
                .orElseThrow(() -> new NotOpen("mongod is not on the path"))
                .toString());
    }

    private static Server of(String program) {
        Path folder = ServerProcess.newFolder("mongo");
        int port = FreePorts.next();
        return StoreServer.process(KIND, folder, port, command(program, port, folder));
    }

    private static List<String> command(String program, int port, Path folder) {
        return List.of(program, "--dbpath=" + folder, "--port=" + port, "--bind_ip=127.0.0.1", "--nounixsocket");
    }

    private static Server embeddedStore() throws NotOpen {
        Path jar = Path.of("embedded-store", "target", "embedded-store.jar");
        Path project = Path.of("").toAbsolutePath();
        while (!Files.exists(project.resolve(jar))) {
            project = project.getParent();
            if (project == null) {
                throw new NotOpen(jar + " is not built (make build)");
            }
        }
        Path folder = ServerProcess.newFolder("store");
        int port = FreePorts.next();
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                project.resolve(jar).toString(),
                "--port",
                String.valueOf(port),
                "--data",
                folder.resolve("data").toString());
        return StoreServer.process(KIND, folder, port, command);
    }

    private static String connect(String url) throws IOException {
        URI uri = URI.create(url);
        try (Socket socket = new Socket()) {
            int port = uri.getPort() == -1 ? KIND.port() : uri.getPort();
            socket.connect(new InetSocketAddress(uri.getHost(), port), CONNECT_MILLIS);
            return "";
        }
    }
}
