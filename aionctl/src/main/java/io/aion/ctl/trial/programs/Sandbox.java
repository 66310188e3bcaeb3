package io.aion.ctl.trial.programs;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Temporary servers and a temporary home for the user's programs. {@code scripts/sandbox} removes them when its
 * standard input closes, so they are cleaned up even if aionctl is killed.
 */
final class Sandbox implements AutoCloseable {

    static {
        // Suppress the warning that the RabbitMQ client has no logging backend.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
    }

    private final Process script;
    private final PrintStream scriptInput;
    private final Path home;
    private final String amqpUrl;
    private final String redisPort;
    private final Connection connection;

    /** Starts the servers, which takes some seconds. */
    Sandbox(Env env, Path servicesDir) throws IOException {
        String scriptsDir = env.variable("AION_SCRIPTS");
        if (!Path.of(scriptsDir, "sandbox").isAbsolute()
                || !Path.of(scriptsDir, "sandbox").toFile().exists()) {
            throw CommandFailedException.usage(
                    "this aionctl installation can't run programs. Use the aionctl from AION's package or repository");
        }
        // Use a new session, so that Ctrl-C does not interrupt the cleanup.
        script = new ProcessBuilder("setsid", scriptsDir + "/sandbox", servicesDir.toString()).start();
        scriptInput = new PrintStream(script.getOutputStream(), true, StandardCharsets.UTF_8);
        BufferedReader scriptOutput = script.inputReader();
        // The script prints three lines: the home, RabbitMQ's URL and Redis's port.
        String homeLine = scriptOutput.readLine();
        if (homeLine == null) {
            throw CommandFailedException.failed("could not start RabbitMQ for your programs:\n"
                    + new String(script.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        home = Path.of(homeLine);
        amqpUrl = scriptOutput.readLine();
        redisPort = scriptOutput.readLine();
        try {
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri(amqpUrl);
            factory.setAutomaticRecoveryEnabled(false);
            connection = factory.newConnection("aionctl");
        } catch (URISyntaxException | GeneralSecurityException | TimeoutException e) {
            throw new IOException(e);
        }
    }

    Path home() {
        return home;
    }

    Connection connection() {
        return connection;
    }

    /** Returns the environment variables that point a program to the sandbox. */
    Map<String, String> variables() {
        return Map.of(
                "AION_HOME", home.toString(),
                "AION_AMQP_URL", amqpUrl,
                "RABBITMQ_URL", amqpUrl,
                "REDIS_HOST", "127.0.0.1",
                "REDIS_PORT", redisPort);
    }

    /** Registers a program, so that its process group is stopped with the sandbox. */
    void register(Process program) {
        scriptInput.println(program.pid());
    }

    @Override
    public void close() {
        connection.abort();
        scriptInput.close();
        script.onExit().join();
    }
}
