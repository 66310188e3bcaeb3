package io.aion.avis.picks.state;

/**
 * The current time on two clocks.
 *
 * @param date the time on the wall clock
 * @param steady the time on the monotonic clock
 */
public record PickTime(long date, long steady) {}
