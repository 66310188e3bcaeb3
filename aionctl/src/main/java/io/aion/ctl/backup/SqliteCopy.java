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

/** Makes a consistent copy of a SQLite database that is in use. */
final class SqliteCopy {

    /** The suffixes of SQLite's auxiliary files. A copy already includes their content. */
    static final List<String> AUXILIARY_SUFFIXES = List.of("-wal", "-shm", "-journal");

    private static final byte[] FILE_SIGNATURE = "SQLite format 3\0".getBytes(UTF_8);

    private static final int BUSY_TIMEOUT_MILLIS = 60_000;

    private SqliteCopy() {}

    static boolean isDatabase(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(FILE_SIGNATURE.length), FILE_SIGNATURE);
        } catch (IOException e) {
            return false;
        }
    }

    static boolean isAuxiliaryFile(Path file) {
        String name = file.toString();
        return AUXILIARY_SUFFIXES.stream().anyMatch(name::endsWith)
                && isDatabase(Path.of(name.substring(0, name.lastIndexOf('-'))));
    }

    /** Takes a snapshot of the database, and opens it for reading. */
    static InputStream openSnapshot(Path database, Path home) throws IOException {
        // The driver unpacks its native library here, because /tmp may be mounted noexec.
        System.setProperty(
                "org.sqlite.tmpdir",
                Files.createDirectories(home.resolve(".sqlite"), Restore.PRIVATE_FOLDER_MODE)
                        .toString());
        // Use /var/tmp, because /tmp may be held in memory.
        Path copy = Files.createTempFile(Path.of("/var/tmp"), "aion-", ".db");
        try (SQLiteConnection source = JDBC.createConnection(JDBC.PREFIX + database.toUri(), new Properties());
                Statement statement = source.createStatement()) {
            source.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
            // Hold a read transaction. Otherwise the copy would restart after every concurrent write.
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
            // The returned stream stays readable after the file is deleted.
            Files.delete(copy);
        }
    }
}
