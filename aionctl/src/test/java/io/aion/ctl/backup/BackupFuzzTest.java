package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aion.ctl.CommandFailedException;
import io.aion.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fuzzes the entries of a decrypted backup: malformed input may cause only the exceptions that {@code parse} catches.
 * In the input, {@code |} separates entry names and contents. An {@code .aof} entry holds Redis commands in the RESP
 * format.
 */
class BackupFuzzTest extends FuzzTarget {

    /** Verification only computes paths, so these need not exist. */
    private static final DeviceFolders DEVICE = new DeviceFolders(
            Path.of("home"), Path.of("servers"), Path.of("plant"), Path.of("settings"), Optional.empty());

    @Override
    protected void parse(byte[] input) {
        Restore restore = new Restore(Path.of("backup"), "", DEVICE);
        String[] parts = new String(input, ISO_8859_1).split("\\|", -1);
        try {
            for (int i = 0; i + 1 < parts.length; i += 2) {
                restore.verifyEntry(parts[i], stream(parts[i + 1]));
                if (parts[i].startsWith(Backup.REDIS_PART)) {
                    // Moves the keys from the namespace "a" to "b".
                    new RedisCommandWriter(OutputStream.nullOutputStream(), "a", "b")
                            .copyCommands(stream(parts[i + 1]));
                }
            }
        } catch (IOException | IllegalArgumentException | CommandFailedException _) {
            // Restore.verify reports a damaged backup.
        }
    }

    private static InputStream stream(String content) {
        return new ByteArrayInputStream(content.getBytes(ISO_8859_1));
    }

    @Override
    protected List<byte[]> examples() {
        String header =
                "backup.json|{\"version\":\"0.1.0\",\"parts\":[\"home/config\",\"" + Backup.REDIS_PART + "\"]}|";
        return Stream.of(
                        header + Backup.REDIS_PART + "/a.aof|*1\r\n$4\r\nPING\r\n",
                        header + "home/config/a.yml|a: 1|files.json|{\"home/config/a.yml\":{\"mode\":\"rw-------\"}}",
                        header + Backup.REDIS_PART + "/a.aof|*3\r\n$3\r\nSET\r\n$8\r\naion:r:a\r\n$1\r\nv\r\n")
                .map(text -> text.getBytes(ISO_8859_1))
                .toList();
    }
}
