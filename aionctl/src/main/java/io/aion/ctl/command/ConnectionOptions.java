package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiAddresses;
import io.aion.ctl.cluster.Kubectl;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options for connecting to AION. No option takes the token itself, because other users can read a command line.
 */
public final class ConnectionOptions {

    private static final String DEFAULT_URL = "http://127.0.0.1:11080";
    private static final String DEFAULT_HOME = "/var/lib/aion";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Address of AION. Default: AION_URL, else " + DEFAULT_URL + ".")
    private @Nullable String url;

    @Option(
            names = "--status-url",
            paramLabel = "URL",
            description =
                    "Address of status-kanban, if it runs as a separate process. Default: AION_STATUS_URL, else --url.")
    private @Nullable String statusUrl;

    @Option(
            names = "--log-url",
            paramLabel = "URL",
            description =
                    "Address of kanban-replicator, if it runs as a separate process. Default: AION_LOG_URL, else --url.")
    private @Nullable String logUrl;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with the API token, required for changes. Default: AION_TOKEN_FILE, else AION_HOME/token.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "Request timeout. Default: 10s. A command that makes a change waits up to 30m while AION stays reachable.")
    private @Nullable Duration timeout;

    private @Nullable String cachedClusterToken;

    /**
     * Creates the client. With a Kubernetes namespace and no {@code --url}, it connects through a port forward, and
     * reads the token from a pod unless {@code --token-file} is given.
     */
    AionApi createApi(Env env) {
        Optional<Kubectl> kubectl = Kubectl.of(env).filter(_ -> url == null);
        String brokerUrl =
                kubectl.map(Kubectl::forwardPort).orElseGet(() -> firstSet(url, env.variable("AION_URL"), DEFAULT_URL));
        ApiAddresses addresses = kubectl.isPresent()
                ? new ApiAddresses(brokerUrl, brokerUrl, brokerUrl)
                : new ApiAddresses(
                        brokerUrl,
                        firstSet(statusUrl, env.variable("AION_STATUS_URL"), brokerUrl),
                        firstSet(logUrl, env.variable("AION_LOG_URL"), brokerUrl));
        long timeoutMillis =
                Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT).toMillis();
        AionApi api = new AionApi(
                addresses,
                () -> kubectl.filter(_ -> tokenFile == null)
                        .map(this::readToken)
                        .orElseGet(() -> readToken(env)),
                Math.clamp(timeoutMillis, 1, Integer.MAX_VALUE));
        return timeout == null ? api.withLongWait(env::printErr) : api;
    }

    private synchronized String readToken(Kubectl kubectl) {
        if (cachedClusterToken == null) {
            cachedClusterToken = kubectl.readToken();
        }
        return cachedClusterToken;
    }

    private String readToken(Env env) {
        Path home = Path.of(firstSet(null, env.variable("AION_HOME"), DEFAULT_HOME));
        String tokenFileVariable = env.variable("AION_TOKEN_FILE");
        // The option takes precedence over the variable, and the variable over the default in the home.
        Path file = tokenFile != null
                ? tokenFile
                : tokenFileVariable.isEmpty() ? home.resolve("token") : Path.of(tokenFileVariable);
        try {
            return TextEncoding.decode(Files.readAllBytes(file)).strip();
        } catch (IOException e) {
            throw CommandFailedException.denied("this command needs the token in '" + file
                    + "', which can't be read; set AION_HOME or --token-file, and"
                    + " run aionctl as a user who may read the file");
        }
    }

    /** Returns the option if it was given, else the variable if it is not empty, else the fallback. */
    private static String firstSet(@Nullable String option, String variable, String fallback) {
        return Objects.requireNonNullElse(option, variable.isEmpty() ? fallback : variable);
    }
}
