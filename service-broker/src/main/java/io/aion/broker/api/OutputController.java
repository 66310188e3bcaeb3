package io.aion.broker.api;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.runtime.OutputReader.OutputChunk;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Streams the output of all microservices to log collectors. */
@RestController
public final class OutputController {

    /**
     * The maximum number of readers. It allows for the avis-backend service, a second avis-backend during an upgrade,
     * and two other collectors.
     */
    private static final int MAX_READERS = 4;

    private static final long POLL_INTERVAL_MILLIS = 50;
    /** The poll interval while there is no output. Most microservices print little, and each poll costs CPU time. */
    private static final long IDLE_POLL_INTERVAL_MILLIS = 500;
    /** The interval of keep-alive lines, by which both sides detect a broken connection. */
    private static final long KEEP_ALIVE_INTERVAL_NANOS = 10_000_000_000L;

    private final InstanceReconciler instances;
    private final JsonMapper json;
    private final Semaphore readerPermits = new Semaphore(MAX_READERS);
    /** The streams end when it closes, so that they do not delay the shutdown. */
    private final ConfigurableApplicationContext context;

    public OutputController(InstanceReconciler instances, JsonMapper json, ConfigurableApplicationContext context) {
        this.instances = instances;
        this.json = json;
        this.context = context;
    }

    /**
     * The positions at which a reader resumes.
     *
     * @param reached the resume position from the last {@link Output} of each instance, by instance name such as
     *     {@code load-watch-001}
     */
    public record ResumePositions(Map<String, String> reached) {}

    /**
     * A chunk of an instance's output, sent as one line of the response.
     *
     * @param instance the instance name, such as {@code load-watch-001}
     * @param reached the position at which to resume after this chunk
     * @param at the time at which the chunk was printed, in epoch milliseconds; 0 means the current time
     * @param text complete lines
     */
    public record Output(String instance, String service, int number, String reached, long at, String text) {
        static Output of(InstanceId id, OutputChunk chunk) {
            return new Output(
                    id.toString(),
                    id.service(),
                    id.number(),
                    chunk.endPosition(),
                    chunk.printedAtMillis(),
                    chunk.text());
        }
    }

    /**
     * Streams the output of all instances from the given positions until the client disconnects. Empty lines keep an
     * idle connection alive. The request changes nothing and is a POST only because it has a body.
     */
    @PostMapping("/api/output/lines")
    @ResponseType(mediaType = "application/x-ndjson")
    public void lines(@RequestBody ResumePositions positions, HttpServletResponse response)
            throws IOException, InterruptedException {
        if (!readerPermits.tryAcquire()) {
            throw ProblemException.unavailable(
                    MAX_READERS
                            + " clients are already following program output, which is the maximum. Close one of them and try again");
        }
        try (OutputReaders outputReaders =
                new OutputReaders(instances, Objects.requireNonNullElse(positions.reached(), Map.of()))) {
            response.setContentType("application/x-ndjson;charset=UTF-8");
            OutputStream out = response.getOutputStream();
            out.write('\n');
            out.flush();
            long lastWriteNanos = System.nanoTime();
            while (!context.isClosed()) {
                boolean hadOutput = outputReaders.poll(output -> {
                    out.write(json.writeValueAsString(output).getBytes(StandardCharsets.UTF_8));
                    out.write('\n');
                });
                boolean keepAliveDue = System.nanoTime() - lastWriteNanos > KEEP_ALIVE_INTERVAL_NANOS;
                if (keepAliveDue) {
                    out.write('\n');
                }
                if (hadOutput || keepAliveDue) {
                    out.flush();
                    lastWriteNanos = System.nanoTime();
                }
                Thread.sleep(hadOutput ? POLL_INTERVAL_MILLIS : IDLE_POLL_INTERVAL_MILLIS);
            }
        } finally {
            readerPermits.release();
        }
    }
}
