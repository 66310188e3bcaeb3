package io.aion.ctl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.SubprocessResult;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the user's kubectl in one namespace. Unlike a client library, kubectl already supports every way to
 * authenticate.
 */
public record Kubectl(Env env, String namespace) {

    /** The environment variable that is equivalent to the option {@code -n}. */
    public static final String NAMESPACE_VARIABLE = "AIONCTL_NAMESPACE";

    private static final Pattern FORWARDING_LINE = Pattern.compile("Forwarding from (127\\.0\\.0\\.1:\\d+) .*");

    /** Returns a kubectl for the command's namespace, or empty if no namespace was given. */
    public static Optional<Kubectl> of(Env env) {
        return Optional.of(env.variable(NAMESPACE_VARIABLE))
                .filter(name -> !name.isEmpty())
                .map(name -> new Kubectl(env, name));
    }

    /**
     * Forwards a free local port to AION's web server, {@code aion-avis}, until aionctl exits.
     *
     * @return the local URL
     * @throws CommandFailedException with kubectl's error message
     */
    public String forwardPort() {
        try {
            Process process = command(
                            "port-forward",
                            "--address=127.0.0.1",
                            "--pod-running-timeout=10s",
                            "service/aion-avis",
                            ":11085")
                    .redirectErrorStream(true)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            BufferedReader reader = process.inputReader(UTF_8);
            String lastLine = "";
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Matcher matcher = FORWARDING_LINE.matcher(line);
                if (matcher.matches()) {
                    // Drain the output. kubectl prints a line for each connection, and would block on a full pipe.
                    Thread.ofPlatform()
                            .daemon()
                            .uncaughtExceptionHandler((_, _) -> {})
                            .start(() -> reader.lines().forEach(_ -> {}));
                    return "http://" + matcher.group(1);
                }
                lastLine = line;
            }
            throw failure(lastLine);
        } catch (IOException e) {
            throw notInstalled(e);
        }
    }

    /** Reads AION's API token from a pod. Requires permission to {@code exec} in the namespace. */
    public String readToken() {
        return run("", "exec", "deployment/aion-avis", "--", "cat", "/var/lib/aion/token");
    }

    /** Runs kubectl with the given standard input, and returns its output. Throws {@link CommandFailedException} if it fails. */
    String run(String input, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            SubprocessResult result =
                    SubprocessResult.run(command(args), new ByteArrayInputStream(input.getBytes(UTF_8)), out);
            if (result.exitCode() != 0) {
                throw failure(result.stderr());
            }
        } catch (IOException e) {
            throw notInstalled(e);
        }
        return out.toString(UTF_8).strip();
    }

    ProcessBuilder command(String... args) {
        ProcessBuilder kubectl =
                new ProcessBuilder(env.variables().getOrDefault("KUBECTL", "kubectl"), "--namespace=" + namespace);
        kubectl.command().addAll(List.of(args));
        // With websockets, containerd 1.6 occasionally loses the output of short commands.
        kubectl.environment().putIfAbsent("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false");
        return kubectl;
    }

    private CommandFailedException failure(String stderr) {
        String text = "kubectl failed in namespace " + namespace + ": " + stderr;
        return stderr.contains("forbidden")
                ? CommandFailedException.denied(text)
                : new CommandFailedException(
                        ExitCode.UNREACHABLE, text + "\n  To list the pods: kubectl -n " + namespace + " get pods");
    }

    private static CommandFailedException notInstalled(IOException e) {
        return new CommandFailedException(
                ExitCode.UNREACHABLE, "-n needs kubectl; install it, or set KUBECTL to its path. " + e.getMessage());
    }
}
