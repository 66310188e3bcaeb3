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
     * The maximum number of measured instances. Each takes about 100 KB of memory, and no device is fast enough to run
     * more instances with a cycle.
     */
    private static final int MAX_INSTANCES = 100;

    private Map<Instance, CycleMeter> meters = Map.of();
    /** The send time of the last kanban read from the log. */
    private long lastSent;
    /** When that kanban was read. */
    private long lastRead;

    /** Applies a changed {@code services.yml}. An instance keeps its counts if its cycle length is unchanged. */
    public void configure(ServicesFile file, long now) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<Instance, CycleMeter> next = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            if (service.cycle().isEmpty() || !InstanceRoutes.publishes(service)) {
                continue;
            }
            Cycle cycle = service.cycle().get();
            boolean source = !routes.hasLocalSender(service);
            for (int number = 1; number <= service.scale() && next.size() < MAX_INSTANCES; number++) {
                Instance instance = new Instance(service.name(), number);
                CycleMeter old = meters.get(instance);
                next.put(
                        instance,
                        old != null && old.reconfigure(cycle, source)
                                ? old
                                : new CycleMeter(instance, cycle, source, now));
            }
        }
        meters = next;
    }

    /**
     * Records that an instance finished a kanban. A time is 0 if the instance did not report it.
     *
     * @param parents the IDs of the inputs from which the kanban was produced
     * @param entered when the handler was called
     * @param left when the handler returned
     */
    public void finished(Instance instance, List<String> parents, long sent, long entered, long left, long now) {
        if (sent > 0) {
            lastSent = sent;
            lastRead = now;
        }
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.finished(parents, sent, entered, left, now);
        }
    }

    /** Records that a kanban was routed to this instance. */
    public void sentTo(Instance instance, String id, long sent, long now) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.sentTo(id, sent, now);
        }
    }

    /** Records a kanban that the gateway considers handled although the microservice sent no output. */
    public void unanswered(Instance instance, String id) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.unanswered(id);
        }
    }

    /** Records that the device's clock was changed. */
    public void clockJumped(long now) {
        lastSent = now;
        lastRead = now;
        meters.values().forEach(meter -> meter.clockJumped(now));
    }

    /**
     * Updates the statistics. Must be called once a second.
     *
     * @param elapsed the microseconds since the last call, measured by a monotonic clock
     * @param reading whether the log is being read; if not, absent kanban don't count as missed cycles
     * @param waits the wait times of the instances whose processes could be sampled
     */
    public void tick(long now, long elapsed, boolean reading, Map<Instance, ProcessWaits> waits) {
        // While the log is not being read, keep readUntil (below) at the send time of the last kanban.
        lastRead = reading ? lastRead : now;
        // Estimate how far the log has been read: the send time of the last kanban, plus the time since that kanban was
        // read. Using the current time instead would make kanban look missing whenever the reader lags.
        long readUntil = Math.min(now, lastSent + now - lastRead);
        meters.forEach((instance, meter) -> meter.tick(now, elapsed, readUntil, waits.get(instance)));
    }

    /** Returns the statistics as of the last tick, in the order of {@code services.yml}. */
    public List<CycleState> states() {
        return meters.values().stream().map(CycleMeter::state).toList();
    }
}
