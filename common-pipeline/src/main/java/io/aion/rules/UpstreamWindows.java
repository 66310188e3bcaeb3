package io.aion.rules;

/**
 * Tells a {@code window} rule, which aggregates kanban over a period, whether the window rules that feed it still have
 * results to send. Those upstream rules close the windows of different series, such as different machines, at different
 * moments. The downstream rule must wait for all of them.
 */
@FunctionalInterface
public interface UpstreamWindows {

    /** The instance for a rule without upstream windows. */
    UpstreamWindows NONE = (_, _) -> false;

    /**
     * Returns whether an upstream window that ends within the given range is still pending. Both bounds are inclusive
     * epoch milliseconds.
     */
    boolean hasPending(long from, long until);
}
