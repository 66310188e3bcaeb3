package io.aion.avis.userpages.pipeline;

import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.ErrorResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks for the alarms and for the microservices that are away, once for all screens and only while one is open. Each round also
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
    private volatile Optional<List<PlantAlarm>> alarms = Optional.empty();
    private volatile Map<String, String> away = Map.of();
    private volatile Map<String, String> blind = Map.of();
    private volatile String blocked = "";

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

    /** The most urgent first. Empty while they are not known, which is not the same as none. */
    public Optional<List<PlantAlarm>> alarms() {
        return alarms;
    }

    /** Why the first instance of a microservice can't reach its machine, or does not run. */
    public Optional<String> away(String service) {
        return Optional.ofNullable(away.get(service));
    }

    /** Why a rule can't judge now, so that the absence of its alarms means nothing. */
    public Optional<String> blind(String rule) {
        return Optional.of(blind.getOrDefault(rule, blocked)).filter(reason -> !reason.isEmpty());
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
            blind = calls.ruleTrouble()
                    .valueStream()
                    .collect(Collectors.toMap(
                            rule -> rule.required("service").asString(),
                            rule -> rule.required("text").asString(),
                            (first, _) -> first));
            alarms = Optional.of(calls.alarms()
                    .valueStream()
                    .map(alarm -> seen.completed(JsonMapper.shared().treeToValue(alarm, PlantAlarm.class)))
                    .sorted(PlantAlarm.URGENCY)
                    .toList());
        } catch (ErrorResponseException | JacksonException e) {
            alarms = Optional.empty();
        }
    }

    private void askServices() throws InterruptedException {
        Map<String, String> now = new HashMap<>();
        try {
            blocked = calls.blocked();
            for (JsonNode service : calls.services()) {
                JsonNode first = service.path("instances").path(0);
                String outage = first.at("/stuck/outage").asString("");
                // A rule that gives up its kanban recovers only by a good one, so its controls stay on.
                boolean unreachable = !outage.isEmpty() && !outage.startsWith(StuckQueue.CANT_JUDGE);
                if (unreachable || DOWN.contains(first.path("state").asString(""))) {
                    now.put(
                            service.path("name").asString(),
                            outage.isEmpty() ? first.path("reason").asString("") : outage);
                }
            }
        } catch (ErrorResponseException | JacksonException e) {
            // Kanban flow without the service broker. A control then still says whether its write arrived.
            now.clear();
            blocked = "";
        }
        away = Map.copyOf(now);
    }
}
