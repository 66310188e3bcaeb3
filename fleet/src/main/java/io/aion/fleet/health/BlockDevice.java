package io.aion.fleet.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A whole disk, as Linux describes it. Wear concerns all of its partitions.
 *
 * @param folder its folder in sysfs
 */
record BlockDevice(Path folder) {

    /** In {@code stat}, a sector has this size on every disk. */
    private static final int SECTOR = 512;

    private static final int SECTORS_WRITTEN = 6;

    /** The disk that holds a file. Empty in memory, on a network, on an overlay, and without Linux. */
    static Optional<BlockDevice> holding(Path file, Path sys) {
        try {
            long number = (Long) Files.getAttribute(file, "unix:dev");
            Path entry = sys.resolve(
                    "dev/block/" + ((number >> 8) & 0xfff) + ":" + ((number & 0xff) | ((number >> 12) & 0xfff00)));
            if (!Files.exists(entry)) {
                // Btrfs has numbers of its own, but its mount names the device.
                entry = sys.resolve("class/block/"
                        + Path.of(Files.getFileStore(file).name()).toRealPath().getFileName());
            }
            return Optional.of(below(entry));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** From a partition, or a volume of LUKS or LVM, down to its first disk. */
    static BlockDevice below(Path entry) throws IOException {
        Path real = entry.toRealPath();
        if (Files.exists(real.resolve("partition"))) {
            return below(real.resolve(".."));
        }
        Optional<String> lower = Stream.ofNullable(
                        real.resolve("slaves").toFile().list())
                .flatMap(Arrays::stream)
                .min(Comparator.naturalOrder());
        return lower.isPresent() ? below(real.resolve("slaves").resolve(lower.get())) : new BlockDevice(real);
    }

    String name() {
        return folder.toFile().getName();
    }

    /** Whether it is an SD card or eMMC. A card in a USB reader looks like any other disk. */
    boolean isCard() {
        return name().startsWith("mmcblk");
    }

    /** Since the boot, by all programs. */
    long bytesWritten() throws IOException {
        return SECTOR
                * Long.parseLong(
                        Files.readString(folder.resolve("stat")).strip().split("\\s+", -1)[SECTORS_WRITTEN]);
    }
}
