package io.aion.testing;

import io.aion.testing.Choice.NotOpen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs a private instance of the distribution's RabbitMQ package. It has its own node name, cookie, port mapper (epmd),
 * ports and folder, so it does not interfere with a system service or another test's instance.
 */
record PackageBroker(
        ServerProcess process, Path folder, Map<String, String> environment, String amqp, String management)
        implements BrokerNode {

    static final String USER = "aion";
    static final String PASSWORD = "aion";

    /** The package's wrappers in /usr/sbin change the user and the home folder. The programs in this folder do not. */
    private static final String PROGRAMS = "/usr/lib/rabbitmq/bin";

    private static final String[] SERVER = {PROGRAMS + "/rabbitmq-server", "rabbitmq-server"};
    private static final Duration EVALUATION_TIMEOUT = Duration.ofSeconds(180);

    static PackageBroker open() throws NotOpen {
        return open("");
    }

    static PackageBroker open(String extraSettings) throws NotOpen {
        requirePrograms();
        return start(ServerProcess.newFolder("rabbitmq"), List.of(), extraSettings);
    }

    /** Starts a broker whose data and logs are on a file system of this size. */
    static SmallDiskBroker openOnSmallDisk(int megabytes) throws NotOpen {
        requirePrograms();
        Path folder = ServerProcess.newFolder("rabbitmq");
        NamespaceDisk disk = NamespaceDisk.mount(folder.resolve("data"), megabytes);
        return new SmallDiskBroker(start(folder, disk.enter(), SmallDiskBroker.SETTINGS), disk);
    }

    private static void requirePrograms() throws NotOpen {
        if (ServerProcess.program(SERVER).isEmpty()) {
            throw new NotOpen("rabbitmq-server is not installed");
        }
        if (ServerProcess.program("epmd").isEmpty()) {
            throw new NotOpen("epmd (of erlang-base) is not installed");
        }
    }

    /**
     * @param commandPrefix the prefix of the server's command line
     * @param extraSettings additional settings for this instance
     */
    private static PackageBroker start(Path folder, List<String> commandPrefix, String extraSettings) {
        int amqp = FreePorts.next();
        int management = FreePorts.next();
        int epmdPort = FreePorts.next();
        Map<String, String> environment = environment(folder, epmdPort);
        settings(folder, amqp, management, extraSettings);
        List<String> command = new ArrayList<>(commandPrefix);
        // Run AION's repairs after a kill. These variables are not in the shared environment, because evaluate() would
        // run the repairs too.
        command.addAll(List.of(
                "env",
                "AION_BEFORE_BOOT=" + ServerProcess.unpack("rabbitmq/before-boot.script", folder),
                "ERL_AFLAGS=-eval 'file:eval(os:getenv(\"AION_BEFORE_BOOT\"))'",
                "/bin/sh",
                "-c",
                "umask 077; \"$2\" -address 127.0.0.1 -port " + epmdPort + " & exec \"$1\"",
                "sh",
                ServerProcess.program(SERVER).orElseThrow().toString(),
                ServerProcess.program("epmd").orElseThrow().toString()));
        ServerProcess process = ServerProcess.start(folder, command, environment);
        String login = USER + ":" + PASSWORD + "@127.0.0.1:";
        return new PackageBroker(
                process, folder, environment, "amqp://" + login + amqp, "http://" + login + management);
    }

    @Override
    public void check() {
        process.check();
    }

    @Override
    public String evaluate(String expression) {
        try {
            ProcessBuilder builder =
                    new ProcessBuilder("/bin/sh", "-c", EVALUATE, "sh", expression).redirectErrorStream(true);
            builder.environment().putAll(environment);
            builder.environment().merge("PATH", PROGRAMS, (path, programs) -> programs + ":" + path);
            Process run =
                    builder.redirectOutput(folder.resolve("evaluated").toFile()).start();
            if (!run.waitFor(EVALUATION_TIMEOUT)) {
                run.destroyForcibly();
                return "no answer within " + EVALUATION_TIMEOUT.toSeconds() + " s";
            }
            return Files.readString(folder.resolve("evaluated")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while it evaluated " + expression, e);
        }
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void restart() {
        process.restart();
    }

    @Override
    public void close() {
        process.close();
    }

    @Override
    public String toString() {
        return "package, private instance";
    }

    private static Map<String, String> environment(Path folder, int epmdPort) {
        String data = folder.resolve("data").toString();
        return Map.ofEntries(
                Map.entry("HOME", folder.toString()),
                Map.entry("RABBITMQ_NODENAME", "aion-test-" + epmdPort + "@localhost"),
                Map.entry("RABBITMQ_MNESIA_BASE", data),
                Map.entry("RABBITMQ_LOG_BASE", data + "/log"),
                Map.entry("RABBITMQ_FEATURE_FLAGS_FILE", data + "/feature_flags"),
                Map.entry("RABBITMQ_PLUGINS_EXPAND_DIR", data + "/plugins"),
                Map.entry(
                        "RABBITMQ_CONFIG_FILE", folder.resolve("rabbitmq.conf").toString()),
                Map.entry("RABBITMQ_CONFIG_FILES", folder + "/conf.d/*.conf"),
                Map.entry(
                        "RABBITMQ_CONF_ENV_FILE",
                        folder.resolve("rabbitmq-env.conf").toString()),
                Map.entry(
                        "RABBITMQ_ENABLED_PLUGINS_FILE",
                        folder.resolve("enabled_plugins").toString()),
                Map.entry("RABBITMQ_DIST_PORT", String.valueOf(FreePorts.next())),
                Map.entry("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
                Map.entry("ERL_EPMD_PORT", String.valueOf(epmdPort)),
                Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"));
    }

    private static void settings(Path folder, int amqp, int management, String extraSettings) {
        ServerProcess.unpack("rabbitmq/rabbitmq.conf", folder);
        ServerProcess.unpack("rabbitmq/rabbitmq-env.conf", folder);
        ServerProcess.unpack("rabbitmq/enabled_plugins", folder);
        try {
            Files.createDirectory(folder.resolve("conf.d"));
            Files.writeString(folder.resolve("conf.d/10-instance.conf"), """
                    listeners.tcp.local = 127.0.0.1:%d
                    management.tcp.ip = 127.0.0.1
                    management.tcp.port = %d
                    stream.listeners.tcp.local = 127.0.0.1:%d
                    default_user = %s
                    default_pass = %s
                    %s
                    """.formatted(
                            amqp, management, FreePorts.next(), USER, PASSWORD, extraSettings));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
