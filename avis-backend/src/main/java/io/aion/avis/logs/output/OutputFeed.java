package io.aion.avis.logs.output;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.store.LogSourceRunner;
import io.aion.avis.logs.store.LogWriter;
import io.aion.json.JsonErrors;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Streams the microservices' output from the service broker into the log store, resuming from the stored positions. One
 * thread reads a single, endless HTTP response.
 */
public final class OutputFeed implements AutoCloseable {

    private static final String OUTPUT_PATH = "/api/output/lines";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** The service broker sends a heartbeat every 10 s. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private final ServiceLocations serviceLocations;
    private final LogWriter writer;
    private final BlockIndex index;
    private final JsonMapper json;
    private final Clock clock;
    /** The position up to which each instance's output has been read, by instance name. */
    private final Map<String, String> readPositions = new HashMap<>();
    /** The argument {@code false} turns off warnings on failure, because restarts of the service broker are normal. */
    private final LogSourceRunner runner = new LogSourceRunner(
            "could not read the output of microservices from the service broker",
            false,
            Thread.ofVirtual().name("output-feed"),
            this::read);

    /**
     * The request body.
     *
     * @param reached the read position of each instance's output, by instance name. Reading resumes there
     */
    private record ResumeRequest(Map<String, String> reached) {}

    public OutputFeed(
            ServiceLocations serviceLocations, LogWriter writer, BlockIndex index, JsonMapper json, Clock clock) {
        this.serviceLocations = serviceLocations;
        this.writer = writer;
        this.index = index;
        this.json = json;
        this.clock = clock;
    }

    /** Starts reading in the background. */
    public void start() {
        runner.start();
    }

    /** Returns the reason why no output arrives, or an empty string. */
    public String problem() {
        return runner.problem();
    }

    private void read() throws IOException, InterruptedException, ExecutionException {
        writer.indexLoaded().get();
        index.readPositions().forEach(readPositions::putIfAbsent);
        Optional<URI> address = serviceLocations.addressOf("service-broker");
        if (address.isEmpty()) {
            return;
        }
        ServiceClient client =
                new ServiceClient(IDLE_TIMEOUT).connectTimeout(CONNECT_TIMEOUT).streaming(IDLE_TIMEOUT);
        try (ServiceResponse response =
                client.post(address.get() + OUTPUT_PATH, Map.of(), new ResumeRequest(readPositions))) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(response.orThrow().body(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null && !runner.isClosed(); line = lines.readLine()) {
                runner.markHealthy();
                // An empty line is a heartbeat.
                if (!line.isEmpty()) {
                    store(json.readValue(line, PrintedOutput.class));
                }
            }
        } catch (JacksonException e) {
            throw new IOException(JsonErrors.describe(e), e);
        }
    }

    private void store(PrintedOutput chunk) throws InterruptedException {
        List<LogLine> lines = chunk.toLogLines(clock.millis());
        if (!lines.isEmpty()) {
            // No need to wait for the write: after a crash, reading resumes from the stored position.
            writer.add(lines, new LogWriter.SourcePosition(chunk.instance(), chunk.reached()));
            readPositions.put(chunk.instance(), chunk.reached());
        }
    }

    @Override
    public void close() {
        // This also ends a blocked read, because interrupting a virtual thread closes its socket.
        runner.close();
    }
}
