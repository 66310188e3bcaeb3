package io.aion.sweeper.tables;

import io.aion.spring.SecretFiles;
import io.aion.sweeper.rules.DatabaseSettings;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.mariadb.jdbc.Driver;

/**
 * Reads from MySQL or MariaDB the paths of the files that the sweeper must not delete. As in aion-core (the original
 * AION), the table {@code data_sweeper_ignore_tables} lists the columns that contain the paths. The driver is loaded on
 * first use.
 */
public record IgnoreTableReader(Path secretsDir, DataPaths dataPaths, int maxPaths) {

    /** Limits the hashes of the paths to 16 MB. */
    private static final int MAX_PATHS = 2_000_000;

    private static final int MAX_COLUMNS = 1_000;
    private static final int FETCH_SIZE = 1_000;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final String COLUMNS_QUERY = "SELECT table_name, table_column FROM data_sweeper_ignore_tables";
    /**
     * The text that identifies the driver's error for a missing or unreadable public key of the server. That error has
     * no code.
     */
    private static final String PUBLIC_KEY_ERROR = "RSA public key";

    private static final String PUBLIC_KEY_HINT =
            "AION needs the MySQL server's public key to send the password encrypted."
                    + " Copy public_key.pem from MySQL's data directory to AION_HOME/secrets/mysql-key, and add publicKey: '${secret:mysql-key}'"
                    + " to 'database'";

    /**
     * Creates a reader.
     *
     * @param secretsDir the folder that has one file per secret
     * @param dataPaths resolves paths in {@code Data}
     */
    public IgnoreTableReader(Path secretsDir, DataPaths dataPaths) {
        this(secretsDir, dataPaths, MAX_PATHS);
    }

    private record Column(String table, String name) {
        /** Builds the query. The identifiers come from table rows, so they are quoted to prevent SQL injection. */
        String query() {
            return "SELECT " + quote(name) + " FROM " + quote(table);
        }

        private static String quote(String identifier) {
            return "`" + identifier.replace("`", "``") + "`";
        }
    }

    /** Reads the protected paths. A failure is reported in the result instead of being thrown. */
    public DatabasePaths read(DatabaseSettings database) {
        try {
            return queryPaths(database);
        } catch (SQLException | IOException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            // This text completes the sentence "AION could not read the list of protected files from ...".
            return DatabasePaths.unreadable(
                    "the database " + database.address() + ": " + explainError(reason, database));
        }
    }

    /** Replaces the driver's error about the public key with advice. Returns other reasons unchanged. */
    private String explainError(String reason, DatabaseSettings database) {
        if (!reason.contains(PUBLIC_KEY_ERROR)) {
            return reason;
        }
        return database.publicKeySecret().isEmpty()
                ? PUBLIC_KEY_HINT
                : secretsDir.resolve(database.publicKeySecret())
                        + " can't be read or is not a public key; copy public_key.pem there from MySQL's data folder";
    }

    private DatabasePaths queryPaths(DatabaseSettings database) throws SQLException, IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        dataPaths.refresh();
        DatabasePaths.Builder builder = new DatabasePaths.Builder(maxPaths, dataPaths.home(), dataPaths.references());
        try (Connection connection = connect(database)) {
            for (Column column : readColumns(connection)) {
                read(connection, column, builder, deadline);
            }
            return builder.build();
        }
    }

    private static List<Column> readColumns(Connection connection) throws SQLException {
        List<Column> columns = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(COLUMNS_QUERY)) {
            while (rows.next()) {
                if (columns.size() == MAX_COLUMNS) {
                    throw new SQLException("data_sweeper_ignore_tables lists more than " + MAX_COLUMNS + " columns");
                }
                columns.add(new Column(rows.getString(1), rows.getString(2)));
            }
        }
        return columns;
    }

    private void read(Connection connection, Column column, DatabasePaths.Builder builder, long deadline)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            // Without a fetch size, the driver loads all rows into memory.
            statement.setFetchSize(FETCH_SIZE);
            try (ResultSet rows = statement.executeQuery(column.query())) {
                while (rows.next()) {
                    String value = rows.getString(1);
                    if (value != null && !builder.add(value)) {
                        throw new IOException("the tables list more than " + maxPaths + " files");
                    }
                    if (System.nanoTime() - deadline > 0) {
                        throw new IOException("reading the tables took more than "
                                + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS) + " s");
                    }
                }
            }
        }
    }

    private Connection connect(DatabaseSettings database) throws SQLException, IOException {
        Properties properties = new Properties();
        properties.setProperty("user", database.user());
        properties.setProperty("password", new SecretFiles(secretsDir).read(database.passwordSecret()));
        properties.setProperty("connectTimeout", "5000");
        properties.setProperty("socketTimeout", "20000");
        // A rogue server must not be able to request local files or the cleartext password.
        properties.setProperty("allowLocalInfile", "false");
        properties.setProperty("restrictedAuth", "mysql_native_password,client_ed25519,caching_sha2_password,parsec");
        // caching_sha2_password sends the password encrypted with the server's public key. Use only a configured key,
        // because an impostor could offer its own.
        properties.setProperty("allowPublicKeyRetrieval", "false");
        if (!database.publicKeySecret().isEmpty()) {
            // Let the driver read the key file. MySQL ends it with a NUL byte, which SecretFiles rejects.
            properties.setProperty(
                    "serverRsaPublicKeyFile",
                    secretsDir.resolve(database.publicKeySecret()).toString());
        }
        String host = database.host().contains(":") ? "[" + database.host() + "]" : database.host();
        Connection connection = new Driver()
                .connect("jdbc:mariadb://" + host + ":" + database.port() + "/" + database.name(), properties);
        connection.setReadOnly(true);
        return connection;
    }
}
