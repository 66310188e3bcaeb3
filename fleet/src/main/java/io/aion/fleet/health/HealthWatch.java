package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.WorkerHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Asks the services of this device how its pipeline does. It works only while somebody asks it. */
public final class HealthWatch {

    private static final Duration EVERY = Duration.ofSeconds(2);

    /** Alarms and disks change slowly. */
    private static final Duration SLOW_EVERY = Duration.ofSeconds(10);

    /** The master takes a health that it does not know yet for a new one. */
    private static final Duration TOO_OLD = Duration.ofSeconds(5);

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final HealthSource api;
    private final Function<JsonNode, Stream<DeviceTrouble>> local;
    private final HealthTally tally = new HealthTally();
    private final long began = System.nanoTime();
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile @Nullable WorkerHealth latest;
    private long lookedAtMs = -EVERY.toMillis();
    private long slowLookAtMs = -SLOW_EVERY.toMillis();
    private JsonNode board = MissingNode.getInstance();

    /** @param local finds further trouble, given the board */
    public HealthWatch(HealthSource api, Function<JsonNode, Stream<DeviceTrouble>> local) {
        this.api = api;
        this.local = local;
    }

    /**
     * Returns at once, and begins the next look if that is due. For one thread.
     *
     * @param renewed is told when that look has ended
     * @return null if there is no fresh health
     */
    public @Nullable WorkerHealth latest(Runnable renewed) {
        long now = uptimeMs();
        if (now - lookedAtMs >= EVERY.toMillis() && looking.compareAndSet(false, true)) {
            lookedAtMs = now;
            Thread.ofVirtual().name("health-watch").start(() -> {
                try {
                    look();
                    renewed.run();
                } finally {
                    looking.set(false);
                }
            });
        }
        WorkerHealth health = latest;
        return health != null && now - health.uptimeMs() < TOO_OLD.toMillis() ? health : null;
    }

    /** A health of the last 5 s. It waits for a look if there is none. */
    public synchronized WorkerHealth current() {
        WorkerHealth health = latest;
        return health != null && uptimeMs() - health.uptimeMs() < TOO_OLD.toMillis() ? health : look();
    }

    private synchronized WorkerHealth look() {
        needed("/api/services", tally::services);
        needed("/api/logs/errors", tally::errorLines);
        needed("/api/board/glance", answer -> {
            board = answer;
            tally.board(answer, uptimeMs());
        });
        if (tally.needsParked()) {
            optional("/api/dead/by/service", tally::parked);
        }
        if (uptimeMs() - slowLookAtMs >= SLOW_EVERY.toMillis()) {
            DeviceFindings.OF_CALLS.forEach(
                    (path, judge) -> optional(path, answer -> tally.found(path, judge.apply(answer))));
            tally.found("local", local.apply(board));
            slowLookAtMs = uptimeMs();
        }
        WorkerHealth health = tally.health(uptimeMs());
        latest = health;
        return health;
    }

    private void needed(String path, Consumer<JsonNode> reader) {
        try {
            reader.accept(api.get(path, ANSWER_WITHIN));
        } catch (IOException e) {
            tally.missed(String.valueOf(e.getMessage()));
        } catch (JacksonException e) {
            tally.missed(unreadable(path, e));
        }
    }

    private static String unreadable(String path, JacksonException e) {
        return "the answer to " + path + " can't be read; is it of another version of AION? " + e.getOriginalMessage();
    }

    private void optional(String path, Consumer<JsonNode> reader) {
        try {
            reader.accept(api.get(path, ANSWER_WITHIN));
        } catch (JacksonException e) {
            tally.found(path, Stream.of(PipelineTrouble.UNKNOWN.about("", unreadable(path, e))));
        } catch (IOException _) {
            // Not each device has this service. Its last findings stand.
        }
    }

    private long uptimeMs() {
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }
}
