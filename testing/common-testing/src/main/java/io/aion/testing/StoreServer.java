package io.aion.testing;

import io.aion.testing.Choice.Named;
import io.aion.testing.Choice.NotOpen;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.testcontainers.containers.GenericContainer;

/** Chooses, starts, kills and restarts a test server. Redis, MongoDB and MariaDB share this code. */
final class StoreServer {

    /**
     * Describes a kind of server.
     *
     * @param name the display name
     * @param variable the environment variable that points to an existing server
     * @param scheme the scheme of its URL
     * @param port the default port, which is used inside a container
     * @param start the timeout for a first start on a slow machine
     * @param help instructions for providing such a server
     */
    record Kind(String name, String variable, String scheme, int port, Duration start, String help) {}

    /** A readiness probe. It returns the server's version or an empty string, and throws until the server is ready. */
    interface Question {
        String ask(String url) throws Exception;
    }

    private final Kind kind;
    private final Server server;
    private final Question question;
    private final String version;

    private StoreServer(Kind kind, Server server, Question question) {
        this.kind = kind;
        this.server = server;
        this.question = question;
        try {
            version = awaitStarted();
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /**
     * Returns the first available server. Tries the environment first, unless {@code own} is set, and then the given
     * ways.
     */
    static StoreServer choose(Kind kind, boolean own, Question question, List<Named<Server>> ways) {
        List<Named<StoreServer>> all = new ArrayList<>();
        if (!own) {
            all.add(new Named<>("environment", () -> new StoreServer(kind, named(kind), question)));
        }
        for (Named<Server> way : ways) {
            all.add(new Named<>(
                    way.name(), () -> new StoreServer(kind, way.way().open(), question)));
        }
        return new Choice<StoreServer>(kind.name(), kind.help()).announce(Set.of(), all);
    }

    private static Server named(Kind kind) throws NotOpen {
        return new Server.Named(
                Settings.get(kind.variable()).orElseThrow(() -> new NotOpen(kind.variable() + " is not set")));
    }

    /** Starts the server in a container whose host port stays the same across a restart. */
    static Server image(Kind kind, GenericContainer<?> container) throws NotOpen {
        int port = FreePorts.next();
        container.withExposedPorts(kind.port()).setPortBindings(List.of(Engine.binding(port, kind.port())));
        Engine.start(container);
        return new Server.Image(container, kind.scheme() + "://" + container.getHost() + ":" + port);
    }

    /** Starts the server as a child process. */
    static Server process(Kind kind, Path folder, int port, List<String> command) {
        return new Server.Package(
                ServerProcess.start(folder, command, Map.of()), kind.scheme() + "://127.0.0.1:" + port);
    }

    String url() {
        return server.url();
    }

    String version() {
        return version;
    }

    void kill() {
        server.kill();
    }

    void restart() {
        server.restart();
        awaitStarted();
    }

    void close() {
        server.close();
    }

    @Override
    public String toString() {
        return version.isEmpty() ? server.toString() : version + ", " + server;
    }

    private String awaitStarted() {
        return Waiting.until(kind.name() + " at " + server.url() + " to answer", kind.start(), () -> {
            server.check();
            return question.ask(server.url());
        });
    }
}
