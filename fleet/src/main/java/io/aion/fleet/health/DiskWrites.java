package io.aion.fleet.health;

import org.jspecify.annotations.Nullable;

/**
 * The write load of all programs on the disk that holds {@code AION_HOME}.
 *
 * @param disk the Linux device name, such as {@code mmcblk0}
 * @param card whether the disk is a flash card (SD card or eMMC)
 * @param bytesPerDay the bytes written per day, extrapolated from the last hour; null in the first minute after startup
 */
public record DiskWrites(
        String disk, boolean card, @Nullable Long bytesPerDay) {}
