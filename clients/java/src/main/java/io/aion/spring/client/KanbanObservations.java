package io.aion.spring.client;

import io.aion.kanban.TraceContext;
import io.aion.messaging.Handler;
import io.aion.messaging.Work;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.MDC;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** Connects the traces of kanban with the application's Micrometer observations. */
final class KanbanObservations {

    private static final String TRACEPARENT_HEADER = "traceparent";

    private final Supplier<ObservationRegistry> registry;

    KanbanObservations(BeanFactory beans) {
        // Lazy, because the registry may depend on the client through its meters.
        registry = SingletonSupplier.of(
                () -> beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP));
    }

    /** Calls the handler in an observation that continues the kanban's trace. */
    void observeReceive(String listener, Work work, Handler handler) throws Exception {
        ReceiverContext<Work> context = new ReceiverContext<>((carrier, key) -> key.equals(TRACEPARENT_HEADER)
                ? TraceContext.of(carrier.trail()).traceparent()
                : null);
        context.setCarrier(work);
        Observation.createNotStarted("aion.microservice.listener", () -> context, registry.get())
                .contextualName("kanban receive")
                .lowCardinalityKeyValue("listener", listener)
                .highCardinalityKeyValue("messaging.message.id", work.trail().id())
                .observeChecked(() -> handler.handle(work));
    }

    /**
     * Records a send span in the current trace, and returns the span's {@code traceparent}. Returns an empty string
     * outside a trace.
     */
    String observeSend() {
        // Return early outside a trace. A span that was started directly on a Tracer has no observation, so also look
        // for the trace id that Spring Boot puts into the MDC.
        if (registry.get().getCurrentObservation() == null && MDC.get("traceId") == null) {
            return "";
        }
        Map<String, String> headers = new HashMap<>();
        SenderContext<Object> context = new SenderContext<>((carrier, key, value) -> headers.put(key, value));
        context.setCarrier(headers);
        Observation.createNotStarted("aion.microservice.send", () -> context, registry.get())
                .contextualName("kanban send")
                .start()
                .stop();
        return headers.getOrDefault(TRACEPARENT_HEADER, "");
    }
}
