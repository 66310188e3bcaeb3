package io.aion.sweeper.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.rules.DatabaseSettings;
import io.aion.sweeper.sweep.SweepPlan;
import io.aion.sweeper.sweep.SweepSettings;
import io.aion.sweeper.sweep.Sweeper;
import io.aion.sweeper.waiting.NothingInUse;
import io.aion.sweeper.watch.DataPaths;
import io.aion.testing.FreePorts;
import io.aion.testing.OnServers;
import io.aion.testing.TestMariaDb;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.Driver;

/**
 * Reads from a real MariaDB which files the sweeper must not delete. Each row of {@code data_sweeper_ignore_tables}
 * names a table and a column that holds such paths.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@OnServers
@Tag("more")
class IgnoreTableReaderTest {

    /** Never treats the disk as full (100 %), so only the age rule deletes files. */
    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir
    Path home;

    private URI server;

    @BeforeEach
    void prepare() throws Exception {
        Optional<URI> mariadb = TestMariaDb.get();
        assumeTrue(mariadb.isPresent(), "left out: no MariaDB can be had; the reason was printed");
        server = mariadb.orElseThrow();
        Files.createDirectories(home.resolve("secrets"));
        Files.writeString(home.resolve("secrets/factory"), "test\n");
        run(
                "DROP TABLE IF EXISTS data_sweeper_ignore_tables",
                "CREATE TABLE data_sweeper_ignore_tables (id INT AUTO_INCREMENT PRIMARY KEY, table_name VARCHAR(255) NOT NULL,"
                        + " table_column VARCHAR(255) NOT NULL)");
    }

    private void run(String... statements) throws SQLException {
        Properties user = new Properties();
        user.setProperty("user", "test");
        user.setProperty("password", "test");
        try (Connection connection = new Driver().connect("jdbc:mariadb://" + server.getAuthority() + "/test", user);
                Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    private DatabaseSettings database() {
        // Host, port, database, user, name of the password's secret file, no public key
        return new DatabaseSettings(server.getHost(), server.getPort(), "test", "test", "factory", "");
    }

    private DatabasePaths read(int maxPaths) {
        return new IgnoreTableReader(home.resolve("secrets"), new DataPaths(home), maxPaths).read(database());
    }

    @Test
    void tableAndColumnNamesAreQuoted() throws Exception {
        run(
                "DROP TABLE IF EXISTS `odd ``; DROP TABLE x`, images",
                "CREATE TABLE `odd ``; DROP TABLE x` (`a``, user() AS ``b` TEXT)",
                "INSERT INTO `odd ``; DROP TABLE x` VALUES ('Data/camera_1/odd.jpg'), (NULL), ('')",
                "CREATE TABLE images (path VARCHAR(255))",
                "INSERT INTO images VALUES ('/var/lib/aion/Data/camera_1/plain.jpg')",
                "INSERT INTO data_sweeper_ignore_tables (table_name, table_column) VALUES"
                        + " ('odd `; DROP TABLE x', 'a`, user() AS `b'), ('images', 'path')");
        DatabasePaths listed = read(10);
        assertThat(listed.error()).isEmpty();
        String camera = "Data/camera_1";
        assertThat(listed.protectsFile(camera, "odd.jpg")).isTrue();
        assertThat(listed.protectsFile(camera, "plain.jpg")).isTrue();
        assertThat(listed.protectsFile(camera, "other.jpg")).isFalse();
        // The argument of read() limits the number of paths.
        assertThat(read(1).error()).endsWith("the tables list more than 1 files");

        // Without quoting, this name would read the table "images". With it, the table is not found.
        run("INSERT INTO data_sweeper_ignore_tables (table_name, table_column) VALUES ('images` -- ', 'path')");
        assertThat(read(10).error()).contains("images` -- ");
    }

    /** MariaDB's sequence engine generates the rows. */
    @Test
    void readerHandlesAMillionPaths() throws Exception {
        run(
                "DROP VIEW IF EXISTS million",
                "CREATE VIEW million AS SELECT CONCAT('/var/lib/aion/Data/camera_1/', seq, '.jpg') AS path"
                        + " FROM seq_1_to_1000000",
                "INSERT INTO data_sweeper_ignore_tables (table_name, table_column) VALUES ('million', 'path')");
        DatabasePaths listed = read(1_000_000);
        assertThat(listed.error()).isEmpty();
        String camera = "Data/camera_1";
        assertThat(listed.protectsFile(camera, "1000000.jpg")).isTrue();
        assertThat(listed.protectsFile(camera, "1000001.jpg")).isFalse();
    }

    @Test
    void nothingIsDeletedWhileTheDatabaseIsUnreachable() throws Exception {
        run(
                "DROP TABLE IF EXISTS images",
                "CREATE TABLE images (path TEXT)",
                "INSERT INTO images VALUES ('a.jpg')",
                "INSERT INTO data_sweeper_ignore_tables (table_name, table_column) VALUES ('images', 'path')");
        Path camera = Files.createDirectories(home.resolve("Data/camera_1"));
        Files.writeString(camera.resolve("a.jpg"), "a");
        Files.writeString(camera.resolve("b.jpg"), "b");
        Files.createDirectory(home.resolve("config"));
        Path own = home.resolve("Data/.sweeper");
        RulesSource source = new RulesSource(
                home.resolve("config/data-sweeper.yml"), new AtomicFile(own.resolve("rules.yml")), SETTINGS.minAge());
        try (Sweeper sweeper = new Sweeper(
                home,
                own,
                SETTINGS,
                source,
                new KeptFiles(home, new AtomicFile(own.resolve("kept"))),
                new NothingInUse(),
                Clock.offset(Clock.systemUTC(), Duration.ofDays(30)))) {
            // Nothing listens on this port.
            rules(FreePorts.next());
            assertThat(sweeper.sweep().get(50, TimeUnit.SECONDS).files()).isZero();
            SweepPlan plan = sweeper.plan().get(50, TimeUnit.SECONDS);
            assertThat(plan.note())
                    .contains("list of protected files from the database")
                    .doesNotContain("password");
            assertThat(plan.files().getFirst().reason())
                    .contains("AION can't currently read the list of protected files from the database");
            rules(server.getPort());
            assertThat(sweeper.sweep().get(50, TimeUnit.SECONDS).files()).isEqualTo(1);
            assertThat(camera.resolve("a.jpg")).exists();
            assertThat(sweeper.plan()
                            .get(50, TimeUnit.SECONDS)
                            .files()
                            .getFirst()
                            .reason())
                    .isEqualTo("a database table lists it");
        }
    }

    /** Writes an age rule, and the address of the database with this port. */
    private void rules(int port) throws Exception {
        Files.writeString(home.resolve("config/data-sweeper.yml"), """
                rules: [{service: camera, olderThan: 1d}]
                database: {host: %s, port: %d, name: test, user: test, password: '${secret:factory}'}
                """.formatted(server.getHost(), port));
    }
}
