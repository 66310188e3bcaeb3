package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.sqlite.JDBC;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/** Copies a database that is in use. */
final class SqliteCopy {

    /** Endings of the files beside a database. A copy includes what they hold. */
    static final List<String> COMPANIONS = List.of("-wal", "-shm", "-journal");

    private static final byte[] MAGIC = "SQLite format 3\0".getBytes(UTF_8);

    private static final int LOCK_MILLIS = 60_000;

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
    static InputStream open(Path database, Path home) throws IOException {
        // The driver unpacks its library here. /tmp may forbid programs.
        System.setProperty(
                "org.sqlite.tmpdir",
                Files.createDirectories(home.resolve(".sqlite"), Restore.PRIVATE_FOLDER)
                        .toString());
        // Not /tmp, which may be in memory.
        Path copy = Files.createTempFile(Path.of("/var/tmp"), "aion-", ".db");
        try (SQLiteConnection source = JDBC.createConnection(JDBC.PREFIX + database.toUri(), new Properties());
                Statement statement = source.createStatement()) {
            source.setBusyTimeout(LOCK_MILLIS);
            // Outside a transaction that has read, the copy would begin again after each write.
            source.setAutoCommit(false);
            statement.execute("SELECT count(*) FROM sqlite_master");
            int result = source.getDatabase().backup("main", copy.toString(), null);
            if (result != 0) {
                throw new SQLException(SQLiteErrorCode.getErrorCode(result).message);
            }
            return Files.newInputStream(copy);
        } catch (SQLException e) {
            throw new IOException("the database " + database + " can't be copied to /var/tmp: " + e.getMessage(), e);
        } finally {
            Files.delete(copy);
        }
    }
}
