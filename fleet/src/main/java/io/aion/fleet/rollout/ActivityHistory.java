package io.aion.fleet.rollout;

import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerHealth.Service;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one worker's microservices have done since it got its present part, for up to five steps. Time is counted in slots, which are the same
 * for all workers. Not thread-safe.
 */
public final class ActivityHistory {

    /** Slots in the shortest step. */
    public static final int STEP = 12;

    /** Slots in the longest step. */
    public static final int LONGEST_STEP = 5 * STEP;

    /** Stands for the whole device among the names of microservices. Only the device counts every kanban that is given up or lost. */
    static final String DEVICE = "";

    /** Slots in which the earlier instance may still work. */
    private static final int ENDING = 2;

    /** Slots that a microservice may take for its first kanban, as when it loads a model. */
    private static final int STARTING = 2 * STEP;

    private static final Set<String> DOWN = Set.of("down", "crashing");

    private final Map<String, NavigableMap<Long, Activity>> slots = new HashMap<>();
    /** Sums that outlast the slots, for kanban that are hours apart. They leave out what the earlier instance may have done. */
    private final Map<String, Activity> sinceChange = new HashMap<>();

    private final Map<String, Long> firstKanban = new HashMap<>();
    private String version = "";
    private long changedAt;
    private @Nullable WorkerHealth last;
    private long lastAt;

    /**
     * Takes a report. The same report again changes nothing.
     *
     * @param runs version of the part that the worker runs
     */
    public void add(long slot, String runs, @Nullable WorkerHealth health) {
        if (!runs.equals(version)) {
            version = runs;
            changedAt = slot;
            slots.clear();
            sinceChange.clear();
            firstKanban.clear();
        }
        if (health == null || !health.complete()) {
            return;
        }
        // What a worker did while it was away belongs to no slot.
        if (last != null && health.uptimeMs() > last.uptimeMs() && slot - lastAt <= STEP) {
            addDifference(slot, last, health);
        }
        last = health;
        lastAt = slot;
        slots.values().forEach(its -> its.headMap(slot - LONGEST_STEP).clear());
    }

    private void addDifference(long slot, WorkerHealth from, WorkerHealth to) {
        double seconds = (to.uptimeMs() - from.uptimeMs()) / 1_000.0;
        Map<String, Service> earlier = new HashMap<>();
        from.services().forEach(service -> earlier.put(service.name(), service));
        long kanban = 0;
        for (Service now : to.services()) {
            Service was = earlier.getOrDefault(now.name(), now);
            Activity activity = new Activity(
                    seconds,
                    growth(was.handled(), now.handled()),
                    growth(was.sent(), now.sent()),
                    growth(was.givenUp(), now.givenUp()),
                    growth(was.workMicros(), now.workMicros()),
                    growth(was.restarts(), now.restarts()),
                    growth(was.errorLines(), now.errorLines()),
                    DOWN.contains(now.trouble()) ? seconds : 0);
            put(slot, now.name(), activity);
            kanban += activity.kanban();
        }
        long givenUp = growth(from.givenUp(), to.givenUp()) + growth(from.lost(), to.lost());
        put(slot, DEVICE, new Activity(seconds, kanban, 0, givenUp, 0, 0, 0, 0));
    }

    private void put(long slot, String service, Activity activity) {
        slots.computeIfAbsent(service, _ -> new TreeMap<>()).merge(slot, activity, Activity::plus);
        if (slot < changedAt + ENDING) {
            return;
        }
        sinceChange.merge(service, activity, Activity::plus);
        if (activity.kanban() > 0) {
            firstKanban.putIfAbsent(service, slot);
        }
    }

    private static long growth(long from, long to) {
        return Math.max(0, to - from);
    }

    /** Of the part that the worker ran when it last reported; empty before that. */
    public String version() {
        return version;
    }

    /** Whether its last report shows trouble. */
    public boolean troubled() {
        return last != null && !last.trouble().isEmpty();
    }

    /** Whether it has had no kanban in the slots that are kept. */
    public boolean idle() {
        return all(DEVICE).kanban() == 0;
    }

    /** Whether its figures have ceased for more than a step, as when its RabbitMQ is down. */
    public boolean lacksFigures(long slot) {
        return last != null && slot - lastAt > STEP;
    }

    /** All that a microservice has done since its restart for the present part, however long ago that was. */
    public Activity sinceChange(String service) {
        return sinceChange.getOrDefault(service, Activity.NONE);
    }

    long changedAt() {
        return changedAt;
    }

    Set<String> services() {
        return slots.keySet();
    }

    /** The first slot in which the restart for the change no longer shows. It may lie in the future. */
    long settledAt(String service) {
        return Math.min(changedAt + STARTING, firstKanban.getOrDefault(service, Long.MAX_VALUE - 1) + 1);
    }

    Activity since(long slot, String service) {
        return from(slot, service).stream().reduce(Activity.NONE, Activity::plus);
    }

    int slotsSince(long slot, String service) {
        return from(slot, service).size();
    }

    Activity all(String service) {
        return since(Long.MIN_VALUE, service);
    }

    /** Whether it is long enough to replace an older baseline. */
    public boolean isLongEnough() {
        return slotsSince(Long.MIN_VALUE, DEVICE) >= STEP / 2;
    }

    /** What is usual for each microservice. */
    public Map<String, Baseline> baselines() {
        Map<String, Baseline> all = new TreeMap<>();
        // While a cloud or a machine is away, the rates until then say nothing about those to come.
        boolean outage = last != null
                && last.services().stream().anyMatch(one -> one.trouble().equals("outage"));
        for (String service : services()) {
            Collection<Activity> settled = from(settledAt(service), service);
            Activity sum = since(settledAt(service), service);
            all.put(
                    service,
                    outage || settled.size() < 2 || sum.kanban() == 0
                            ? new Baseline(all(service), 0)
                            : new Baseline(sum, dispersion(settled, sum)));
        }
        return all;
    }

    /** At least 1: a few slots that happen to be even prove no even rate. */
    private static double dispersion(Collection<Activity> slots, Activity sum) {
        double squares = 0;
        for (Activity slot : slots) {
            double expected = sum.kanban() * slot.seconds() / sum.seconds();
            squares += Math.pow(slot.kanban() - expected, 2) / expected;
        }
        return Math.max(1, squares / (slots.size() - 1));
    }

    private Collection<Activity> from(long slot, String service) {
        NavigableMap<Long, Activity> its = slots.get(service);
        return its == null ? List.of() : its.tailMap(slot).values();
    }

    /** The worker's last word on a microservice; may be empty. */
    String reason(String service) {
        if (last == null) {
            return "";
        }
        return last.services().stream()
                .filter(one -> one.name().equals(service))
                .map(Service::reason)
                .findFirst()
                .orElse(last.reason());
    }
}
