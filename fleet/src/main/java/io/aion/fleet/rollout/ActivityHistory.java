package io.aion.fleet.rollout;

import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerHealth.Sender;
import io.aion.spring.WorkerHealth.Service;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the recent activity of one worker's microservices, so that a roll-out can detect regressions. The history
 * restarts when the worker's part (the services.yml generated for it) changes. Not thread-safe.
 *
 * <p>A roll-out applies a change in <em>steps</em> (first one worker, then a tenth of them, then all), and observes
 * each step for a minimum time. That time is divided into {@link #MIN_STEP_SLOTS} <em>slots</em>. Points in time are given
 * as slot numbers, which are the same for all workers. The current slot and the {@link #MAX_STEP_SLOTS} slots before it
 * are kept.
 */
public final class ActivityHistory {

    /** The number of slots in the shortest step. */
    public static final int MIN_STEP_SLOTS = 12;

    /** The number of slots in the longest step. */
    public static final int MAX_STEP_SLOTS = 5 * MIN_STEP_SLOTS;

    /** The service name that stands for the whole device. Only the device totals include every dead or lost kanban. */
    static final String WHOLE_DEVICE = "";

    /** The number of slots after a change in which the old instance may still be running. */
    private static final int SHUTDOWN_SLOTS = 2;

    /** The number of slots that a microservice may need before its first kanban, for example to load a model. */
    private static final int STARTUP_SLOTS = 2 * MIN_STEP_SLOTS;

    private static final Set<String> DOWN_ALERT_CODES = Set.of("down", "crashing");

    private final Map<String, NavigableMap<Long, Activity>> slotsByService = new HashMap<>();
    /**
     * Each microservice's total since the part changed, without the old instance's activity. Unlike the slots, these
     * totals never expire, so they also cover kanban that are hours apart.
     */
    private final Map<String, Activity> totalsSinceChange = new HashMap<>();

    /** The share of {@link #totalsSinceChange} that came after the start of the newest roll-out. */
    private final Map<String, Activity> totalsSinceRollout = new HashMap<>();
    /** The last report of each receiver; see {@link #addReceiver}. */
    private final Map<String, Receiver> receivers = new HashMap<>();

    private final Map<String, Long> firstKanbanSlots = new HashMap<>();
    private String version = "";
    /** The slot in which the worker first reported its current part. */
    private long changeSlot;

    private @Nullable WorkerHealth lastHealth;
    private long lastHealthSlot;

    private record Receiver(String device, String reason, Sender counts) {}

    /**
     * Records a report. A repeated report adds no activity.
     *
     * @param partVersion the version of the part that the worker runs
     */
    public void add(long slot, String partVersion, @Nullable WorkerHealth health) {
        if (!partVersion.equals(version)) {
            version = partVersion;
            changeSlot = slot;
            slotsByService.clear();
            totalsSinceChange.clear();
            totalsSinceRollout.clear();
            firstKanbanSlots.clear();
        }
        if (health == null || !health.complete()) {
            return;
        }
        // The counters are cumulative, so record the difference from the last report. Skip that after a restart of the
        // worker or a long gap, because the difference cannot be assigned to a slot.
        if (lastHealth != null
                && health.uptimeMs() > lastHealth.uptimeMs()
                && slot - lastHealthSlot <= MIN_STEP_SLOTS) {
            addDifference(slot, lastHealth, health);
        }
        lastHealth = health;
        lastHealthSlot = slot;
        slotsByService
                .values()
                .forEach(bySlot -> bySlot.headMap(slot - MAX_STEP_SLOTS).clear());
    }

    /**
     * Records what became of this worker's kanban at a receiver: a microservice on another device. A receiver is listed
     * like a microservice of the worker, under a name such as {@code recorder on office}. Its kanban count as handled
     * unless they fail later.
     *
     * @param failedSlot the slot in which the kanban that failed last had arrived. A backlog delays failures
     * @param counts the receiver's current counts for this worker
     */
    public void addReceiver(long slot, long failedSlot, String device, Service service, Sender counts) {
        String name = service.name() + " on " + device;
        Receiver last = receivers.put(name, new Receiver(device, service.reason(), counts));
        Sender before = last == null ? Sender.NONE : last.counts();
        // Earlier kanban may stem from the worker's previous part.
        long firstSlot = changeSlot + SHUTDOWN_SLOTS;
        long received = slot < firstSlot ? 0 : increase(before.received(), counts.received());
        long failed = failedSlot < firstSlot ? 0 : increase(before.failed(), counts.failed());
        // After a restart of the receiver's device, its dead letters are older than its count of received kanban.
        failed = Math.min(failed, counts.received());
        addActivity(slot, name, new Activity(0, received - failed, 0, failed, 0, 0, 0, 0));
    }

    /** Marks the start of a roll-out, from which {@link #sinceRollout} counts. */
    public void startRollout() {
        totalsSinceRollout.clear();
    }

    private void addDifference(long slot, WorkerHealth from, WorkerHealth to) {
        double seconds = (to.uptimeMs() - from.uptimeMs()) / 1_000.0;
        Map<String, Service> previousByName = new HashMap<>();
        from.services().forEach(service -> previousByName.put(service.name(), service));
        long kanbanCount = 0;
        for (Service current : to.services()) {
            Service previous = previousByName.getOrDefault(current.name(), current);
            Activity activity = new Activity(
                    seconds,
                    increase(previous.handled(), current.handled()),
                    increase(previous.sent(), current.sent()),
                    increase(previous.givenUp(), current.givenUp()),
                    increase(previous.workMicros(), current.workMicros()),
                    increase(previous.restarts(), current.restarts()),
                    increase(previous.errorLines(), current.errorLines()),
                    DOWN_ALERT_CODES.contains(current.trouble()) ? seconds : 0);
            addActivity(slot, current.name(), activity);
            kanbanCount += activity.kanbanCount();
        }
        // givenUp() counts the dead-lettered kanban.
        long failedCount = increase(from.givenUp(), to.givenUp()) + increase(from.lost(), to.lost());
        // For the device, record only the number of kanban and the failures.
        addActivity(slot, WHOLE_DEVICE, new Activity(seconds, kanbanCount, 0, failedCount, 0, 0, 0, 0));
    }

    private void addActivity(long slot, String service, Activity activity) {
        NavigableMap<Long, Activity> bySlot = slotsByService.computeIfAbsent(service, _ -> new TreeMap<>());
        bySlot.merge(slot, activity, Activity::plus);
        // A receiver keeps reporting while the worker is disconnected, and then nothing else drops its old slots.
        bySlot.headMap(slot - MAX_STEP_SLOTS).clear();
        if (slot < changeSlot + SHUTDOWN_SLOTS) {
            return;
        }
        totalsSinceChange.merge(service, activity, Activity::plus);
        totalsSinceRollout.merge(service, activity, Activity::plus);
        if (activity.kanbanCount() > 0) {
            firstKanbanSlots.putIfAbsent(service, slot);
        }
    }

    private static long increase(long from, long to) {
        return Math.max(0, to - from);
    }

    /** Returns the version of the part in the worker's last report; empty before the first report. */
    public String version() {
        return version;
    }

    /** Returns whether the last complete health report has an alert. */
    public boolean hasAlert() {
        return lastHealth != null && !lastHealth.trouble().isEmpty();
    }

    /** Returns whether the retained slots contain no kanban. */
    public boolean isIdle() {
        return total(WHOLE_DEVICE).kanbanCount() == 0;
    }

    /**
     * Returns whether metrics have been missing for longer than the shortest step, for example because RabbitMQ is
     * down.
     */
    public boolean lacksMetrics(long slot) {
        return lastHealth != null && slot - lastHealthSlot > MIN_STEP_SLOTS;
    }

    /** Returns a microservice's total activity since it restarted with the current part. */
    public Activity sinceChange(String service) {
        return totalsSinceChange.getOrDefault(service, Activity.NONE);
    }

    /** Returns a microservice's total activity since the roll-out started, or since the part changed if that was later. */
    Activity sinceRollout(String service) {
        return totalsSinceRollout.getOrDefault(service, Activity.NONE);
    }

    /** Returns the device of a receiver, or empty if the name is that of a microservice of the worker itself. */
    Optional<String> receiverDevice(String name) {
        return Optional.ofNullable(receivers.get(name)).map(Receiver::device);
    }

    long changeSlot() {
        return changeSlot;
    }

    Set<String> services() {
        return slotsByService.keySet();
    }

    /**
     * Returns the first slot that a microservice's restart no longer affects. That is the slot after its first kanban,
     * but at most {@link #STARTUP_SLOTS} after the change. The slot may lie in the future.
     */
    long firstStableSlot(String service) {
        // Without a first kanban, the default yields Long.MAX_VALUE, so that the startup limit applies.
        return Math.min(changeSlot + STARTUP_SLOTS, firstKanbanSlots.getOrDefault(service, Long.MAX_VALUE - 1) + 1);
    }

    Activity totalSince(long slot, String service) {
        return slotsFrom(slot, service).stream().reduce(Activity.NONE, Activity::plus);
    }

    int countSlotsSince(long slot, String service) {
        return slotsFrom(slot, service).size();
    }

    Activity total(String service) {
        return totalSince(Long.MIN_VALUE, service);
    }

    /** Returns whether the history is long enough to replace older {@link #baselines}. */
    public boolean isLongEnough() {
        return countSlotsSince(Long.MIN_VALUE, WHOLE_DEVICE) >= MIN_STEP_SLOTS / 2;
    }

    /**
     * Computes each microservice's baseline: its normal behavior, with which a later change is compared. A baseline
     * includes the {@link #dispersion}, which says how much the rate of kanban varies. The dispersion is 0 if the rate
     * is unknown.
     */
    public Map<String, Baseline> baselines() {
        Map<String, Baseline> baselines = new TreeMap<>();
        // During an outage of a remote system, past rates do not predict future ones.
        boolean hasOutage = lastHealth != null
                && lastHealth.services().stream()
                        .anyMatch(serviceHealth -> serviceHealth.trouble().equals("outage"));
        for (String service : services()) {
            Collection<Activity> stableSlots = slotsFrom(firstStableSlot(service), service);
            Activity sum = totalSince(firstStableSlot(service), service);
            Activity recent = total(service);
            Activity longer = recent.orIfFew(sinceChange(service));
            // Failures that began recently must not be diluted by the good kanban before them.
            Activity failures = recent.failsMoreOftenThan(longer) ? recent : longer;
            baselines.put(
                    service,
                    hasOutage || stableSlots.size() < 2 || sum.kanbanCount() == 0 || sum.seconds() == 0
                            ? new Baseline(recent, 0, failures)
                            : new Baseline(sum, dispersion(stableSlots, sum), failures));
        }
        return baselines;
    }

    /**
     * Returns the variance-to-mean ratio. It is at least 1, because similar counts in a few slots do not prove a steady
     * rate.
     */
    private static double dispersion(Collection<Activity> slots, Activity sum) {
        double sumOfSquares = 0;
        for (Activity slot : slots) {
            double expected = sum.kanbanCount() * slot.seconds() / sum.seconds();
            sumOfSquares += Math.pow(slot.kanbanCount() - expected, 2) / expected;
        }
        return Math.max(1, sumOfSquares / (slots.size() - 1));
    }

    private Collection<Activity> slotsFrom(long slot, String service) {
        NavigableMap<Long, Activity> bySlot = slotsByService.get(service);
        return bySlot == null ? List.of() : bySlot.tailMap(slot).values();
    }

    /** Returns the reason that the worker last reported for a microservice's state; may be empty. */
    String lastReason(String service) {
        if (lastHealth == null || receivers.containsKey(service)) {
            return receivers.get(service) instanceof Receiver receiver ? receiver.reason() : "";
        }
        return lastHealth.services().stream()
                .filter(serviceHealth -> serviceHealth.name().equals(service))
                .map(Service::reason)
                .findFirst()
                .orElse(lastHealth.reason());
    }
}
