package io.aion.avis.userpages.pipeline;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;

/**
 * Asks for the raised alarms and for the microservices that are away, once for all screens and only while one is open. Each round also
 * wakes the screens, which then take the newest values.
 */
public final class PlantWatch implements AutoCloseable {

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    /** The service broker learns of an outage only every 5 s. */
    private static final int ROUNDS_FOR_SERVICES = 4;
    /** Sockets ask at least with each heartbeat. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private static final Set<String> DOWN = Set.of("failed", "backing-off", "no-command");

    private final ServiceCalls calls;
    private final ChangeSignal changes;
    private final SeenAlarms seen;
    private @Nullable Thread thread;
    private long used;
    private volatile Optional<List<Alarm>> alarms = Optional.empty();
    private volatile Map<String, String> away = Map.of();

    /**
     * A raised alarm.
     *
     * @param by the values that tell it from the other alarms of its rule; empty for a rule without {@code by}
     * @param since in ISO 8601
     */
    public record Alarm(String service, String text, String by, String since) {

        /** The same until it is cleared. */
        public String id() {
            return service + " " + since + " " + by;
        }
    }

    PlantWatch(ServiceCalls calls, ChangeSignal changes, SeenAlarms seen) {
        this.calls = calls;
        this.changes = changes;
        this.seen = seen;
    }

    /** Begins to ask, or goes on. */
    public synchronized void use() {
        used = System.nanoTime();
        if (thread == null) {
            thread = Thread.ofVirtual().name("page alarms").start(this::run);
        }
    }

    /** Empty while they are not known, which is not the same as none. */
    public Optional<List<Alarm>> alarms() {
        return alarms;
    }

    /** Why the first instance of a microservice can't reach its machine, or does not run. */
    public Optional<String> away(String service) {
        return Optional.ofNullable(away.get(service));
    }

    public SeenAlarms seen() {
        return seen;
    }

    @Override
    public synchronized void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    private synchronized boolean goesOn() {
        if (System.nanoTime() - used >= LINGER.toNanos()) {
            thread = null;
            alarms = Optional.empty();
            away = Map.of();
        }
        return thread != null;
    }

    private void run() {
        try {
            for (long round = 0; goesOn(); round++) {
                askAlarms();
                if (round % ROUNDS_FOR_SERVICES == 0) {
                    askServices();
                }
                changes.raise();
                Thread.sleep(LOOK_EVERY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void askAlarms() throws InterruptedException {
        try {
            alarms = Optional.of(calls.alarms()
                    .valueStream()
                    .map(alarm -> new Alarm(
                            alarm.path("service").asString(),
                            alarm.path("text").asString(),
                            alarm.path("by")
                                    .valueStream()
                                    .map(value -> value.isString() ? value.asString() : value.toString())
                                    .collect(Collectors.joining(", ")),
                            alarm.path("since").asString()))
                    .toList());
        } catch (ErrorResponseException e) {
            alarms = Optional.empty();
        }
    }

    private void askServices() throws InterruptedException {
        Map<String, String> now = new HashMap<>();
        try {
            for (JsonNode service : calls.services()) {
                JsonNode first = service.path("instances").path(0);
                String outage = first.at("/stuck/outage").asString("");
                if (!outage.isEmpty() || DOWN.contains(first.path("state").asString(""))) {
                    now.put(
                            service.path("name").asString(),
                            outage.isEmpty() ? first.path("reason").asString("") : outage);
                }
            }
        } catch (ErrorResponseException e) {
            // Kanban flow without the service broker. A control then still says whether its write arrived.
            now.clear();
        }
        away = Map.copyOf(now);
    }
}
