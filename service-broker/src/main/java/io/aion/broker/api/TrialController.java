package io.aion.broker.api;

import io.aion.fleet.master.TrialRunner;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Performs a dry run ("trial"), which replays logged messages against a changed services.yml. Only one dry run is
 * active at a time. A dry run lasts as long as its request, and stores nothing.
 */
@RestController
public final class TrialController {

    private static final Logger log = LoggerFactory.getLogger(TrialController.class);
    /**
     * How long to wait for another dry run to end. This is long enough for a run whose client has disconnected. An idle
     * run writes a keep-alive line every 500 ms, notices the disconnect within two such lines, and ends.
     */
    private static final long PERMIT_TIMEOUT_SECONDS = 3;

    private final TrialRunner runner;
    private final Semaphore permit = new Semaphore(1);
    /** A dry run is cancelled when it closes, before the graceful shutdown waits for the run. */
    private final ConfigurableApplicationContext context;

    public TrialController(TrialRunner runner, ConfigurableApplicationContext context) {
        this.runner = runner;
        this.context = context;
    }

    /**
     * Replays the log against a changed file. Streams JSON Lines with the progress, ending with {@code result} or
     * {@code failure}. Closing the connection cancels the dry run.
     *
     * @param since the start of the period, as an age or a time
     * @param device on a master, the worker whose configuration and log are used
     * @param run the names of the user's programs that may run. By default, only rules run, which are built into AION
     */
    @PostMapping("/api/file/trial")
    @ResponseType(mediaType = "application/x-ndjson")
    public void trial(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "24h") String since,
            @RequestParam(defaultValue = "") String device,
            @RequestParam(defaultValue = "") List<String> run,
            HttpServletResponse response)
            throws InterruptedException {
        runner.unavailableReason().ifPresent(reason -> {
            throw ProblemException.conflict(reason);
        });
        List<String> options = new ArrayList<>(List.of("--no-programs", "--since=" + since));
        if (!device.isEmpty()) {
            options.add("--device=" + device);
        }
        run.forEach(name -> options.add("--run=" + name));
        if (!permit.tryAcquire(PERMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw ProblemException.conflict(
                    "another dry run is in progress on this device; try again when it has finished");
        }
        try {
            response.setContentType("application/x-ndjson;charset=UTF-8");
            OutputStream out = response.getOutputStream();
            runner.run(content == null ? new byte[0] : content, options, event -> send(event, out));
        } catch (IOException e) {
            if (!response.isCommitted()) {
                throw ProblemException.unavailable("could not start the dry run: " + e.getMessage());
            }
            log.debug("a dry run was aborted: {}", e.toString());
        } finally {
            permit.release();
        }
    }

    /**
     * Sends an event. An empty event becomes a keep-alive line, because only a write reveals that the client has
     * disconnected.
     */
    private void send(String event, OutputStream out) throws IOException {
        if (context.isClosed()) {
            throw new IOException("AION is stopping");
        }
        out.write((event + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
