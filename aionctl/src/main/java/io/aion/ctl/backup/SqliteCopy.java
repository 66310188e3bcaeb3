package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Copies a database that is in use. Python does it: each device with ready-mades has it, and a driver would bring native code. */
final class SqliteCopy {

    /** Endings of the files beside a database. A copy includes what they hold. */
    static final List<String> COMPANIONS = List.of("-wal", "-shm", "-journal");

    private static final byte[] MAGIC = "SQLite format 3\0".getBytes(UTF_8);

    /** The read takes the lock with a time limit. {@code backup} itself would wait for ever. */
    private static final String PROGRAM = """
            import sqlite3, sys
            sys.tracebacklimit = 0
            source, copy = sqlite3.connect(sys.argv[1], timeout=60), sqlite3.connect(sys.argv[2])
            source.execute("BEGIN").execute("SELECT count(*) FROM sqlite_master").fetchall()
            source.backup(copy)
            copy.close()
            source.close()
            """;

    private SqliteCopy() {}

    static boolean isDatabase(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
        } catch (IOException e) {
            return false;
        }
    }

    static boolean isCompanion(Path file) {
        String name = file.toString();
        return COMPANIONS.stream().anyMatch(name::endsWith)
                && isDatabase(Path.of(name.substring(0, name.lastIndexOf('-'))));
    }

    /** The database as of one moment. */
    static InputStream open(Path database) throws IOException {
        // Not /tmp, which may be in memory.
        Path copy = Files.createTempFile(Path.of("/var/tmp"), "aion-", ".db");
        try {
            Process python = new ProcessBuilder("python3", "-I", "-c", PROGRAM, database.toString(), copy.toString())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(python.getInputStream().readAllBytes(), UTF_8).strip();
            if (python.onExit().join().exitValue() != 0) {
                throw new IOException("the database " + database + " can't be copied to /var/tmp: " + said);
            }
            return Files.newInputStream(copy);
        } finally {
            Files.delete(copy);
        }
    }
}
