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
 * {@linkplain #newVirtualHost() virtual host}; {@link #own()} belongs to one test, which may kill it.
 *
 * <p>Order: named by {@code AION_TEST_RABBITMQ} and {@code AION_TEST_RABBITMQ_MANAGEMENT}; a container
 * ({@code rabbitmq:4.3-management}); the distribution's package (Debian 12: 3.10). {@code AION_TEST_BROKER}
 * ({@code environment}, {@code image}, {@code package}, or several with commas between) leaves out the others.
 */
public final class TestBroker implements AutoCloseable {

    private static final String HELP = """
            One of these gets one:
              sudo apt-get install rabbitmq-server        (then private instances are started; no service is needed)
              a container engine that answers to this user and has or can pull rabbitmq:4.3-management
              AION_TEST_RABBITMQ=amqp://user:password@host:port and AION_TEST_RABBITMQ_MANAGEMENT=http://user:password@host:port""";

    /** A first start on a slow machine; 7 s is usual. */
    private static final Duration START = Duration.ofSeconds(150);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Those of tests that are over, for the next tests of this JVM: to start one costs 7 s of processor time. */
    private static final Deque<TestBroker> FREE = new ConcurrentLinkedDeque<>();

    private final BrokerNode node;
    private final String version;
    private final Set<TestVirtualHost> open = ConcurrentHashMap.newKeySet();
    private volatile boolean runs = true;
    /** Nobody has changed its settings. */
    private volatile boolean asNew = true;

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
            // A process or container of ours ends with the JVM in any case; on a named server we tidy up.
            Runtime.getRuntime().addShutdownHook(new Thread(BROKER::end, "test broker"));
        }
    }

    /** The one shared by all tests of this JVM; started at first use, ended with the JVM. */
    public static TestBroker get() {
        ServerUse.checkRabbitMq();
        return Shared.BROKER;
    }

    /**
     * One for a test that stops, kills or fills it. The caller closes it. It is new, or one that an earlier test has left as
     * it was. A named server is never used for this.
     */
    public static TestBroker own() {
        ServerUse.checkRabbitMq();
        TestBroker free = FREE.poll();
        return free != null
                ? free
                : choose(
                        ownWays(),
                        List.of(
                                new Choice.Named<>("image", () -> new TestBroker(ImageBroker.open())),
                                new Choice.Named<>("package", () -> new TestBroker(PackageBroker.open()))));
    }

    /**
     * One for a test that fills its disk, the caller closes it; empty where neither a container engine nor a private mount
     * is to be had: then that is said where all see it.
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

    /** The disk of one that was made {@linkplain #onSmallDisk on a small one}. */
    public SmallDisk disk() {
        if (node instanceof SmallDiskBroker small) {
            return small.disk();
        }
        throw new IllegalStateException(
                "this RabbitMQ shares the disk of the machine; onSmallDisk() has one of its own");
    }

    /** For instance {@code 4.3.6}. */
    public String version() {
        return version;
    }

    /** Whether it is at least this version: for what RabbitMQ itself does differently. */
    public boolean atLeast(int major, int minor) {
        String[] parts = version.split("[.\\-+]");
        int is = Integer.parseInt(parts[0]) * 1000 + Integer.parseInt(parts[1]);
        return is >= major * 1000 + minor;
    }

    /** A fresh virtual host with a random name and a user of its own. */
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

    /** The management API as RabbitMQ's administrator. */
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
     * Evaluates an Erlang expression in it, for a change that stays: no other test gets this one.
     *
     * @param expression without the point at its end
     */
    public void change(String expression) {
        asNew = false;
        evaluate(expression);
    }

    /** The same for a change that is taken back. @param back the expression that does so when the answer is closed */
    public Changed changed(String expression, String back) {
        evaluate(expression);
        return () -> evaluate(back);
    }

    /** Until it is closed, a RabbitMQ is not as it was. */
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

    /** RabbitMQ stops, politely; its runtime goes on. All virtual hosts are gone for that time. */
    public void stopApp() {
        evaluate("ok = rabbit:stop()");
        runs = false;
    }

    /** Starts it after {@link #stopApp()} and waits until it answers. */
    public void startApp() {
        evaluate("ok = rabbit:start()");
        awaitStarted();
        runs = true;
    }

    /** SIGKILL. Data and ports stay for {@link #restart()}. */
    public void kill() {
        runs = false;
        node.kill();
    }

    /** Starts it again after {@link #kill()} and waits until it answers. */
    public void restart() {
        node.restart();
        awaitStarted();
        runs = true;
    }

    /** Deletes its virtual hosts. Ends it, if it was started here and the next test can't use it. */
    @Override
    public void close() {
        if (runs && asNew && !(node instanceof SmallDiskBroker)) {
            open.forEach(this::delete);
            FREE.push(this);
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

    /** Version and place, for the one line that tests print. */
    @Override
    public String toString() {
        return version + ", " + node;
    }

    /** What a test may kill is never a named one. */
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
        return Waiting.until("RabbitMQ (" + node + ") to answer", START, () -> {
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
