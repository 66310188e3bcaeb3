package io.aion.send.workers;

import io.aion.spring.WorkerHealth;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Asks the services of this device how its pipeline does. It works only while somebody asks it. */
final class HealthWatch {

    private static final Duration EVERY = Duration.ofSeconds(2);

    /** Alarms and disks change slowly. */
    private static final int ROUNDS_PER_SLOW_LOOK = 5;

    /** The master takes a health that it does not know yet for a new one. */
    private static final Duration TOO_OLD = Duration.ofSeconds(5);

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final DeviceApi api;
    private final Runnable renewed;
    private final HealthTally tally = new HealthTally();
    private final long began = System.nanoTime();
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile @Nullable WorkerHealth latest;
    private long lookedAtMs = -EVERY.toMillis();
    private long rounds;

    /** @param renewed is told when there is a new health */
    HealthWatch(DeviceApi api, Runnable renewed) {
        this.api = api;
        this.renewed = renewed;
    }

    /** Returns at once, and begins the next look if that is due. For one thread. @return null if there is no fresh one */
    @Nullable
    WorkerHealth latest() {
        long now = uptimeMs();
        if (now - lookedAtMs >= EVERY.toMillis() && looking.compareAndSet(false, true)) {
            lookedAtMs = now;
            Thread.ofVirtual().name("health-watch").start(() -> {
                try {
                    latest = look();
                    renewed.run();
                } finally {
                    looking.set(false);
                }
            });
        }
        WorkerHealth health = latest;
        return health != null && now - health.uptimeMs() < TOO_OLD.toMillis() ? health : null;
    }

    private WorkerHealth look() {
        if (rounds++ % ROUNDS_PER_SLOW_LOOK == 0) {
            optional("/api/topology").ifPresent(tally::topology);
            optional("/api/sweeps/disk").ifPresent(tally::disks);
        }
        needed("/api/services").ifPresent(tally::services);
        needed("/api/logs/errors").ifPresent(tally::errorLines);
        needed("/api/board/glance").ifPresent(board -> tally.board(board, uptimeMs()));
        if (tally.needsParked()) {
            optional("/api/dead/by/service").ifPresent(tally::parked);
        }
        return tally.health(uptimeMs());
    }

    private Optional<JsonNode> needed(String path) {
        LinkAnswer answer = api.call(LinkCall.get(path), ANSWER_WITHIN);
        if (answer.status() != 200) {
            tally.missed(answer.problem());
            return Optional.empty();
        }
        return Optional.of(answer.json());
    }

    private Optional<JsonNode> optional(String path) {
        return Optional.of(api.call(LinkCall.get(path), ANSWER_WITHIN))
                .filter(answer -> answer.status() == 200)
                .map(LinkAnswer::json);
    }

    private long uptimeMs() {
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }
}
