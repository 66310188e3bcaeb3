package io.aion.broker.reconciler;

import io.aion.spring.ServiceAnswer;
import io.aion.spring.ServiceRequest;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the board of status-kanban which queues are stuck. Only the board reads the log, and so knows how long a handler usually
 * takes and whether it reports progress. While it does not answer, nothing counts as stuck.
 */
public final class StuckQueuePoller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StuckQueuePoller.class);
    /** The board learns something new with each count of RabbitMQ. Also the longest wait for an answer. */
    private static final int EVERY_MILLIS = 5_000;

    private final String address;

    private final Consumer<List<StuckQueue>> listener;
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("stuck-queues").factory());
    private int failures;

    /**
     * Nothing happens before {@link #start}.
     *
     * @param statusKanban its HTTP address; empty if there is none
     */
    public StuckQueuePoller(String statusKanban, Consumer<List<StuckQueue>> listener) {
        this.address = statusKanban.replaceAll("/$", "");

        this.listener = listener;
    }

    /** Begins to ask, and returns at once. */
    public void start() {
        if (address.isEmpty()) {
            return;
        }
        ticks.scheduleWithFixedDelay(() -> listener.accept(ask()), EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private List<StuckQueue> ask() {
        try (ServiceAnswer answer =
                new ServiceRequest("GET", address + "/api/board/stuck", Duration.ofMillis(EVERY_MILLIS)).send()) {
            List<StuckQueue> reports = List.of(answer.accepted().json(StuckQueue[].class));
            failures = 0;
            return reports;
        } catch (IOException | RuntimeException e) {
            // After a minute: status-kanban may start later than the service broker.
            if (++failures == 60_000 / EVERY_MILLIS) {
                LOG.warn(
                        "status-kanban does not say which instances are stuck ({}). Does it run, and is"
                                + " aion.service-broker.kanban-url right?",
                        e.toString());
            }
            return List.of();
        }
    }

    @Override
    public void close() {
        ticks.shutdownNow();
    }
}
