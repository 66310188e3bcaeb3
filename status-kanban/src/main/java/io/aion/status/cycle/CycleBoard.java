package io.aion.status.cycle;

import io.aion.routes.InstanceRoutes;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how often each instance meets its {@code cycle}, the period within which it must send or handle a kanban.
 * Times are in epoch microseconds. Not thread-safe.
 */
public final class CycleBoard {

    /**
     * The maximum number of measured instances, each of which takes about 100 KB of memory. Further instances are not
     * measured, but a device is unlikely to be fast enough for more.
     */
    private static final int MAX_INSTANCES = 100;

    private Map<Instance, CycleMeter> meters = Map.of();
    /** The send time of the last kanban read from the log. */
    private long lastSentAt;
    /** When that kanban was read. */
    private long lastReadAt;

    /** Applies a changed {@code services.yml}. An instance keeps its counts if its cycle length is unchanged. */
    public void configure(ServicesFile file, long now) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<Instance, CycleMeter> newMeters = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            if (service.cycle().isEmpty() || !InstanceRoutes.publishes(service)) {
                continue;
            }
            Cycle cycle = service.cycle().get();
            boolean isSource = !routes.hasLocalSender(service);
            for (int number = 1; number <= service.scale() && newMeters.size() < MAX_INSTANCES; number++) {
                Instance instance = new Instance(service.name(), number);
                CycleMeter oldMeter = meters.get(instance);
                newMeters.put(
                        instance,
                        oldMeter != null && oldMeter.reconfigure(cycle, isSource)
                                ? oldMeter
                                : new CycleMeter(instance, cycle, isSource, now));
            }
        }
        meters = newMeters;
    }

    /**
     * Records that an instance finished a kanban. A time is 0 if the instance did not report it.
     *
     * @param parentIds the IDs of the inputs from which the kanban was produced
     * @param handlerStart when the handler was called
     * @param handlerEnd when the handler returned
     */
    public void recordFinished(
            Instance instance, List<String> parentIds, long sentAt, long handlerStart, long handlerEnd, long now) {
        if (sentAt > 0) {
            lastSentAt = sentAt;
            lastReadAt = now;
        }
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.recordFinished(parentIds, sentAt, handlerStart, handlerEnd, now);
        }
    }

    /** Records that a kanban was routed to this instance. */
    public void recordInput(Instance instance, String id, long sentAt, long now) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.recordInput(id, sentAt, now);
        }
    }

    /** Records a kanban that the gateway considers handled although the microservice sent no output. */
    public void recordNoOutput(Instance instance, String id) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.recordNoOutput(id);
        }
    }

    /** Records that the device's clock was changed. */
    public void recordClockJump(long now) {
        lastSentAt = now;
        lastReadAt = now;
        meters.values().forEach(meter -> meter.recordClockJump(now));
    }

    /**
     * Updates the statistics. Must be called once a second.
     *
     * @param elapsedMicros the microseconds since the last call, measured by a monotonic clock
     * @param isReadingLog whether the log is being read; if not, absent kanban don't count as missed cycles
     * @param waits the wait times of the instances whose processes could be sampled
     */
    public void tick(long now, long elapsedMicros, boolean isReadingLog, Map<Instance, ProcessWaits> waits) {
        // While the log is not being read, keep readUntil (below) at the send time of the last kanban.
        lastReadAt = isReadingLog ? lastReadAt : now;
        // Estimate how far the log has been read: the send time of the last kanban, plus the time since that kanban was
        // read. Using the current time instead would make kanban look missing whenever the reader lags.
        long readUntil = Math.min(now, lastSentAt + now - lastReadAt);
        meters.forEach((instance, meter) -> meter.tick(now, elapsedMicros, readUntil, waits.get(instance)));
    }

    /** Returns the statistics as of the last tick, in the order of {@code services.yml}. */
    public List<CycleState> states() {
        return meters.values().stream().map(CycleMeter::state).toList();
    }
}
