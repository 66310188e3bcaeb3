package io.aion.broker;

import io.aion.broker.named.NamedQueueView;
import io.aion.broker.named.QueueId;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import io.aion.spring.AionMeter;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Publishes meters for the queues that services.yml names in {@code env}. Of several service brokers, only the leader
 * has these meters.
 */
final class QueueMeters implements MeterSource {

    private final NamedQueuesReconciler reconciler;
    private final MeterRegistry registry;
    private final BoundedMeters<QueueId> queueMeters;
    private volatile Map<QueueId, NamedQueueView> views = Map.of();

    QueueMeters(NamedQueuesReconciler reconciler, MeterRegistry registry, int maxQueues) {
        this.reconciler = reconciler;
        this.registry = registry;
        this.queueMeters = new BoundedMeters<>(registry, "queues", maxQueues, this::createMeters);
    }

    /** Reads the queue statistics. While RabbitMQ is unreachable, the meters stay registered and report NaN. */
    @Override
    public void refresh() {
        List<QueueId> ids = reconciler.desiredQueues();
        try {
            views = ids.isEmpty()
                    ? Map.of()
                    : reconciler.queues().stream()
                            .collect(Collectors.toMap(QueueMeters::idOf, view -> view, (first, duplicate) -> first));
        } catch (IOException e) {
            views = Map.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        queueMeters.update(ids);
    }

    private List<Meter> createMeters(QueueId id) {
        return List.of(
                gauge(AionMeter.QUEUE_WAITING, id, NamedQueueView::messages),
                gauge(AionMeter.QUEUE_CONSUMERS, id, NamedQueueView::consumers),
                gauge(AionMeter.QUEUE_IN, id, NamedQueueView::publishRate),
                gauge(AionMeter.QUEUE_OUT, id, NamedQueueView::deliverRate));
    }

    private Meter gauge(AionMeter meter, QueueId id, Function<NamedQueueView, @Nullable Number> valueOf) {
        return meter.gauge(
                registry,
                () -> {
                    NamedQueueView view = views.get(id);
                    Number value = view == null ? null : valueOf.apply(view);
                    return value == null ? Double.NaN : value;
                },
                id.virtualHost(),
                id.name());
    }

    private static QueueId idOf(NamedQueueView view) {
        return new QueueId(view.virtualHost(), view.queue());
    }
}
