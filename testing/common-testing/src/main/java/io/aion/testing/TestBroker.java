package io.aion.testing;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;

/**
 * A RabbitMQ for tests. {@link #get()} is shared by all tests of this JVM, each with its own
 * {@linkplain #newVirtualHost() virtual host}. {@link #own()} belongs to one test, which may kill it.
 *
 * <p>The first available of these is used: the server that {@code AION_TEST_RABBITMQ} and
 * {@code AION_TEST_RABBITMQ_MANAGEMENT} point to, a container ({@code rabbitmq:4.3-management}), or the distribution's
 * package (Debian 12: 3.10). {@code AION_TEST_BROKER} limits the choice to a comma-separated list of
 * {@code environment}, {@code image} and {@code package}.
 */
public final class TestBroker implements AutoCloseable {

    private static final String HELP = """
            One of these gets one:
              sudo apt-get install rabbitmq-server        (then private instances are started; no service is needed)
              a container engine that answers to this user and has or can pull rabbitmq:4.3-management
              AION_TEST_RABBITMQ=amqp://user:password@host:port and AION_TEST_RABBITMQ_MANAGEMENT=http://user:password@host:port""";

    /** Allows for a first start on a slow machine. A start usually takes 7 s. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(150);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Brokers of finished tests, kept for reuse because a start costs 7 s of CPU time. */
    private static final Deque<TestBroker> REUSABLE = new ConcurrentLinkedDeque<>();

    private final BrokerNode node;
    private final String version;
    private final Set<TestVirtualHost> open = ConcurrentHashMap.newKeySet();
    private volatile boolean running = true;
    /** True until a test changes the broker permanently. */
    private volatile boolean unmodified = true;

    private TestBroker(BrokerNode node) {
        this.node = node;
        try {
            this.version = awaitStarted();
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private static final class Shared {
        static final TestBroker BROKER = choose(
                Settings.names(Settings.BROKER),
                List.of(
                        new Choice.Named<>("environment", () -> new TestBroker(NamedBroker.open())),
                        new Choice.Named<>("image", () -> new TestBroker(ImageBroker.open())),
                        new Choice.Named<>("package", () -> new TestBroker(PackageBroker.open()))));

        static {
            // Our own process or container stops with the JVM anyway. An external server needs this cleanup.
            Runtime.getRuntime().addShutdownHook(new Thread(BROKER::end, "test broker"));
        }
    }

    /** Returns the broker that all tests of this JVM share. It starts at first use and stops with the JVM. */
    public static TestBroker get() {
        ServerUse.checkRabbitMq();
        return Shared.BROKER;
    }

    /**
     * Returns a broker for a test that stops, kills or fills it. The caller closes it. The broker is new, or was left
     * unmodified by an earlier test. It is never an external server.
     */
    public static TestBroker own() {
        ServerUse.checkRabbitMq();
        TestBroker free = REUSABLE.poll();
        return free != null
                ? free
                : choose(
                        ownWays(),
                        List.of(
                                new Choice.Named<>("image", () -> new TestBroker(ImageBroker.open())),
                                new Choice.Named<>("package", () -> new TestBroker(PackageBroker.open()))));
    }

    /**
     * Starts a broker for a test that fills its disk. The caller closes it. If neither a container engine nor a private
     * mount is available, prints the reason and returns empty.
     */
    public static Optional<TestBroker> onSmallDisk(int megabytes) {
        ServerUse.checkRabbitMq();
        try {
            return Optional.of(new Choice<TestBroker>("RabbitMQ on a small disk", HELP)
                    .announce(
                            ownWays(),
                            List.of(
                                    new Choice.Named<>(
                                            "image", () -> new TestBroker(ImageBroker.openOnSmallDisk(megabytes))),
                                    new Choice.Named<>(
                                            "package",
                                            () -> new TestBroker(PackageBroker.openOnSmallDisk(megabytes))))));
        } catch (Choice.NoneOpen e) {
            System.out.println("[test servers] RabbitMQ on a small disk: left out, because " + e.reasons());
            return Optional.empty();
        }
    }

    /**
     * Starts the distribution's package with further lines of {@code rabbitmq.conf}, which may name local files and
     * ports. The caller closes the broker. Returns empty if the package is not installed.
     */
    public static Optional<TestBroker> fromPackage(String settings) {
        ServerUse.checkRabbitMq();
        try {
            TestBroker broker = new TestBroker(PackageBroker.open(settings));
            broker.unmodified = false;
            return Optional.of(broker);
        } catch (Choice.NotOpen e) {
            return Optional.empty();
        }
    }

    /** Returns the disk of a broker that was started {@linkplain #onSmallDisk on a small disk}. */
    public SmallDisk disk() {
        if (node instanceof SmallDiskBroker small) {
            return small.disk();
        }
        throw new IllegalStateException(
                "this RabbitMQ shares the disk of the machine; onSmallDisk() has one of its own");
    }

    /** Returns RabbitMQ's version, such as {@code 4.3.6}. */
    public String version() {
        return version;
    }

    /** Returns whether RabbitMQ has at least this version, for behavior that differs between versions. */
    public boolean atLeast(int major, int minor) {
        String[] parts = version.split("[.\\-+]");
        int actual = Integer.parseInt(parts[0]) * 1000 + Integer.parseInt(parts[1]);
        return actual >= major * 1000 + minor;
    }

    /** Creates a virtual host with a random name and its own user. */
    public TestVirtualHost newVirtualHost() {
        ServerUse.checkRabbitMq();
        String name = "test-" + HexFormat.of().formatHex(random(6));
        String password = HexFormat.of().formatHex(random(12));
        Management api = api();
        api.put("/vhosts/" + name, Map.of());
        api.put("/users/" + name, Map.of("password", password, "tags", "administrator"));
        api.put("/permissions/" + name + "/" + name, Map.of("configure", ".*", "write", ".*", "read", ".*"));
        String login = name + ":" + password + "@";
        TestVirtualHost host = new TestVirtualHost(
                this,
                name,
                "amqp://" + login + hostAndPort(node.amqp()) + "/" + name,
                "http://" + login + hostAndPort(node.management()));
        open.add(host);
        return host;
    }

    /** Returns a client for the management API, logged in as the administrator. */
    public Management api() {
        return new Management(node.management());
    }

    /** Administrator's URI without a virtual host. Most tests want {@link TestVirtualHost#amqp()}. */
    public String amqp() {
        return node.amqp();
    }

    /** Administrator's URI of the management API. */
    public String management() {
        return node.management();
    }

    /**
     * Evaluates an Erlang expression that changes the broker permanently, so that no other test reuses it.
     *
     * @param expression the expression, without its final period
     */
    public void change(String expression) {
        unmodified = false;
        evaluate(expression);
    }

    /**
     * Evaluates an Erlang expression that changes the broker temporarily.
     *
     * @param undo the expression that reverts the change when the result is closed
     */
    public Changed changed(String expression, String undo) {
        evaluate(expression);
        return () -> evaluate(undo);
    }

    /** A temporary change to RabbitMQ. Closing it reverts the change. */
    @FunctionalInterface
    public interface Changed extends AutoCloseable {
        @Override
        void close();
    }

    private void evaluate(String expression) {
        String answer = node.evaluate(expression + ".");
        if (!answer.startsWith("{ok,")) {
            throw new IllegalStateException(expression + ": " + answer);
        }
    }

    /**
     * Stops the RabbitMQ application gracefully, but not the Erlang VM. All virtual hosts are unavailable meanwhile.
     */
    public void stopApp() {
        evaluate("ok = rabbit:stop()");
        running = false;
    }

    /** Starts RabbitMQ after {@link #stopApp()} and waits until it responds. */
    public void startApp() {
        evaluate("ok = rabbit:start()");
        awaitStarted();
        running = true;
    }

    /** Kills RabbitMQ with SIGKILL. Its data and ports are kept for {@link #restart()}. */
    public void kill() {
        running = false;
        node.kill();
    }

    /** Restarts RabbitMQ after {@link #kill()} and waits until it responds. */
    public void restart() {
        node.restart();
        awaitStarted();
        running = true;
    }

    /** Deletes the virtual hosts. Stops the broker if the tests started it and it cannot be reused. */
    @Override
    public void close() {
        if (running && unmodified && !(node instanceof SmallDiskBroker)) {
            open.forEach(this::delete);
            REUSABLE.push(this);
        } else {
            end();
        }
    }

    private void end() {
        try {
            if (node instanceof NamedBroker) {
                open.forEach(this::delete);
            }
        } finally {
            node.close();
        }
    }

    void delete(TestVirtualHost host) {
        if (open.remove(host)) {
            api().delete("/vhosts/" + host.name());
            api().delete("/users/" + host.name());
        }
    }

    /** Returns the version and location, for the test output. */
    @Override
    public String toString() {
        return version + ", " + node;
    }

    /** Excludes the external server, because a test must never kill it. */
    private static Set<String> ownWays() {
        return Settings.names(Settings.BROKER).stream()
                .filter(way -> !way.equals("environment"))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static TestBroker choose(Set<String> only, List<Choice.Named<TestBroker>> ways) {
        return new Choice<TestBroker>("RabbitMQ", HELP).announce(only, ways);
    }

    private String awaitStarted() {
        Management api = api();
        return Waiting.until("RabbitMQ (" + node + ") to answer", START_TIMEOUT, () -> {
            node.check();
            String answer = api.get("/overview").path("rabbitmq_version").asString();
            // The management API answers before the last boot steps are done.
            TestVirtualHost.connect(node.amqp(), "start").close();
            return answer;
        });
    }

    private static String hostAndPort(String uri) {
        URI parsed = URI.create(uri);
        return parsed.getHost() + ":" + parsed.getPort();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
