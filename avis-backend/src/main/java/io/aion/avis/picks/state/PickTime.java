package io.aion.avis.picks.state;

/**
 * The current time on two clocks.
 *
 * @param epochMillis the time on the wall clock
 * @param monotonicMillis the time on the monotonic clock
 */
public record PickTime(long epochMillis, long monotonicMillis) {}
