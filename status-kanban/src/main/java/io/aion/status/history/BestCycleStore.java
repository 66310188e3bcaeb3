package io.aion.status.history;

import io.aion.status.cycle.CycleState;
import java.util.Comparator;
import java.util.List;
import org.springframework.data.redis.core.HashOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the best on-time percentage that this device has reached for each cycle length. A cycle is the period within
 * which a microservice must send or handle a kanban. The results are kept in Redis, so they survive a restart.
 *
 * <p>A source (a microservice that sends on its own timer) and a receiver have separate results, because a receiver's
 * time also includes the kanban's transit from its sender.
 */
public final class BestCycleStore {

    /** Shorter measurements are not meaningful. */
    private static final long MIN_SECONDS = 60;

    private static final long MIN_CYCLES = 50;
    /** The maximum number of results, far more than are used in practice. */
    private static final int MAX_RESULTS = 200;

    /**
     * The best result for one cycle length.
     *
     * @param source whether the result is that of a source instead of a receiver
     * @param onTime the percentage of cycles that were on time
     */
    public record BestCycle(boolean source, double cycleMs, double onTime) {}

    private final HashOperations<String, String, String> redis;
    private final String key;

    /**
     * Creates the store.
     *
     * @param namespace separates these results from others in the same Redis
     */
    public BestCycleStore(StringRedisTemplate redis, String namespace) {
        this.redis = redis.opsForHash();
        this.key = "aion:cycles:" + namespace;
    }

    /**
     * Returns all results, shortest cycle first.
     *
     * @throws org.springframework.dao.DataAccessException if Redis is unreachable
     */
    public List<BestCycle> all() {
        return redis.values(key).stream()
                .map(BestCycleStore::parse)
                .sorted(Comparator.comparingDouble(BestCycle::cycleMs))
                .toList();
    }

    /** Stores the results that improve on the previous best. */
    void recordIfBetter(List<CycleState> states) {
        for (CycleState state : states) {
            if (state.onTime() == null || state.seconds() < MIN_SECONDS || state.cycles() < MIN_CYCLES) {
                continue;
            }
            // The field name is, for example, "true 10.0" for a source with a cycle of 10 ms.
            String field = state.source() + " " + state.cycleMs();
            String stored = redis.get(key, field);
            // Store a new cycle length if there is space, and a known one if its result has improved.
            if (stored == null ? redis.size(key) < MAX_RESULTS : parse(stored).onTime() < state.onTime()) {
                BestCycle best = new BestCycle(state.source(), state.cycleMs(), state.onTime());
                redis.put(key, field, JsonMapper.shared().writeValueAsString(best));
            }
        }
    }

    private static BestCycle parse(String json) {
        return JsonMapper.shared().readValue(json, BestCycle.class);
    }
}
