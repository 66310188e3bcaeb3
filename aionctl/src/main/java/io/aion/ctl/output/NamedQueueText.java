package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.List;
import java.util.Locale;

/**
 * Formats named queues, which are the queues that services.yml names in {@code env}. Each is shown as a route from its
 * writers to its readers.
 */
public final class NamedQueueText {

    private static final String NOBODY = "nobody";

    private NamedQueueText() {}

    /**
     * Formats a queue as {@code a -> b  by queue (virtual host), waiting 3, 1.0/s in, 1.0/s out}, followed by any
     * problem.
     */
    public static String line(Json queue) {
        String state = queue.text("state");
        String reason = queue.text("reason");
        return joinNames(queue.at("writers")) + " -> " + joinNames(queue.at("readers")) + "  by "
                + queue.text("queue") + " (" + queue.text("virtualHost") + ")"
                + (queue.at("messages").isNull() ? "" : ", waiting " + queue.text("messages"))
                + formatRate(queue.at("publishRate"), "in")
                + formatRate(queue.at("deliverRate"), "out")
                + (state.equals("ok") ? "" : ", " + state)
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /**
     * Returns the queues that have a writer or reader in services.yml. Omits queues in the state "bridge". AION uses
     * those helper queues to log the messages of a microservice with {@code traced: yes}.
     */
    public static List<Json> filter(Json queues) {
        return queues.items().stream()
                .filter(queue -> !queue.text("state").equals("bridge"))
                .filter(queue -> !queue.items("writers").isEmpty()
                        || !queue.items("readers").isEmpty())
                .toList();
    }

    /** Returns the queues that a microservice writes to or reads from. */
    public static List<Json> filter(Json queues, String service) {
        return filter(queues).stream()
                .filter(queue -> queue.texts("writers").contains(service)
                        || queue.texts("readers").contains(service))
                .toList();
    }

    private static String joinNames(Json names) {
        return names.items().isEmpty() ? NOBODY : String.join(",", names.texts());
    }

    private static String formatRate(Json rate, String direction) {
        return rate.isNull() ? "" : ", " + String.format(Locale.ROOT, "%.1f", rate.number(0)) + "/s " + direction;
    }
}
