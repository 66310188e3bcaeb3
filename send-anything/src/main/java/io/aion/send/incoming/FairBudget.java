package io.aion.send.incoming;

import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A limited resource, such as buffer memory or concurrent calls, that all sending devices share. No device can starve
 * the others: a request is granted only if the device would then hold no more than is free before the request. For
 * example, with a budget of 100, a device that acquires 1 at a time and releases nothing stops at 50. A single large
 * request can take more than half.
 */
final class FairBudget {

    private final Map<String, Integer> held = new HashMap<>();
    private int free;

    FairBudget(int size) {
        free = size;
    }

    /**
     * Acquires a part of the budget for a device.
     *
     * @return false on timeout
     */
    synchronized boolean acquire(String device, int amount, Duration timeout) throws InterruptedException {
        if (!Monitors.await(this, timeout, () -> held.getOrDefault(device, 0) + amount <= free)) {
            return false;
        }
        held.merge(device, amount, Integer::sum);
        free -= amount;
        return true;
    }

    /** Releases a part that the device has acquired. */
    synchronized void release(String device, int amount) {
        held.computeIfPresent(device, (_, total) -> total == amount ? null : total - amount);
        free += amount;
        notifyAll();
    }
}
