package io.aion.broker.reconciler;

import io.aion.spring.SerialScheduler;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the service status-kanban for stuck queues. Only that service knows, from the kanban log, how long a handler
 * usually takes and whether the handler reports progress. While status-kanban is unreachable, no queue counts as stuck.
 */
public final class StuckQueuePoller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StuckQueuePoller.class);
    /** The poll interval and request timeout, which matches how often RabbitMQ updates its counts. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final String baseUrl;
    private final UnaryOperator<String> masker;
    private final Consumer<List<StuckQueue>> listener;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("stuck-queues"));
    private int consecutiveFailures;

    /**
     * Creates the poller, which does nothing until {@link #start} is called.
     *
     * @param statusKanbanUrl the URL of status-kanban, or empty to disable polling
     * @param masker masks the secrets in an outage report. In a pod, status-kanban does not know them all
     */
    public StuckQueuePoller(String statusKanbanUrl, UnaryOperator<String> masker, Consumer<List<StuckQueue>> listener) {
        this.baseUrl = statusKanbanUrl.replaceAll("/$", "");
        this.masker = masker;
        this.listener = listener;
    }

    /** Starts polling in the background. */
    public void start() {
        if (!baseUrl.isEmpty()) {
            scheduler.repeat(POLL_INTERVAL, () -> listener.accept(fetch()));
        }
    }

    private List<StuckQueue> fetch() {
        try (ServiceResponse response = new ServiceClient(POLL_INTERVAL).get(baseUrl + "/api/board/stuck")) {
            List<StuckQueue> reports = Stream.of(response.orThrow().readJson(StuckQueue[].class))
                    .map(queue -> queue.withOutage(masker.apply(queue.outage())))
                    .toList();
            consecutiveFailures = 0;
            return reports;
        } catch (IOException | RuntimeException e) {
            // Warn only after a minute, because status-kanban may start later than the service broker.
            if (++consecutiveFailures == Duration.ofMinutes(1).dividedBy(POLL_INTERVAL)) {
                LOG.warn(
                        "could not get the list of stalled instances from status-kanban ({}). Check that status-kanban is running, and"
                                + " that aion.service-broker.kanban-url is correct",
                        e.toString());
            }
            return List.of();
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
