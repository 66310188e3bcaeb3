package io.aion.avis.userpages.pipeline;

import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.TroubleReader;
import io.aion.threads.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.ErrorResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Polls the plant's alarms and the device's health alerts ("troubles") while at least one screen is open. A screen is a
 * dashboard that AION generates. All screens share the results. Each poll of the alarms also wakes the screens, which
 * then fetch the latest values.
 */
public final class PlantWatch implements AutoCloseable {

    private static final Duration ALARM_POLL_INTERVAL = Duration.ofMillis(500);
    /** The same interval at which the device evaluates its health. */
    private static final Duration HEALTH_POLL_INTERVAL = Duration.ofSeconds(2);
    /** Polling stops after this long without use. An open screen calls {@link #keepAlive} at least with each heartbeat. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The AION services that supply health data. While there is an alert about one of these services, the alerts about
     * microservices may be outdated. Kanban still flow in that case, so outdated alerts must not disable a screen's
     * inputs and buttons. Each input or button still reports whether its write arrived.
     */
    private static final Set<String> HEALTH_SOURCES = Set.of("service-broker", "send-anything");

    private final ServiceCalls calls;
    private final TroubleReader troubleReader;
    private final ChangeSignal changes;
    /** The alarm acknowledgements that earlier releases stored in a file. */
    private final SeenAlarms legacyAcks;

    private @Nullable Thread thread;
    private long lastUsedNanos;
    private volatile Optional<List<PlantAlarm>> alarms = Optional.empty();
    private volatile List<DeviceTrouble> troubles = List.of();
    private volatile Map<String, Long> runningSince = Map.of();
    /** Why each "blind" alarm rule is blind, by rule name. A rule is blind while it can't evaluate its readings. */
    private volatile Map<String, JsonNode> blindReasons = Map.of();

    private volatile List<JsonNode> coverage = List.of();

    PlantWatch(ServiceCalls calls, TroubleReader troubleReader, ChangeSignal changes, SeenAlarms legacyAcks) {
        this.calls = calls;
        this.troubleReader = troubleReader;
        this.changes = changes;
        this.legacyAcks = legacyAcks;
    }

    /** Starts polling, or keeps it running. */
    public synchronized void keepAlive() {
        lastUsedNanos = System.nanoTime();
        if (thread == null) {
            thread = Thread.ofVirtual().name("page alarms").start(this::run);
        }
    }

    /** Returns the alarms, most urgent first. An empty optional means unknown, which is different from no alarms. */
    public Optional<List<PlantAlarm>> alarms() {
        return alarms;
    }

    /**
     * Returns the reason why the inputs and buttons that send to a microservice are disabled, or empty if they are not.
     * See {@link #disablesControls}.
     */
    public Optional<String> outageReason(String service, ServicesFile file) {
        return firstReason(trouble -> trouble.subject().equals(service) && disablesControls(trouble, file));
    }

    /**
     * Returns whether an alert disables the inputs and buttons that send to a microservice. It does if instance 1, to
     * which they send, is down or has an outage: it can't reach its machine. If a connector has a list of
     * {@code machines}, an outage does not count, because the other machines may still be reachable.
     */
    static boolean disablesControls(DeviceTrouble trouble, ServicesFile file) {
        boolean hasMachineList = file.hasMicroservice(
                trouble.subject(), connector -> !connector.setting("machines").isEmpty());
        return trouble.figures().getOrDefault("number", 0.0) == 1
                && (trouble.kind() == PipelineTrouble.DOWN
                        || (trouble.kind() == PipelineTrouble.OUTAGE && !hasMachineList));
    }

    /** Returns this device's health, with its alerts most severe first. */
    public SourceHealth sources(ServicesFile file) {
        Map<String, Long> starts = mayBeOutdated() ? Map.of() : runningSince;
        return new SourceHealth(
                new SourceGraph(file), troubles, starts, calls.dependencies().servicesDir());
    }

    /**
     * Returns the reason if an alarm rule can't evaluate its readings, or if RabbitMQ accepts no kanban. In both cases,
     * the absence of alarms proves nothing.
     */
    public Optional<String> blindReason(String rule) {
        return Optional.ofNullable(blindReasons.get(rule))
                .map(blind -> blind.path("text").asString())
                .or(() -> firstReason(trouble -> trouble.kind() == PipelineTrouble.BLOCKED));
    }

    /** Returns the code for {@link #blindReason}. A blocked RabbitMQ counts as a rule without its queue. */
    public String blindCause(String rule) {
        return blindReasons.get(rule) instanceof JsonNode blind
                ? blind.path("cause").asString()
                : "NO_QUEUE";
    }

    /** Returns which limits each rule is checking, as {@code GET /api/board/coverage} does. */
    public List<JsonNode> coverage() {
        return coverage;
    }

    /**
     * Returns the reason of the first matching alert. Returns empty while the alerts may be outdated; see
     * {@link #HEALTH_SOURCES}.
     */
    private Optional<String> firstReason(Predicate<DeviceTrouble> filter) {
        return troubles.stream()
                .filter(filter)
                .filter(_ -> !mayBeOutdated())
                .map(DeviceTrouble::reason)
                .findFirst();
    }

    private boolean mayBeOutdated() {
        return HEALTH_SOURCES.stream().anyMatch(name -> troubles.stream().anyMatch(t -> t.reportsUnresponsive(name)));
    }

    @Override
    public synchronized void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    /**
     * Returns whether a screen is still open. If none is, marks polling as stopped, and discards the alarms and alerts,
     * which would become outdated.
     */
    private synchronized boolean continueOrStopPolling() {
        if (System.nanoTime() - lastUsedNanos >= IDLE_TIMEOUT.toNanos()) {
            thread = null;
            alarms = Optional.empty();
            troubles = List.of();
            runningSince = Map.of();
        }
        return thread != null;
    }

    private void run() {
        // Use a second thread, so that a slow health check delays no alarm.
        Thread healthPoller = Thread.startVirtualThread(() -> Threads.runUntilInterrupted(this::pollHealth));
        try {
            while (continueOrStopPolling()) {
                pollAlarms();
                changes.raise();
                Thread.sleep(ALARM_POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            healthPoller.interrupt();
        }
    }

    private void pollAlarms() throws InterruptedException {
        try {
            blindReasons = calls.blindRules()
                    .valueStream()
                    .collect(Collectors.toMap(
                            rule -> rule.required("service").asString(), rule -> rule, (first, _) -> first));
            coverage = calls.coverage().valueStream().toList();
            alarms = Optional.of(calls.alarms()
                    .valueStream()
                    .map(alarm -> legacyAcks.withLegacyAck(JsonMapper.shared().treeToValue(alarm, PlantAlarm.class)))
                    .sorted(PlantAlarm.MOST_URGENT_FIRST)
                    .toList());
        } catch (ErrorResponseException | JacksonException e) {
            alarms = Optional.empty();
        }
    }

    private void pollHealth() throws InterruptedException {
        for (List<DeviceTrouble> allTroubles = troubleReader.read();
                !Thread.interrupted();
                allTroubles = troubleReader.read()) {
            // Keep only this device's own alerts. The others name the worker device that they concern.
            troubles = allTroubles.stream()
                    .filter(trouble -> trouble.worker().isEmpty())
                    .toList();
            try {
                runningSince = calls.runningSince();
            } catch (ErrorResponseException e) {
                runningSince = Map.of();
            }
            Thread.sleep(HEALTH_POLL_INTERVAL);
        }
    }
}
