package io.aion.broker.api;

import io.aion.fleet.master.TrialRunner;
import io.aion.spring.Answers;
import io.aion.spring.Problem;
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
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A trial over HTTP. It lasts as long as its request, so AION keeps nothing of it. */
@RestController
public final class TrialController {

    private static final Logger log = LoggerFactory.getLogger(TrialController.class);
    /** A trial whose caller has gone ends within two beats. */
    private static final long WAIT_SECONDS = 3;

    private final TrialRunner runner;
    private final Semaphore free = new Semaphore(1);
    private volatile boolean closing;

    public TrialController(TrialRunner runner) {
        this.runner = runner;
    }

    /**
     * Tries a changed file on the log. Answers JSON Lines: the progress, and at last {@code result} or {@code failure}. Closing the
     * connection ends the trial.
     *
     * @param since begin of the span: an age or a time
     * @param device on a master: the worker whose part and log count
     * @param run the user's programs that may run. Without it only rules do
     */
    @PostMapping("/api/file/trial")
    @Answers(as = "application/x-ndjson")
    public void trial(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestParam(defaultValue = "24h") String since,
            @RequestParam(defaultValue = "") String device,
            @RequestParam(defaultValue = "") List<String> run,
            HttpServletResponse response)
            throws InterruptedException {
        runner.obstacle().ifPresent(why -> {
            throw Problem.conflict(why);
        });
        List<String> options = new ArrayList<>(List.of("--no-programs", "--since=" + since));
        if (!device.isEmpty()) {
            options.add("--device=" + device);
        }
        run.forEach(name -> options.add("--run=" + name));
        if (!free.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw Problem.conflict("another trial is running on this device; try again when it has ended");
        }
        try {
            response.setContentType("application/x-ndjson;charset=UTF-8");
            OutputStream out = response.getOutputStream();
            runner.run(content == null ? new byte[0] : content, options, event -> send(event, out));
        } catch (IOException e) {
            if (!response.isCommitted()) {
                throw Problem.unavailable("the trial can't run: " + e.getMessage());
            }
            log.debug("a trial has ended early: {}", e.toString());
        } finally {
            free.release();
        }
    }

    /** Before the server waits for what is under way. */
    @EventListener
    public void closing(ContextClosedEvent event) {
        closing = true;
    }

    /** Also an empty line: only a write shows that the caller has gone. */
    private void send(String event, OutputStream out) throws IOException {
        if (closing) {
            throw new IOException("AION is stopping");
        }
        out.write((event + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
