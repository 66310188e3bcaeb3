package io.aion.broker.api;

import io.aion.broker.named.NamedQueueView;
import io.aion.broker.rabbit.NamedQueueMonitor;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import java.io.IOException;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the queues that services.yml names in {@code env}, with their producers and consumers. */
@RestController
public record QueueController(NamedQueuesReconciler namedQueues, NamedQueueMonitor monitor) {

    /** Returns the named queues with their current statistics from RabbitMQ. */
    @GetMapping("/api/queues")
    public List<NamedQueueView> queues() throws IOException, InterruptedException {
        return namedQueues.queues().stream().map(this::withOverflow).toList();
    }

    /** Marks the queue as full if it is overflowing now. */
    private NamedQueueView withOverflow(NamedQueueView view) {
        return monitor.usage().overflows().stream()
                .filter(overflow -> overflow.ended() == null
                        && overflow.virtualHost().equals(view.virtualHost())
                        && overflow.queue().equals(view.queue()))
                .map(overflow -> view.asFull(overflow.describe()))
                .findAny()
                .orElse(view);
    }
}
