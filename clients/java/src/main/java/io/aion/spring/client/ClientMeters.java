package io.aion.spring.client;

import io.aion.client.MicroserviceClient;
import io.aion.messaging.ReaderStats;
import io.aion.messaging.SenderStats;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;

/** Registers meters for the kanban that a microservice has received, handled and sent. */
record ClientMeters(MicroserviceClient client) implements MeterBinder {

    private static final String PREFIX = "aion.microservice.kanban.";

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "handled", "Kanban that were handled and acknowledged", received(ReaderStats::handled));
        count(registry, "given.up", "Kanban moved to the dead-letter queue", received(ReaderStats::parked));
        count(registry, "copies", "Duplicate kanban that were skipped", received(ReaderStats::duplicates));
        Gauge.builder(PREFIX + "in.hand", client, received(ReaderStats::inHand))
                .description("Kanban that were received but are not yet acknowledged")
                .register(registry);
        count(registry, "sent", "Sent kanban that RabbitMQ confirmed", sent(SenderStats::confirmed));
        String refused = "Kanban that had to be resent because a queue was full";
        count(registry, "refused.by.full.queue", refused, sent(SenderStats::nacked));
    }

    private void count(MeterRegistry registry, String name, String text, ToDoubleFunction<MicroserviceClient> count) {
        FunctionCounter.builder(PREFIX + name, client, count).description(text).register(registry);
    }

    private static ToDoubleFunction<MicroserviceClient> sent(ToDoubleFunction<SenderStats> count) {
        return source -> count.applyAsDouble(source.sent());
    }

    private static ToDoubleFunction<MicroserviceClient> received(ToDoubleFunction<ReaderStats> count) {
        return source -> source.received().map(count::applyAsDouble).orElse(0.0);
    }
}
