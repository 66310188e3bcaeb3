package io.aion.status.rules.group;

import io.aion.cache.Payload;
import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.rules.RuleOutput;
import io.aion.status.rules.plan.RuleDefinition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adjusts the reader counts of the payloads that a rule (a built-in microservice) forwards.
 *
 * <p>A payload is binary data, such as a camera frame, that is stored outside its kanban. The kanban's reference to it
 * says how many microservices will read the payload, and the last reader deletes it. If a rule sends one kanban to
 * several microservices, the count must rise, or the first reader would delete the payload too early.
 */
final class PayloadReaderCounts {

    /** The lifetime of a camera's streamed frames, as in microservices/readymade/payload_window.py. */
    private static final Duration STREAM_KEEP = Duration.ofMinutes(5);

    private PayloadReaderCounts() {}

    static RuleOutput adjust(RuleOutput output, RuleDefinition rule, Payloads payloads) {
        Kanban kanban = output.kanban();
        // An output without any receiver drops its references, so that the payloads are freed.
        if (rule.targetsInGroup(output.key()).filter(List::isEmpty).isPresent()) {
            return new RuleOutput(Payloads.without(kanban), output.time());
        }
        // The reader count is the number of microservices to which the output's connection key leads.
        int readerCount = rule.targetCountByKey()
                .getOrDefault(output.key(), rule.targetCountByKey().getOrDefault(Kanban.DEFAULT_KEY, 1));
        if (readerCount <= 1) {
            return output;
        }
        Map<String, Payload> forwarded = new HashMap<>();
        try {
            Payloads.usable(kanban).forEach((name, ref) -> {
                // This rule is the only reader, so the count can simply be replaced.
                if (ref.readers() == 1) {
                    forwarded.put(
                            name, new PayloadReference(ref.place(), ref.of(), ref.key(), ref.bytes(), readerCount));
                } else if (kanban.metadata().containsKey("camera")) {
                    // The camera sent this frame to other microservices too, and counted this rule as one reader.
                    // That shared count can't be changed, so forward a copy with its own count.
                    forwarded.put(name, payloads.copy(kanban, name, readerCount, STREAM_KEEP));
                }
            });
            return new RuleOutput(
                    payloads.write(payloads.attach(kanban, forwarded)).kanban(), output.time());
        } catch (RuntimeException e) {
            // Forward the kanban unchanged. A microservice that needs the payload will report the error, and the others
            // must still get the kanban.
            return output;
        }
    }
}
