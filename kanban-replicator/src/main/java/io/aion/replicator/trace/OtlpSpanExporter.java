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
public final class OtlpSpanExporter implements SpanSink {

    private static final Logger LOG = LoggerFactory.getLogger(OtlpSpanExporter.class);
    /** The HTTP statuses that OTLP defines as retryable. All other errors are final. */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(429, 502, 503, 504);

    private static final int MAX_ATTEMPTS = 4;
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final OtlpCollector collector;
    private final Limits limits;
    private final BlockingQueue<KanbanSpan> queue;
    private final Counter sentSpans;
    private final Counter droppedSpans;
    private final CountDownLatch closeSignal = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("traces").unstarted(this::run);
    private boolean isFailureLogged;

    /**
     * The buffer sizes and timeouts. Their defaults, in {@code KanbanReplicatorProperties.Traces}, match
     * OpenTelemetry's batch span processor.
     *
     * @param queueCapacity the maximum number of queued spans
     * @param maxBatchSize the maximum number of spans per request
     * @param batchInterval the maximum time to wait for a full batch
     * @param timeout the timeout of a request
     */
    public record Limits(int queueCapacity, int maxBatchSize, Duration batchInterval, Duration timeout) {}

    /** Creates the exporter and starts its thread. */
    public OtlpSpanExporter(OtlpCollector collector, Limits limits, MeterRegistry registry) {
        this.collector = collector;
        this.limits = limits;
        this.queue = new ArrayBlockingQueue<>(limits.queueCapacity());
        this.sentSpans = AionMeter.SPANS_SENT.counter(registry);
        this.droppedSpans = AionMeter.SPANS_DROPPED.counter(registry);
        thread.start();
        LOG.info("exporting traces to {}", collector);
    }

    @Override
    public void offer(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            for (KanbanSpan span : KanbanSpan.of(entry)) {
                if (span.context().sampled() && !queue.offer(span)) {
                    droppedSpans.increment();
                }
            }
        }
    }

    private void run() {
        try (HttpClient http =
                HttpClient.newBuilder().connectTimeout(limits.timeout()).build()) {
            while (closeSignal.getCount() > 0 || !queue.isEmpty()) {
                List<KanbanSpan> batch = nextBatch();
                if (!batch.isEmpty()) {
                    (export(http, batch) ? sentSpans : droppedSpans).increment(batch.size());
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
        long deadline = System.nanoTime() + limits.batchInterval().toNanos();
        while (batch.size() < limits.maxBatchSize() && closeSignal.getCount() > 0) {
            // Wake up regularly to check for shutdown, so that a partial batch is still sent.
            long waitNanos = Math.min(deadline - System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(200));
            if (waitNanos <= 0) {
                break;
            }
            KanbanSpan next = queue.poll(waitNanos, TimeUnit.NANOSECONDS);
            if (next != null) {
                batch.add(next);
            }
        }
        queue.drainTo(batch, limits.maxBatchSize() - batch.size());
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
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                int status = http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                if (status / 100 == 2) {
                    isFailureLogged = false;
                    return true;
                }
                reason = "it answers " + status;
                if (!RETRYABLE_STATUSES.contains(status)) {
                    break;
                }
            } catch (IOException e) {
                reason = e.toString();
            }
            // The backoff doubles with each attempt, and ends early at shutdown.
            boolean isClosing = closeSignal.await(
                    INITIAL_BACKOFF.multipliedBy(1L << (attempt - 1)).toMillis(), TimeUnit.MILLISECONDS);
            if (isClosing) {
                break;
            }
        }
        if (!isFailureLogged) {
            isFailureLogged = true;
            LOG.warn(
                    "the OpenTelemetry collector at {} does not accept traces ({}). AION drops traces until the collector accepts them again. Kanban"
                            + " are not affected",
                    collector,
                    reason);
        }
        return false;
    }

    /** Tries to send the remaining spans without retries, then stops. */
    @Override
    public void close() {
        closeSignal.countDown();
        if (!Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
    }
}
