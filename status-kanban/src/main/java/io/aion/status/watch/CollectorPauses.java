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
final class CollectorPauses {

    /** The directory of the counter files. HotSpot on Linux ignores {@code java.io.tmpdir} for them. */
    private static final Path FOLDER = Path.of("/tmp", "hsperfdata_" + System.getProperty("user.name"));
    /** Matches the names of the pause time counters, whose values are in nanoseconds. */
    private static final Pattern PAUSES = Pattern.compile("sun\\.gc\\.collector\\.\\d\\.time\0.*", Pattern.DOTALL);

    private static final int MAGIC = 0xcafec0c0;
    private static final int MAX_BYTES = 64 << 10;
    // Offsets in the file's prologue
    private static final int BYTE_ORDER = 4;
    private static final int FIRST_ENTRY = 24;
    private static final int ENTRIES = 28;
    // Offsets in an entry, which begins with its length. Both fields hold a position relative to the entry.
    private static final int NAME = 4;
    private static final int VALUE = 16;

    private CollectorPauses() {}

    /** Returns the total pause time of a process in microseconds, or 0 if it is not a JVM or has no counter file. */
    static long micros(String pid) {
        Path file = FOLDER.resolve(pid);
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return nanos(ByteBuffer.wrap(in.readNBytes(MAX_BYTES))) / 1_000;
        } catch (IOException | IndexOutOfBoundsException e) {
            return 0; // The JVM is starting or has exited.
        }
    }

    private static long nanos(ByteBuffer file) {
        if (file.getInt(0) != MAGIC) {
            return 0;
        }
        file.order(file.get(BYTE_ORDER) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        long sum = 0;
        int entry = file.getInt(FIRST_ENTRY);
        for (int left = file.getInt(ENTRIES); left > 0 && file.getInt(entry) > 0; left--) {
            int name = entry + file.getInt(entry + NAME);
            int value = entry + file.getInt(entry + VALUE);
            if (PAUSES.matcher(new String(file.array(), name, value - name, StandardCharsets.ISO_8859_1))
                    .matches()) {
                sum += file.getLong(value);
            }
            entry += file.getInt(entry);
        }
        return sum;
    }
}
