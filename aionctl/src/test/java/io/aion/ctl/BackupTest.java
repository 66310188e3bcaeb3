package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.testing.FreePorts;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/**
 * Tests {@code aionctl backup} and {@code restore} on a device's folders and a real Redis. The backup is made from
 * {@code home}, and restored below {@code other}, which acts as another machine. The test clock is fixed at
 * 2026-11-22T12:00:00Z.
 */
@Tag("more")
@SuppressWarnings("NullAway.Init") // set before each test
@OnServers
class BackupTest extends CommandTest {

    private static final String PASSPHRASE = "grüne Presse 9";

    @TempDir
    Path other;

    private TestRedis redis;

    @BeforeEach
    void createDevice() throws IOException {
        redis = TestRedis.own();
        write("servers/aion.properties", "aion.redis.url=" + redis.url());
        write("servers/id", "0a1b2c3d");
        write("config/services.yml", """
                microservices:
                  rows: {readyMade: {sql: {url: "sqlite:plant.db", table: t, columns: {a: "{a}"}}}}
                """);
        write("devices/key", "the key");
        variables.put("AION_SETTINGS", home.resolve("servers/none").toString());
    }

    @AfterEach
    void stopRedis() {
        redis.close();
    }

    @Test
    void backupStartsOverIfAnApplyDeletesARevisionMeanwhile() throws Exception {
        Path oldest = write("config/revisions/1.yml", "microservices: {}");
        // A named pipe blocks the backup after it has listed the revisions and before it reads the oldest.
        String pipe = oldest.resolveSibling("2.yml").toString();
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
        // Acts as a concurrent apply: once the backup opens the pipe, the shell deletes both revisions.
        Process apply = new ProcessBuilder("sh", "-c", "rm \"$0\" \"$1\" >\"$1\"", oldest.toString(), pipe).start();

        CommandResult backup = runWithInput(PASSPHRASE, "backup", other.toString());

        apply.destroy();
        assertThat(oldest).doesNotExist();
        assertThat(backup.code()).as(backup.err()).isZero();
    }

    /** An erasure is a request to delete personal data. A restore must not bring that data back. */
    @Test
    void restoreOnTheSameDeviceKeepsNewerErasuresAndRepeatsThem() throws Exception {
        // The same token in the backup and in the target marks both as the same device.
        write("token", "the token");
        Path backup = Path.of(
                runWithInput(PASSPHRASE, "backup", other.toString()).out().strip());
        Path sweeper = Files.createDirectories(other.resolve("state/home/Data/.sweeper"));
        Files.writeString(other.resolve("state/home/token"), "the token");
        Files.writeString(sweeper.resolve("erasures.key"), "key");
        Files.writeString(sweeper.resolve("erasures"), "[{\"id\":\"later\"}]");
        // Adds a damaged erasure list, and a list from when this machine was a different device.
        for (String key : List.of("key", "another")) {
            Path older = Files.createDirectory(sweeper.resolveSibling(".sweeper.before-restore-0" + key));
            Files.writeString(older.resolve("erasures.key"), key);
            Files.writeString(older.resolve("erasures"), key.equals("key") ? "[{" : "[{\"id\":\"foreign\"}]");
        }

        assertThat(restore(PASSPHRASE, backup).code()).isZero();

        assertThat(sweeper.resolve("erasures")).hasContent("[{\"id\":\"later\"}]");
        assertThat(sweeper.resolve("erasures.key")).hasContent("key");
        // This marker file makes AION repeat the erasures.
        assertThat(sweeper.resolve("restored")).exists();
    }

    @Test
    void restoreOnTheSameDeviceKeepsNewerAuditEntries() throws Exception {
        write("token", "the token");
        write("audit/2026-08.jsonl", "complete\n");
        write("audit/2026-09.jsonl", "before\n");
        Path backup = Path.of(
                runWithInput(PASSPHRASE, "backup", other.toString()).out().strip());
        Path audit = Files.createDirectories(other.resolve("state/home/audit"));
        Files.writeString(audit.resolveSibling("token"), "the token");
        // On the device, August is truncated, September has grown since the backup, and October is new.
        Files.writeString(audit.resolve("2026-08.jsonl"), "comp");
        Files.writeString(audit.resolve("2026-09.jsonl"), "before\nafter\n");
        Files.writeString(audit.resolve("2026-10.jsonl"), "later\n");
        Path foreign = Files.createDirectory(audit.resolveSibling("audit.before-restore-0"));
        Files.writeString(foreign.resolve("2026-07.jsonl"), "of another device\n");

        assertThat(restore(PASSPHRASE, backup).code()).isZero();

        assertThat(audit.resolve("2026-07.jsonl")).doesNotExist();
        assertThat(audit.resolve("2026-08.jsonl")).hasContent("complete");
        assertThat(audit.resolve("2026-09.jsonl")).hasContent("before\nafter");
        assertThat(audit.resolve("2026-10.jsonl")).hasContent("later");
    }

    @Test
    void restoreOnAnotherMachineRecoversFilesSqliteRowsAndRedisState() throws Exception {
        Path program = write("Runtime/press 2/run", "#!/bin/sh");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-x---"));
        Files.createSymbolicLink(program.resolveSibling("model"), Path.of("/mnt/model"));
        write("Data/rows_1/.state/journal", "sum");
        // Of an instance's folder, only the hidden state and the SQLite database are backed up.
        write("Data/rows_1/picture.jpg", "large");
        Files.setPosixFilePermissions(home.resolve("Data/rows_1"), PosixFilePermissions.fromString("rwx--x---"));
        // The process exits without closing the database, so the row is only in the write-ahead log.
        python(
                home,
                "db.executescript('PRAGMA journal_mode=WAL; CREATE TABLE t(a); INSERT INTO t VALUES (7)'); os._exit(0)");
        try (Jedis jedis = new Jedis(URI.create(redis.url()))) {
            // Database 0 belongs to microservices. A key with an expiry there is a cache, which is not backed up.
            jedis.select(0);
            jedis.set("cached", "payload");
            jedis.expire("cached", 1000);
            jedis.rpush("own", "a", "b");
            // Database 1 holds AION's own state, which is backed up even with an expiry.
            jedis.select(1);
            jedis.hset("alarm", "圧力", "raised\r\n\0");
            jedis.zadd("due", 0.1, "timer");
            jedis.expire("due", 1000);
        }
        CommandResult backup = runWithInput(PASSPHRASE, "backup", other.toString());
        assertThat(backup.err()).contains("leaves out", "kanban in queues", "--with-log", "/mnt/model");
        Path restored = other.resolve("state/home");
        // The restore must move this file of the target machine aside.
        Files.writeString(Files.createDirectories(restored.resolve("devices")).resolve("master"), "another");

        assertThat(restore(PASSPHRASE, Path.of(backup.out().strip())).code()).isZero();

        assertThat(restored.resolve("devices/key")).hasContent("the key");
        assertThat(restored.resolve("devices/master")).doesNotExist();
        assertThat(restored.resolve("devices.before-restore-20261122T120000Z/master"))
                .hasContent("another");
        assertThat(Files.readAttributes(restored.resolve("Runtime/press 2/run"), "posix:permissions,lastModifiedTime"))
                .isEqualTo(Files.readAttributes(program, "posix:permissions,lastModifiedTime"));
        assertThat(restored.resolve("Runtime/press 2/model")).isSymbolicLink();
        assertThat(restored.resolve("Data/rows_1/.state/journal")).hasContent("sum");
        assertThat(restored.resolve("Data/rows_1/picture.jpg")).doesNotExist();
        // The restore itself is audited.
        assertThat(restored.resolve("audit/2026-11.jsonl")).content().contains("\"restore\"");
        python(restored, "assert db.execute('SELECT a FROM t').fetchall() == [(7,)]");
        assertThat(mode(restored.resolve("Data/rows_1"))).isEqualTo("rwx--x---");
        assertThat(mode(other.resolve("state/redis"))).isEqualTo("rwx------");
        withRedisStartedFrom("state/redis", jedis -> {
            assertThat(jedis.keys("*")).containsExactly("own");
            assertThat(jedis.lrange("own", 0, -1)).containsExactly("a", "b");
            jedis.select(1);
            assertThat(jedis.hget("alarm", "圧力")).isEqualTo("raised\r\n\0");
            assertThat(jedis.zscore("due", "timer")).isEqualTo(0.1);
            assertThat(jedis.ttl("due")).isBetween(1L, 1000L);
        });
    }

    @Test
    void backupInAPodRetriesItsFirstRedisConnection() throws IOException {
        variables.putAll(Map.of("AION_POD_NAMESPACE", "prj", "AION_REDIS_URL", redis.url()));
        redis.kill();
        CompletableFuture<Integer> code;
        try (var rejecting = new ServerSocket(URI.create(redis.url()).getPort(), 1, InetAddress.getLoopbackAddress())) {
            rejecting.setSoTimeout(120_000);
            code = CompletableFuture.supplyAsync(
                    () -> runWithInput(PASSPHRASE, "backup", other.toString()).code());
            rejecting.accept().close();
        }
        redis.restart();
        assertThat(code.join()).isZero();
    }

    @Test
    void backupInAPodReadsOnlyAionsKeysFromTheConfiguredDatabaseOfASharedRedis() throws IOException {
        try (Jedis jedis = new Jedis(URI.create(redis.url()))) {
            for (int database : List.of(0, 1, 3)) {
                jedis.select(database);
                jedis.set("payroll", "of another team");
                // The state of the rule "sum" in the namespace "prj". Its value tells which database was read.
                jedis.hset("aion:{rules:prj}:sum-001", "database", "" + database);
            }
        }
        variables.putAll(Map.of(
                "AION_POD_NAMESPACE",
                "prj",
                "AION_REDIS_URL",
                URI.create(redis.url()).resolve("/3").toString()));
        var backup = runWithInput(PASSPHRASE, "backup", other.toString());
        variables.remove("AION_POD_NAMESPACE");

        assertThat(backup.err()).contains("external Redis");
        assertThat(restore(PASSPHRASE, Path.of(backup.out().strip())).code()).isZero();
        withRedisStartedFrom("state/redis", jedis -> {
            // Outside Kubernetes, AION's keys are in database 1 and in the namespace "default".
            assertThat(jedis.keys("*")).isEmpty();
            jedis.select(1);
            assertThat(jedis.keys("*")).containsExactly("aion:{rules:default}:sum-001");
            assertThat(jedis.hget("aion:{rules:default}:sum-001", "database")).isEqualTo("3");
        });
    }

    @Test
    void restoreMovesRedisKeysToTheTargetNamespace() throws IOException {
        write("Data/rows_1/.state/journal", "sum");
        write("volumes/rabbitmq/queue", "kanban");
        try (Jedis jedis = new Jedis(URI.create(redis.url()))) {
            jedis.select(1);
            // The keys contain the namespace "prj". The backup reads 700 entries in many batches.
            for (int i = 0; i < 700; i++) {
                jedis.hset("aion:{rules:prj}:prj.001", "entry:" + i, "raised");
                jedis.hset("aion:history:prj", "" + i, "");
                jedis.xadd("aion:{static:prj}:topic:注文", StreamEntryID.NEW_ENTRY, Map.of("k", "" + i));
                jedis.set("key " + i, "");
            }
        }
        variables.putAll(Map.of(
                "AION_POD_NAMESPACE",
                "prj",
                "AION_REDIS_URL",
                URI.create(redis.url()).resolve("/1").toString()));
        String file = runWithInput(PASSPHRASE, "backup", other.toString()).out().strip();
        Path cluster = other.resolve("edge");
        variables.putAll(Map.of("AION_POD_NAMESPACE", "edge", "AION_HOME", cluster.toString()));

        // Restores into the Kubernetes namespace "edge", and then outside Kubernetes, into the namespace "default".
        assertThat(runWithInput(PASSPHRASE, "restore", file).code()).isZero();
        variables.remove("AION_POD_NAMESPACE");
        assertThat(restore(PASSPHRASE, Path.of(file)).code()).isZero();

        // Pods get the folders that they mount, and write access through the group. Queues are not restored.
        assertThat(cluster.resolve("web")).isDirectory();
        assertThat(cluster.resolve("volumes/rabbitmq")).doesNotExist();
        assertThat(mode(cluster.resolve("Data/rows_1/.state/journal"))).startsWith("rw-rw-");
        // Each namespace, with the folder of its Redis.
        for (var place :
                Map.of("edge", "edge/volumes/redis", "default", "state/redis").entrySet()) {
            withRedisStartedFrom(place.getValue(), jedis -> {
                jedis.select(1);
                assertThat(jedis.hlen("aion:{rules:" + place.getKey() + "}:prj.001"))
                        .isEqualTo(700);
                assertThat(jedis.hlen("aion:history:" + place.getKey())).isEqualTo(700);
                assertThat(jedis.xlen("aion:{static:" + place.getKey() + "}:topic:注文"))
                        .isEqualTo(700);
                // The three AION keys; the "key N" entries are left out.
                assertThat(jedis.dbSize()).isEqualTo(3);
            });
        }
    }

    @Test
    void backupUsesRevisionsToFindDatabasesAndAionArchivesIfServicesYmlIsInvalid() throws IOException {
        // Revision 1 names a folder of AION's release archives, which backups omit. Revision 2 names the database.
        String id = "a".repeat(64);
        write("config/revisions/1.yml", "aionArchives: v2\nmicroservices: {}\n# program " + id + " ./v2\n");
        Files.move(home.resolve("config/services.yml"), home.resolve("config/revisions/2.yml"));
        write("config/services.yml", "microservices: [");
        write("Data/rows_1/plant.db", "");
        // The program store has a copy of the archive under the hash b7. The file c8 is unrelated.
        write("programs/manifests/" + id, "b7 4 - aion.tar.gz\n");
        write("programs/files/c8", "a program");
        List<String> archives =
                List.of("config/v2/aion.tar.gz", "programs/files/b7", "programs/versions/" + id + "/aion.tar.gz");
        for (String archive : archives) {
            write(archive, "AION");
        }

        CommandResult backup = runWithInput(PASSPHRASE, "backup", other.toString());
        restore(PASSPHRASE, Path.of(backup.out().strip()));

        Path restored = other.resolve("state/home");
        assertThat(backup.err()).contains("aionArchives");
        assertThat(restored.resolve("Data/rows_1/plant.db")).exists();
        assertThat(restored.resolve("programs/files/c8")).exists();
        assertThat(archives).noneMatch(archive -> Files.exists(restored.resolve(archive)));
    }

    private void withRedisStartedFrom(String folder, Consumer<Jedis> check) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/redis-server")), "redis-server is not installed");
        int port = FreePorts.next();
        Process server = new ProcessBuilder(
                        "redis-server", "--appendonly", "yes", "--bind", "127.0.0.1", "--port", "" + port)
                .directory(other.resolve(folder).toFile())
                .start();
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            assertThat(server.inputReader().lines().anyMatch(line -> line.contains("Ready to accept")))
                    .isTrue();
            check.accept(jedis);
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void restoreChangesNothingIfTheBackupIsDamagedOrThePassphraseIsWrong() throws IOException {
        byte[] model = new byte[300_000];
        new Random(1).nextBytes(model);
        Files.write(write("Runtime/model", ""), model);
        Path file = Path.of(
                runWithInput(PASSPHRASE, "backup", other.toString()).out().strip());
        assertThat(restore("another", file).err()).contains("passphrase is wrong");
        byte[] intact = Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[200_000] ^= 1;
        for (byte[] damaged :
                List.of(flipped, Arrays.copyOf(intact, intact.length - 1), Arrays.copyOf(intact, 20), new byte[0])) {
            // Exit code 3: the file is invalid.
            assertThat(restore(PASSPHRASE, Files.write(file, damaged)).code()).isEqualTo(3);
        }
        // The current format is version 1.
        assertThat(restore(PASSPHRASE, Files.writeString(file, "AION backup 2\n"))
                        .err())
                .contains("newer");
        assertThat(other.resolve("state")).doesNotExist();
    }

    @Test
    void regularBackupsKeepTheNewestFilesAndReportAFailure() throws IOException {
        // The passphrase comes from a file, saved on Windows with a byte order mark.
        write("secrets/backup-passphrase", "\uFEFF" + PASSPHRASE + "\r\n");
        // Exit code 6: the command failed.
        assertThat(run("backup", other.resolve("unmounted").toString(), "--keep", "2")
                        .code())
                .isEqualTo(6);
        assertThat(home.resolve("notices/backup-failed")).content().contains("there is no folder");
        String today = run("backup", other.toString()).out().strip();
        assertThat(home.resolve("notices/backup-failed")).doesNotExist();
        // These two backups are dated in the future, as if the clock had been set back.
        Files.createFile(Path.of(today.replace("20261122", "20300101")));
        Path last = Files.createFile(Path.of(today.replace("20261122", "20300102")));
        // The backup of a device with another id.
        Path neighbours = Files.createFile(Path.of(today.replace("0a1b2c3d", "00000000")));

        run("backup", other.toString(), "--keep", "2");

        try (Stream<Path> files = Files.list(other)) {
            // The backup that was just made always stays, and counts as one of the two.
            assertThat(files).containsExactlyInAnyOrder(Path.of(today), last, neighbours);
        }
        assertThat(runWithInput(PASSPHRASE, "restore", "--check", today).out()).contains("is intact");
    }

    private CommandResult restore(String passphrase, Path file) {
        return runWithInput(
                passphrase,
                "restore",
                file.toString(),
                "--state",
                other.resolve("state").toString());
    }

    /** Runs aionctl with one line on standard input. */
    private CommandResult runWithInput(String line, String... args) {
        return CommandResult.of(aion, variables, line + "\n", false, args);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), text);
    }

    /** Runs Python code in which {@code db} is a connection to the SQLite database below {@code home}. */
    private static void python(Path home, String code) throws Exception {
        ProcessBuilder python = new ProcessBuilder(
                "python3", "-c", "import os, sqlite3; db = sqlite3.connect('Data/rows_1/plant.db'); " + code);
        assertThat(python.directory(home.toFile()).start().waitFor()).isZero();
    }
}
