package io.aion.broker.api;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.runtime.OutputReader.Printed;
import io.aion.spring.Answers;
import io.aion.spring.Problem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** All that microservices print, for who keeps it. */
@RestController
public final class OutputController {

    /** avis-backend, its successor during an upgrade, and two for whoever else keeps logs. */
    private static final int READERS = 4;

    private static final long LOOK_MILLIS = 50;
    /** After a look at which nothing was printed: most microservices print little, and each look costs a device processor time. */
    private static final long SLOW_LOOK_MILLIS = 500;
    /** Tells both ends that the other is still there. */
    private static final long SILENCE_NANOS = 10_000_000_000L;

    private final InstanceReconciler instances;
    private final JsonMapper json;
    private final Semaphore readers = new Semaphore(READERS);
    private volatile boolean closing;

    public OutputController(InstanceReconciler instances, JsonMapper json) {
        this.instances = instances;
        this.json = json;
    }

    /**
     * Where a reader goes on.
     *
     * @param reached by instance, such as {@code load-watch-001}: what the last {@link Output} of it had as {@code reached}
     */
    public record Begin(Map<String, String> reached) {}

    /**
     * What an instance printed, one a line of the answer.
     *
     * @param instance such as {@code load-watch-001}
     * @param reached where to go on behind it
     * @param at when it was printed, in milliseconds since 1970; 0 for now
     * @param text whole lines
     */
    public record Output(String instance, String service, int number, String reached, long at, String text) {
        static Output of(InstanceId id, Printed printed) {
            return new Output(
                    id.toString(), id.service(), id.number(), printed.reached(), printed.at(), printed.text());
        }
    }

    /**
     * What all instances print, from where the reader was, until it goes. An empty line comes while nothing is printed. A POST for its
     * body only: it changes nothing.
     */
    @PostMapping("/api/output/lines")
    @Answers(as = "application/x-ndjson")
    public void lines(@RequestBody Begin begin, HttpServletResponse response) throws IOException, InterruptedException {
        if (!readers.tryAcquire()) {
            throw Problem.unavailable(READERS + " readers take the output already; end one");
        }
        try (OutputReaders all = new OutputReaders(instances, Objects.requireNonNullElse(begin.reached(), Map.of()))) {
            response.setContentType("application/x-ndjson;charset=UTF-8");
            OutputStream out = response.getOutputStream();
            out.write('\n');
            out.flush();
            long written = System.nanoTime();
            while (!closing) {
                boolean any = all.next(output -> {
                    out.write(json.writeValueAsString(output).getBytes(StandardCharsets.UTF_8));
                    out.write('\n');
                });
                boolean tooSilent = System.nanoTime() - written > SILENCE_NANOS;
                if (tooSilent) {
                    out.write('\n');
                }
                if (any || tooSilent) {
                    out.flush();
                    written = System.nanoTime();
                }
                Thread.sleep(any ? LOOK_MILLIS : SLOW_LOOK_MILLIS);
            }
        } finally {
            readers.release();
        }
    }

    /** Lets the server end at once. */
    @EventListener
    public void closing(ContextClosedEvent event) {
        closing = true;
    }
}
