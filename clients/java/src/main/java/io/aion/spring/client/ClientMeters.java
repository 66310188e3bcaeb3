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
final class ClientMeters implements MeterBinder {

    private static final String PREFIX = "aion.microservice.kanban.";
    private final MicroserviceClient client;

    ClientMeters(MicroserviceClient client) {
        this.client = client;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        registerReaderCounter(registry, "handled", "Kanban that were handled and acknowledged", ReaderStats::handled);
        registerReaderCounter(registry, "given.up", "Kanban moved to the dead-letter queue", ReaderStats::parked);
        registerReaderCounter(registry, "copies", "Duplicate kanban that were skipped", ReaderStats::duplicates);
        Gauge.builder(PREFIX + "in.hand", client, source -> readerValue(source, ReaderStats::inHand))
                .description("Kanban that were received but are not yet acknowledged")
                .register(registry);
        registerSenderCounter(registry, "sent", "Sent kanban that RabbitMQ confirmed", SenderStats::confirmed);
        registerSenderCounter(
                registry,
                "refused.by.full.queue",
                "Kanban that had to be resent because a queue was full",
                SenderStats::nacked);
    }

    private void registerReaderCounter(
            MeterRegistry registry, String name, String description, ToDoubleFunction<ReaderStats> count) {
        FunctionCounter.builder(PREFIX + name, client, source -> readerValue(source, count))
                .description(description)
                .register(registry);
    }

    private void registerSenderCounter(
            MeterRegistry registry, String name, String description, ToDoubleFunction<SenderStats> count) {
        FunctionCounter.builder(PREFIX + name, client, source -> count.applyAsDouble(source.sent()))
                .description(description)
                .register(registry);
    }

    private static double readerValue(MicroserviceClient client, ToDoubleFunction<ReaderStats> count) {
        return client.received().map(count::applyAsDouble).orElse(0.0);
    }
}
