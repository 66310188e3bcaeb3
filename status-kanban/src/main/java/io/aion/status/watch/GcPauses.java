package io.aion.status.watch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads the total garbage collection pause time of a HotSpot JVM from the performance counter file that {@code jstat}
 * also uses. Other runtimes have no equivalent.
 */
final class GcPauses {

    /** The directory of the counter files. HotSpot on Linux ignores {@code java.io.tmpdir} for them. */
    private static final Path PERF_DATA_DIR = Path.of("/tmp", "hsperfdata_" + System.getProperty("user.name"));
    /** Matches the names of the pause time counters, whose values are in nanoseconds. */
    private static final Pattern PAUSE_COUNTER_NAME =
            Pattern.compile("sun\\.gc\\.collector\\.\\d\\.time\0.*", Pattern.DOTALL);

    private static final int MAGIC_NUMBER = 0xcafec0c0;
    private static final int MAX_FILE_BYTES = 64 << 10;
    // Offsets in the file's prologue
    private static final int BYTE_ORDER_OFFSET = 4;
    private static final int FIRST_ENTRY_OFFSET = 24;
    private static final int ENTRY_COUNT_OFFSET = 28;
    // Offsets within an entry, which begins with its own length. The fields at these offsets hold the positions of the
    // name and the value, relative to the entry's start.
    private static final int NAME_OFFSET = 4;
    private static final int VALUE_OFFSET = 16;

    private GcPauses() {}

    /** Returns the total pause time of a process in microseconds, or 0 if it is not a JVM or has no counter file. */
    static long totalMicros(String pid) {
        Path file = PERF_DATA_DIR.resolve(pid);
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return sumPauseNanos(ByteBuffer.wrap(in.readNBytes(MAX_FILE_BYTES))) / 1_000;
        } catch (IOException | IndexOutOfBoundsException e) {
            return 0; // The JVM is starting or has exited.
        }
    }

    private static long sumPauseNanos(ByteBuffer file) {
        if (file.getInt(0) != MAGIC_NUMBER) {
            return 0;
        }
        file.order(file.get(BYTE_ORDER_OFFSET) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        long sum = 0;
        int entryStart = file.getInt(FIRST_ENTRY_OFFSET);
        for (int remaining = file.getInt(ENTRY_COUNT_OFFSET);
                remaining > 0 && file.getInt(entryStart) > 0;
                remaining--) {
            int nameStart = entryStart + file.getInt(entryStart + NAME_OFFSET);
            int valueStart = entryStart + file.getInt(entryStart + VALUE_OFFSET);
            if (PAUSE_COUNTER_NAME
                    .matcher(new String(file.array(), nameStart, valueStart - nameStart, StandardCharsets.ISO_8859_1))
                    .matches()) {
                sum += file.getLong(valueStart);
            }
            entryStart += file.getInt(entryStart);
        }
        return sum;
    }
}
