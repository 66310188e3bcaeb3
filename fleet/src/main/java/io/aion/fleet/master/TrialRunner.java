package io.aion.fleet.master;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a dry run (a "trial") of a changed services.yml on logged kanban. It starts {@code aionctl try} as a separate
 * process, so that the dry run's memory use and crashes cannot affect AION.
 *
 * @param aionUrl provides the loopback URL of this AION
 */
public record TrialRunner(Path aionctl, Path home, Path servicesDir, Supplier<String> aionUrl) {

    private static final Logger log = LoggerFactory.getLogger(TrialRunner.class);
    private static final long KEEP_ALIVE_INTERVAL_MILLIS = 500;
    private static final int MAX_OUTPUT_LINES = 20;
    private static final String RESULT_PREFIX = "{\"result\":";

    /** Receives the events of a dry run. */
    public interface Listener {
        /**
         * Handles an event. Also called with a keep-alive whenever the process has printed nothing for half a second.
         *
         * @param event a line of JSON, or an empty keep-alive. The last event has {@code result} or {@code failure}
         * @throws IOException to abort the dry run
         */
        void onEvent(String event) throws IOException;
    }

    /** Makes the paths absolute, because the process runs in another folder. */
    public TrialRunner {
        aionctl = aionctl.toAbsolutePath();
        home = home.toAbsolutePath();
    }

    /** Returns why this installation cannot start a dry run, or empty if it can. */
    public Optional<String> unavailableReason() {
        return Files.isExecutable(aionctl)
                ? Optional.empty()
                : Optional.of(
                        "this AION can't start a dry run, because it has no aionctl at " + aionctl
                                + ". The container images omit aionctl, because a dry run could exceed the container's memory limit");
    }

    /**
     * Runs a dry run to completion. The process never outlives this call.
     *
     * @param servicesYaml the changed {@code services.yml}. It may hold secrets, so it is passed through a pipe
     * @param options the options for {@code aionctl try}
     */
    public void run(byte[] servicesYaml, List<String> options, Listener listener)
            throws IOException, InterruptedException {
        Process process = start(options);
        BlockingQueue<String> lines = new ArrayBlockingQueue<>(16);
        Thread pumpThread = Thread.ofVirtual().name("trial").start(() -> pumpStreams(process, servicesYaml, lines));
        try {
            // Lines of JSON are events. Keep the most recent other lines, to explain a failure.
            Deque<String> recentOutput = new ArrayDeque<>();
            while (pumpThread.isAlive() || !lines.isEmpty()) {
                String line = lines.poll(KEEP_ALIVE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                if (line == null || line.startsWith("{")) {
                    listener.onEvent(line == null ? "" : line);
                    if (line != null && line.startsWith(RESULT_PREFIX)) {
                        return;
                    }
                } else if (recentOutput.add(line.replaceFirst("^aionctl: ", ""))
                        && recentOutput.size() > MAX_OUTPUT_LINES) {
                    recentOutput.remove();
                }
            }
            int exitCode = process.waitFor();
            // Codes above 128 mean a signal. 137 is SIGKILL, which the kernel sends when memory runs out.
            String reason = exitCode > 128 || recentOutput.isEmpty()
                    ? "the dry run exited with code " + exitCode
                            + (exitCode == 137 ? "; the device may have run out of memory" : "")
                    : String.join("\n", recentOutput);
            listener.onEvent(JsonMapper.shared().writeValueAsString(Map.of("failure", reason)));
        } finally {
            // Killing is safe: the dry run's sandbox cleans itself up when aionctl exits.
            process.destroyForcibly();
            pumpThread.interrupt();
        }
    }

    private Process start(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(aionctl.toString(), "try", "--file=-", "--events"));
        // Use the same timeout as for a master's requests to its worker devices.
        command.add("--timeout=30s");
        command.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.directory((Files.isDirectory(servicesDir) ? servicesDir : home).toFile());
        Map<String, String> environment = builder.environment();
        // Remove inherited overrides, so that aionctl takes its token and all addresses from the two variables below.
        environment.keySet().removeAll(List.of("AION_TOKEN_FILE", "AION_STATUS_URL", "AION_LOG_URL"));
        environment.put("AION_HOME", home.toString());
        environment.put("AION_URL", aionUrl.get());
        // Keep aionctl's JVM from creating a class data archive, because it is killed before it could write one.
        environment.put("XDG_CACHE_HOME", "/dev/null");
        return builder.start();
    }

    private static void pumpStreams(Process process, byte[] servicesYaml, BlockingQueue<String> lines) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(servicesYaml);
        } catch (IOException e) {
            log.debug("could not pass services.yml to aionctl, which will report the cause: {}", e.toString());
        }
        try (BufferedReader stdout = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = stdout.readLine(); line != null; line = stdout.readLine()) {
                lines.put(line);
            }
        } catch (IOException | InterruptedException e) {
            log.debug("the dry run was aborted: {}", e.toString());
        }
    }
}
