package io.aion.replicator.trace;

import io.aion.log.LogEntry;
import io.aion.spring.AionMeter;
import io.aion.threads.Threads;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the spans of finished kanban to a collector over OTLP/HTTP, using one virtual thread and a bounded queue.
 * Callers are never blocked: spans that the collector does not accept in time are dropped and counted.
 */
public final class SpanExport implements SpanSink {

    private static final Logger LOG = LoggerFactory.getLogger(SpanExport.class);
    /** The HTTP statuses that OTLP defines as retryable. All other errors are final. */
    private static final Set<Integer> RETRYABLE = Set.of(429, 502, 503, 504);

    private static final int ATTEMPTS = 4;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final Collector collector;
    private final Limits limits;
    private final BlockingQueue<KanbanSpan> queue;
    private final Counter sent;
    private final Counter dropped;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("traces").unstarted(this::run);
    private boolean warned;

    /**
     * The buffer sizes and timeouts. The defaults match OpenTelemetry's batch span processor.
     *
     * @param queue the maximum number of queued spans
     * @param batch the maximum number of spans per request
     * @param every the maximum time to wait for a full batch
     * @param timeout the timeout of a request
     */
    public record Limits(int queue, int batch, Duration every, Duration timeout) {}

    /** Creates the exporter and starts its thread. */
    public SpanExport(Collector collector, Limits limits, MeterRegistry registry) {
        this.collector = collector;
        this.limits = limits;
        this.queue = new ArrayBlockingQueue<>(limits.queue());
        this.sent = AionMeter.SPANS_SENT.counter(registry);
        this.dropped = AionMeter.SPANS_DROPPED.counter(registry);
        thread.start();
        LOG.info("traces go to {}", collector);
    }

    @Override
    public void offer(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            for (KanbanSpan span : KanbanSpan.of(entry)) {
                if (span.context().sampled() && !queue.offer(span)) {
                    dropped.increment();
                }
            }
        }
    }

    private void run() {
        try (HttpClient http =
                HttpClient.newBuilder().connectTimeout(limits.timeout()).build()) {
            while (closing.getCount() > 0 || !queue.isEmpty()) {
                List<KanbanSpan> batch = nextBatch();
                if (!batch.isEmpty()) {
                    (export(http, batch) ? sent : dropped).increment(batch.size());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean export(HttpClient http, List<KanbanSpan> batch) throws InterruptedException {
        try {
            return send(http, OtlpJson.encode(batch, collector.device()));
        } catch (RuntimeException e) {
            // A bug in AION should lose only this batch, not end the export thread.
            LOG.error("{} spans are dropped", batch.size(), e);
            return false;
        }
    }

    /** Collects spans until the batch is full or the batch interval has passed. */
    private List<KanbanSpan> nextBatch() throws InterruptedException {
        List<KanbanSpan> batch = new ArrayList<>();
        long deadline = System.nanoTime() + limits.every().toNanos();
        while (batch.size() < limits.batch() && closing.getCount() > 0) {
            // Wake up regularly to check for shutdown, so that a partial batch is still sent.
            long wait = Math.min(deadline - System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(200));
            if (wait <= 0) {
                break;
            }
            KanbanSpan next = queue.poll(wait, TimeUnit.NANOSECONDS);
            if (next != null) {
                batch.add(next);
            }
        }
        queue.drainTo(batch, limits.batch() - batch.size());
        return batch;
    }

    /** Posts a request, with retries. Returns whether the collector accepted it. */
    private boolean send(HttpClient http, byte[] body) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(collector.endpoint())
                .timeout(limits.timeout())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        collector.headers().forEach(request::header);
        String reason = "";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                int status = http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                if (status / 100 == 2) {
                    warned = false;
                    return true;
                }
                reason = "it answers " + status;
                if (!RETRYABLE.contains(status)) {
                    break;
                }
            } catch (IOException e) {
                reason = e.toString();
            }
            // The backoff doubles with each attempt, and ends early at shutdown.
            boolean ending =
                    closing.await(FIRST_PAUSE.multipliedBy(1L << (attempt - 1)).toMillis(), TimeUnit.MILLISECONDS);
            if (ending) {
                break;
            }
        }
        if (!warned) {
            warned = true;
            LOG.warn(
                    "the collector at {} does not take traces ({}); they are dropped until it does, kanban are not",
                    collector,
                    reason);
        }
        return false;
    }

    /** Tries to send the remaining spans without retries, then stops. */
    @Override
    public void close() {
        closing.countDown();
        if (!Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
    }
}
