package io.aion.send.incoming;

import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A limited resource, such as buffer memory or concurrent calls, that all sending devices share. To leave room for the
 * other devices, a request is granted only if the device's current share plus the requested amount does not exceed the
 * amount that is currently free. For example, with a budget of 100, a device that acquires 1 at a time and releases
 * nothing stops at 50. A single large request can take more than half.
 */
final class FairBudget {

    private final Map<String, Integer> heldByDevice = new HashMap<>();
    private int available;

    FairBudget(int capacity) {
        available = capacity;
    }

    /**
     * Acquires a part of the budget for a device.
     *
     * @return false on timeout
     */
    synchronized boolean acquire(String device, int amount, Duration timeout) throws InterruptedException {
        if (!Monitors.await(this, timeout, () -> heldByDevice.getOrDefault(device, 0) + amount <= available)) {
            return false;
        }
        heldByDevice.merge(device, amount, Integer::sum);
        available -= amount;
        return true;
    }

    /** Releases a part that the device has acquired. */
    synchronized void release(String device, int amount) {
        heldByDevice.computeIfPresent(device, (_, total) -> total == amount ? null : total - amount);
        available += amount;
        notifyAll();
    }
}
