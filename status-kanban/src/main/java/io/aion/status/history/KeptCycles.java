package io.aion.status.history;

import io.aion.status.cycle.CycleState;
import java.util.Comparator;
import java.util.List;
import org.springframework.data.redis.core.HashOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import tools.jackson.databind.json.JsonMapper;

/** The best that this device has reached for each length of a cycle. It is in Redis, so that it outlives a restart. */
public final class KeptCycles {

    /** A shorter measurement shows too little. */
    private static final long LEAST_SECONDS = 60;

    private static final long LEAST_CYCLES = 50;
    /** More lengths than anybody tries. */
    private static final int MOST = 200;

    /**
     * One result.
     *
     * @param source whether a source reached it; a receiver's cycle includes a hop
     * @param onTime percent of the cycles
     */
    public record Kept(boolean source, double cycleMs, double onTime) {}

    private final HashOperations<String, String, String> redis;
    private final String key;

    /** @param namespace whose results they are; others on the same Redis don't see them */
    public KeptCycles(StringRedisTemplate redis, String namespace) {
        this.redis = redis.opsForHash();
        this.key = "aion:cycles:" + namespace;
    }

    /**
     * The shortest cycle first.
     *
     * @throws org.springframework.dao.DataAccessException if Redis does not answer
     */
    public List<Kept> all() {
        return redis.values(key).stream()
                .map(KeptCycles::read)
                .sorted(Comparator.comparingDouble(Kept::cycleMs))
                .toList();
    }

    /** Keeps the results that are better than those before. */
    void add(List<CycleState> states) {
        for (CycleState state : states) {
            if (state.onTime() == null || state.seconds() < LEAST_SECONDS || state.cycles() < LEAST_CYCLES) {
                continue;
            }
            String field = state.source() + " " + state.cycleMs();
            String stored = redis.get(key, field);
            if (stored == null ? redis.size(key) < MOST : read(stored).onTime() < state.onTime()) {
                Kept kept = new Kept(state.source(), state.cycleMs(), state.onTime());
                redis.put(key, field, JsonMapper.shared().writeValueAsString(kept));
            }
        }
    }

    private static Kept read(String json) {
        return JsonMapper.shared().readValue(json, Kept.class);
    }
}
