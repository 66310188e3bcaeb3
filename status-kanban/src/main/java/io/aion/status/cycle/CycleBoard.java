package io.aion.status.cycle;

import io.aion.routes.InstanceRoutes;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The cycles of all instances that state one. Not for several threads at once. */
public final class CycleBoard {

    /** Each takes about 100 KB. No device keeps more cycles. */
    private static final int MOST_INSTANCES = 100;

    private Map<Instance, CycleMeter> meters = Map.of();
    /** When the last kanban that was read had been sent. */
    private long lastSent;
    /** When it was read. */
    private long lastRead;

    /** The file has changed. An instance whose cycle has the same length keeps its counts. */
    public void file(ServicesFile file, long now) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<Instance, CycleMeter> next = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            if (service.cycle().isEmpty() || !InstanceRoutes.publishes(service)) {
                continue;
            }
            Cycle cycle = service.cycle().get();
            boolean source = !routes.receives(service);
            for (int number = 1; number <= service.scale() && next.size() < MOST_INSTANCES; number++) {
                Instance instance = new Instance(service.name(), number);
                CycleMeter kept = meters.get(instance);
                next.put(
                        instance,
                        kept != null && kept.change(cycle, source)
                                ? kept
                                : new CycleMeter(instance, cycle, source, now));
            }
        }
        meters = next;
    }

    /** An instance has finished a kanban. Times that it does not tell are 0. */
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

    /** The routes lead a kanban to this instance. */
    public void sentTo(Instance instance, String id, long sent, long now) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.sentTo(id, sent, now);
        }
    }

    /** The gateway counts a kanban as handled that its microservice has not answered. */
    public void unanswered(Instance instance, String id) {
        CycleMeter meter = meters.get(instance);
        if (meter != null) {
            meter.unanswered(id);
        }
    }

    /** The clock of the device was set. */
    public void clockJumped(long now) {
        lastSent = now;
        lastRead = now;
        meters.values().forEach(meter -> meter.clockJumped(now));
    }

    /**
     * To be called once a second.
     *
     * @param passed microseconds since the last call, by a clock that does not jump
     * @param reading whether the log is being read; otherwise a kanban that does not come means nothing
     * @param waits of the instances whose processes were seen
     */
    public void tick(long now, long passed, boolean reading, Map<Instance, ProcessWaits> waits) {
        lastRead = reading ? lastRead : now;
        // A reader that is behind must not make kanban look missing.
        long readUntil = Math.min(now, lastSent + now - lastRead);
        meters.forEach((instance, meter) -> meter.tick(now, passed, readUntil, waits.get(instance)));
    }

    /** As of the last tick, in the order of the file. */
    public List<CycleState> states() {
        return meters.values().stream().map(CycleMeter::state).toList();
    }
}
