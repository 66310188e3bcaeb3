package io.aion.fleet.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A whole disk in Linux's sysfs. Flash wear depends on the writes to all its partitions.
 *
 * @param folder the disk's folder in sysfs
 */
record BlockDevice(Path folder) {

    /** The sector size in the sysfs file {@code stat}, which is the same for every disk. */
    private static final int SECTOR_BYTES = 512;

    /** The zero-based index of the sectors written among the fields of {@code stat}. */
    private static final int SECTORS_WRITTEN_FIELD = 6;

    /**
     * Returns the disk that holds a file. Returns empty for memory, network and overlay file systems, and outside
     * Linux.
     */
    static Optional<BlockDevice> containing(Path file, Path sysfsRoot) {
        try {
            long deviceNumber = (Long) Files.getAttribute(file, "unix:dev");
            // Decode Linux's device number into MAJOR:MINOR, as in /sys/dev/block/179:2.
            Path entry = sysfsRoot.resolve("dev/block/" + ((deviceNumber >> 8) & 0xfff) + ":"
                    + ((deviceNumber & 0xff) | ((deviceNumber >> 12) & 0xfff00)));
            if (!Files.exists(entry)) {
                // Btrfs uses virtual device numbers, but its mount entry names the device.
                entry = sysfsRoot.resolve("class/block/"
                        + Path.of(Files.getFileStore(file).name()).toRealPath().getFileName());
            }
            return Optional.of(underlyingDisk(entry));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Resolves a partition, or a LUKS or LVM volume, to its first underlying disk. */
    static BlockDevice underlyingDisk(Path entry) throws IOException {
        Path realPath = entry.toRealPath();
        if (Files.exists(realPath.resolve("partition"))) {
            return underlyingDisk(realPath.resolve(".."));
        }
        Optional<String> lowerDevice = Stream.ofNullable(
                        realPath.resolve("slaves").toFile().list())
                .flatMap(Arrays::stream)
                .min(Comparator.naturalOrder());
        return lowerDevice.isPresent()
                ? underlyingDisk(realPath.resolve("slaves").resolve(lowerDevice.get()))
                : new BlockDevice(realPath);
    }

    String name() {
        return folder.toFile().getName();
    }

    /** Returns whether this is an SD card or eMMC. A card in a USB reader is not detected. */
    boolean isFlashCard() {
        return name().startsWith("mmcblk");
    }

    /** Returns the bytes that all programs have written since boot. */
    long bytesWritten() throws IOException {
        return SECTOR_BYTES
                * Long.parseLong(
                        Files.readString(folder.resolve("stat")).strip().split("\\s+", -1)[SECTORS_WRITTEN_FIELD]);
    }
}
