package io.aion.fleet.health;

import org.jspecify.annotations.Nullable;

/**
 * What all programs write to the disk that holds {@code AION_HOME}.
 *
 * @param disk as Linux names it, such as {@code mmcblk0}
 * @param card whether it is an SD card or eMMC
 * @param bytesPerDay at the rate of the last hour; null in the first minute
 */
public record DiskWrites(
        String disk, boolean card, @Nullable Long bytesPerDay) {}
