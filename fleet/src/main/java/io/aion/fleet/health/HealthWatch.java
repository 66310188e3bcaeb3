package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.WorkerHealth;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Determines this device's health on demand. It fetches facts from each of AION's services, derives the alerts with
 * {@link Troubles}, and caches the result for 2 s.
 *
 * <p>In {@link HealthFacts}, the "board" is the live status that the service status-kanban reports, and "parked"
 * messages are dead letters.
 */
public final class HealthWatch {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /**
     * {@link #latestAndRefresh} withholds a result of this age, because the master (the device that manages this one)
     * assumes that each report it receives is fresh.
     */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Rejects missing fields, whose defaults would look healthy. */
    private static final ObjectReader STRICT_READER =
            JsonMapper.shared().reader(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    private final HealthSource api;
    private final Function<HealthFacts.Board, List<DeviceTrouble>> localAlertFinder;
    private final Clock clock;
    private final HealthTally tally;
    private final long startNanos = System.nanoTime();
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private volatile @Nullable WorkerHealth latestHealth;
    /** The start of the last background check. The initial value makes the first check due at once. */
    private volatile long checkedAtMs = -CHECK_INTERVAL.toMillis();

    private HealthFacts facts = HealthFacts.NONE;

    /**
     * Creates a watcher.
     *
     * @param localAlertFinder finds the alerts that no service reports, such as a read-only disk
     * @param receivedCounts returns how many kanban each other device has sent to the given microservice
     */
    public HealthWatch(
            HealthSource api,
            Function<HealthFacts.Board, List<DeviceTrouble>> localAlertFinder,
            Function<String, Map<String, Long>> receivedCounts,
            Clock clock) {
        tally = new HealthTally(receivedCounts);
        this.api = api;
        this.localAlertFinder = localAlertFinder;
        this.clock = clock;
    }

    /**
     * Returns the latest health without blocking, and starts a new check if one is due.
     *
     * @param onUpdate runs when that check completes
     * @return null if there is no recent result
     */
    public @Nullable WorkerHealth latestAndRefresh(Runnable onUpdate) {
        long now = uptimeMs();
        if (now - checkedAtMs >= CHECK_INTERVAL.toMillis() && isChecking.compareAndSet(false, true)) {
            checkedAtMs = now;
            Thread.ofVirtual().name("health-watch").start(() -> {
                try {
                    // The argument is includeDeadLetters.
                    check(true);
                    onUpdate.run();
                } finally {
                    isChecking.set(false);
                }
            });
        }
        WorkerHealth health = latestHealth;
        return health != null && now - health.uptimeMs() < MAX_AGE.toMillis() ? health : null;
    }

    /**
     * Returns a result that is at most 2 s old, and runs a check if necessary.
     *
     * @param includeDeadLetters whether to group dead letters by microservice. That requires reading the dead letters,
     *     which hides them from other readers
     */
    public synchronized WorkerHealth current(boolean includeDeadLetters) {
        WorkerHealth health = latestHealth;
        boolean lacksDeadLetters = includeDeadLetters
                && facts.board().parked() > 0
                && facts.parked().isEmpty();
        return health != null && !lacksDeadLetters && uptimeMs() - health.uptimeMs() < CHECK_INTERVAL.toMillis()
                ? health
                : check(includeDeadLetters);
    }

    /**
     * Returns the current health, without dead-letter details, within 1 s. On timeout, returns the previous result only
     * if it has an alert, because an old healthy result proves nothing.
     */
    public Optional<WorkerHealth> currentWithTimeout() {
        return CompletableFuture.supplyAsync(() -> Optional.of(current(false)), Thread::startVirtualThread)
                .completeOnTimeout(
                        Optional.ofNullable(latestHealth)
                                .filter(last -> !last.trouble().isEmpty()),
                        1,
                        TimeUnit.SECONDS)
                .join();
    }

    private synchronized WorkerHealth check(boolean includeDeadLetters) {
        Map<String, String> unreachable = new ConcurrentSkipListMap<>();
        var broker = fetchFacts("service-broker", facts.broker(), unreachable);
        var board = fetchFacts("status-kanban", facts.board(), unreachable);
        var log = fetchFacts("kanban-replicator", facts.log(), unreachable);
        var disk = fetchFacts("data-sweeper", facts.disk(), unreachable);
        var avis = fetchFacts("avis-backend", facts.avis(), unreachable);
        Map<String, HealthFacts.ParkedCount> deadLetters = fetchDeadLetters(board.join(), includeDeadLetters);
        facts = new HealthFacts(
                broker.join(), board.join(), log.join(), disk.join(), avis.join(), deadLetters, unreachable);
        if (unreachable.containsKey("avis-backend")) {
            // Requests to the other services go through avis-backend, so their failures are only a consequence.
            unreachable.keySet().retainAll(Set.of("avis-backend"));
        }
        List<DeviceTrouble> previousAlerts = latestHealth instanceof WorkerHealth last ? last.troubles() : List.of();
        List<DeviceTrouble> alerts = Troubles.evaluate(
                facts,
                localAlertFinder.apply(facts.board()),
                previousAlerts,
                clock.instant().truncatedTo(ChronoUnit.MILLIS));
        WorkerHealth health = tally.buildReport(facts, alerts, uptimeMs());
        latestHealth = health;
        return health;
    }

    /**
     * Queries a service asynchronously, so that the timeouts of several services do not add up. On failure, adds the
     * reason to {@code unreachable} and yields {@code lastFacts}.
     */
    private <T extends Record> CompletableFuture<T> fetchFacts(
            String service, T lastFacts, Map<String, String> unreachable) {
        Supplier<T> call = () -> {
            try {
                return STRICT_READER.forType(lastFacts.getClass()).readValue(api.get("/api/facts/" + service, TIMEOUT));
            } catch (IOException e) {
                unreachable.put(service, String.valueOf(e.getMessage()));
            } catch (JacksonException e) {
                unreachable.put(
                        service,
                        "could not parse its health report; the service may run a different AION version: "
                                + e.getOriginalMessage());
            }
            return lastFacts;
        };
        return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
    }

    /**
     * Returns the dead letters by microservice. Fetches them only if the caller asks for them, or an earlier check has
     * fetched them. {@code uncountedMs} is null while RabbitMQ reports its queue
     * lengths.
     */
    private Map<String, HealthFacts.ParkedCount> fetchDeadLetters(HealthFacts.Board board, boolean includeDeadLetters) {
        if (board.uncountedMs() == null && board.parked() == 0) {
            return Map.of();
        }
        if (board.uncountedMs() != null
                || (!includeDeadLetters && facts.parked().isEmpty())) {
            return facts.parked();
        }
        try {
            return JsonMapper.shared()
                    .readerForMapOf(HealthFacts.ParkedCount.class)
                    .readValue(api.get("/api/dead/by/service", TIMEOUT));
        } catch (IOException | JacksonException _) {
            // The total from the live status raises an alert even without the details.
            return facts.parked();
        }
    }

    private long uptimeMs() {
        return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }
}
