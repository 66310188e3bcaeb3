package io.aion.status.board;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Counts the kanban that a microservice with {@code inMemory} has handled but that are missing from the log. Such
 * kanban bypass the log for speed, and their sender logs copies later, in batches. If the sender is killed first, the
 * copies are lost, although the kanban themselves were delivered.
 */
final class UnloggedCounter {

    private final int maxTrackedPerService;
    private final long graceMicros;
    private final Map<String, ServiceTracker> trackers = new HashMap<>();
    private long unloggedCount;

    private final class ServiceTracker {
        /** Kanban that have been logged but not handled yet. */
        final BoundedMap<String, Boolean> loggedOnly = new BoundedMap<>(maxTrackedPerService);
        /** Kanban that have been handled but not logged yet, with the time of handling. */
        final BoundedMap<String, Long> handledOnly = new BoundedMap<>(maxTrackedPerService);
        /**
         * False while the microservice may be handling untracked kanban. Those were logged before tracking began, or
         * did not fit into {@code loggedOnly}, and must not count as missing.
         */
        boolean isTrackingComplete;
    }

    UnloggedCounter(int maxTrackedPerService, long graceMicros) {
        this.maxTrackedPerService = maxTrackedPerService;
        this.graceMicros = graceMicros;
    }

    /** Sets the microservices to track. */
    void trackServices(Set<String> serviceNames) {
        trackers.keySet().retainAll(serviceNames);
        serviceNames.forEach(service -> trackers.computeIfAbsent(service, _ -> new ServiceTracker()));
    }

    /** Records that a kanban for this microservice appeared in the log. */
    void recordLogged(String service, String id) {
        ServiceTracker tracker = trackers.get(service);
        if (tracker != null && tracker.handledOnly.remove(id) == null) {
            tracker.isTrackingComplete &= tracker.loggedOnly.size() < maxTrackedPerService;
            tracker.loggedOnly.put(id, true);
        }
    }

    /** Records that the microservice handled a kanban. */
    void recordHandled(String service, String id, long now) {
        ServiceTracker tracker = trackers.get(service);
        if (tracker == null) {
            return;
        }
        if (tracker.loggedOnly.remove(id) != null) {
            // A queue delivers in order, so assume that the older, untracked kanban have been handled.
            tracker.isTrackingComplete = true;
        } else if (tracker.isTrackingComplete) {
            tracker.handledOnly.put(id, now);
        }
    }

    /** Returns the number of handled kanban that did not appear in the log within the grace period. */
    long count(long now) {
        for (ServiceTracker tracker : trackers.values()) {
            Iterator<Long> handledTimes = tracker.handledOnly.values().iterator();
            while (handledTimes.hasNext() && Math.abs(now - handledTimes.next()) > graceMicros) {
                handledTimes.remove();
                unloggedCount++;
            }
        }
        return unloggedCount;
    }
}
