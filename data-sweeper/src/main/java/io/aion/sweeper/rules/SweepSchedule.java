package io.aion.sweeper.rules;

import java.time.Duration;
import java.time.LocalTime;

/** Defines when a deletion rule runs. */
public sealed interface SweepSchedule {

    /** Runs repeatedly, with a fixed pause between sweeps. */
    record FixedDelay(Duration delay) implements SweepSchedule {}

    /** Runs once a day, at the given local time. */
    record Daily(LocalTime timeOfDay) implements SweepSchedule {}
}
