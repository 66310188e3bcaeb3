package io.aion.testing;

import io.aion.testing.Choice.Named;
import io.aion.testing.Choice.NoneOpen;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A MariaDB that all tests of this JVM share. Its database, user and password are {@code test}. It is the server that
 * {@code AION_TEST_MARIADB} points to, or a container of {@code mariadb:11.8}.
 */
public final class TestMariaDb {

    private static final String HELP = """
            One of these gets one:
              a container engine that answers to this user and has or can pull mariadb:11.8
              AION_TEST_MARIADB=mariadb://host:port""";

    private static final List<String> IMAGES = List.of("mariadb:11.8");
    private static final StoreServer.Kind KIND =
            new StoreServer.Kind("MariaDB", Settings.MARIADB, "mariadb", 3306, Duration.ofSeconds(120), HELP);
    private static final Map<String, String> SETTINGS = Map.of(
            "MARIADB_DATABASE", "test",
            "MARIADB_USER", "test",
            "MARIADB_PASSWORD", "test",
            "MARIADB_RANDOM_ROOT_PASSWORD", "yes");

    /** In the server's greeting, the packet length, sequence number and protocol version precede the server version. */
    private static final int HEADER = 5;

    private static final int LONGEST_VERSION = 100;

    private TestMariaDb() {}

    private static final class Shared {
        static final Optional<URI> MARIADB = start();
    }

    /** Returns {@code mariadb://host:port}. If no server is available, prints the reason and returns empty. */
    public static Optional<URI> get() {
        ServerUse.checkServer();
        return Shared.MARIADB;
    }

    private static Optional<URI> start() {
        try {
            StoreServer server = StoreServer.choose(
                    KIND,
                    false,
                    TestMariaDb::askVersion,
                    List.of(new Named<>(
                            "image",
                            () -> StoreServer.image(
                                    KIND, Engine.container(IMAGES).withEnv(SETTINGS)))));
            return Optional.of(URI.create(server.url()));
        } catch (NoneOpen e) {
            System.out.println("[test servers] MariaDB left out: " + e.reasons());
            return Optional.empty();
        }
    }

    /** Reads the version from the greeting that the server sends to every client. */
    private static String askVersion(String url) throws IOException {
        URI uri = URI.create(url);
        try (Socket socket = new Socket(uri.getHost(), uri.getPort() == -1 ? KIND.port() : uri.getPort())) {
            socket.setSoTimeout((int) KIND.start().toMillis());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readFully(new byte[HEADER]);
            StringBuilder version = new StringBuilder();
            for (byte next = in.readByte(); next != 0 && version.length() < LONGEST_VERSION; next = in.readByte()) {
                version.append(new String(new byte[] {next}, StandardCharsets.US_ASCII));
            }
            return version.toString();
        }
    }
}
