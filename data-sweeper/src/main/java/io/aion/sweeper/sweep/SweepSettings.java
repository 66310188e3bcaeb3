package io.aion.sweeper.sweep;

import java.time.Duration;

/**
 * The sweeper's settings that are independent of the rules.
 *
 * @param fullPercent disk usage, in percent, above which the sweeper frees space
 * @param targetPercent disk usage, in percent, at which the sweeper stops freeing space
 * @param checkInterval interval between checks of disks and rules
 * @param fullDiskPause minimum pause between two sweeps of a full disk, unless the disk fills further
 * @param minAge age below which no file is deleted
 * @param payloadMinAge age after which no kanban needs a payload file
 */
public record SweepSettings(
        double fullPercent,
        double targetPercent,
        Duration checkInterval,
        Duration fullDiskPause,
        Duration minAge,
        Duration payloadMinAge) {}
