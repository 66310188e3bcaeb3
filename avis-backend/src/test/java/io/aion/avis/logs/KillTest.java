package io.aion.avis.logs;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a process that runs the log receiver and its store under load, and checks that no acknowledged line is lost.
 */
@Timeout(120)
class KillTest {

    /** The long test run kills ten times. */
    private static final int KILLS = Integer.getInteger("aion.kills", 1) > 1 ? 10 : 1;

    /** The number of lines in a chunk. */
    private static final int LINES = 50;

    @TempDir
    Path folder;

    @Test
    void noAcknowledgedLineIsLost() {
        Seeds.once(this::killRepeatedly);
    }

    private void killRepeatedly(Random random) throws Exception {
        Set<String> acknowledged = new HashSet<>();
        for (int kill = 0; kill < KILLS; kill++) {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Victim.class.getName(),
                            folder.toString())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader output = process.inputReader();
                    ForwardSender sender = new ForwardSender(port(output))) {
                sendUntilKilled(sender, process, kill, 1 + random.nextInt(15), acknowledged);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
        assertThat(acknowledged).isNotEmpty();
        assertThat(stored()).containsAll(acknowledged);
    }

    private static int port(BufferedReader output) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("port ")) {
                return Integer.parseInt(line.substring("port ".length()));
            }
        }
        throw new IOException("it did not start");
    }

    /**
     * Sends chunks in Fluentd's forward protocol, staying three ahead of the acknowledgements, and then kills the
     * process. The text of each line is "ROUND.CHUNK.LINE".
     */
    private static void sendUntilKilled(
            ForwardSender sender, Process process, int round, int chunks, Set<String> acknowledged) throws Exception {
        for (int chunk = 0; chunk < chunks + 3; chunk++) {
            String id = round + "." + chunk;
            sender.send(packer -> {
                packer.packArrayHeader(3).packString("camera").packArrayHeader(LINES);
                for (int line = 0; line < LINES; line++) {
                    ForwardSender.entry(packer, 1_769_854_830, 0, "message", id + "." + line);
                }
                ForwardSender.chunk(packer, id);
            });
            if (chunk >= 3) {
                String stored = sender.acknowledged();
                for (int line = 0; line < LINES; line++) {
                    acknowledged.add(stored + "." + line);
                }
            }
        }
        process.destroyForcibly().waitFor();
    }

    private Set<String> stored() {
        Set<String> lines = new HashSet<>();
        try (EmbeddedStore database = EmbeddedStore.open(StoreOptions.inFolder(folder));
                Logs logs = new Logs(database, "logs")) {
            logs.writer.indexLoaded().join();
            logs.index
                    .find(block -> true)
                    .forEach(block ->
                            logs.store.read(block, line -> lines.add(line.line().text())));
        }
        return lines;
    }

    /** The process that is killed. */
    static final class Victim {
        public static void main(String[] args) throws IOException {
            EmbeddedStore database = EmbeddedStore.open(StoreOptions.inFolder(Path.of(args[0])));
            Logs logs = new Logs(database, "logs");
            ForwardServer server = new ForwardServer(
                    new ForwardSettings("127.0.0.1", 0, 4, "", Map.of(), Optional.empty()),
                    logs.writer,
                    Clock.systemUTC());
            server.start();
            await().until(() -> server.port() != 0);
            System.out.println("port " + server.port());
            // Exits when standard input closes, in case the test ends without killing this process.
            System.in.transferTo(OutputStream.nullOutputStream());
            System.exit(0);
        }
    }
}
