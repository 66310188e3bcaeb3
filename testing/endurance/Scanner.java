import io.aion.cache.Payload;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** The Spring program of payloads.py. Sends pictures with checksums, up to the number in the file {@code quota}. */
@EnableAutoConfiguration
public class Scanner {

    public static void main(String[] arguments) throws Exception {
        MicroserviceClient client = SpringApplication.run(Scanner.class).getBean(MicroserviceClient.class);
        Path folder = Path.of(System.getenv("AION_HOME"), "Data/scanner_1");
        Path results = folder.resolve("results");
        // Continues after the last confirmed picture, because AION may restart this program.
        for (int n = Files.exists(results) ? Files.readAllLines(results).size() : 0; ; n++) {
            while (n >= Integer.parseInt(Files.readString(folder.resolve("quota")))) {
                Thread.sleep(100);
            }
            byte[] picture = new byte[500_000];
            new Random(n).nextBytes(picture);
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(picture);
            Kanban kanban = Kanban.of(Map.of("n", n, "sha256", HexFormat.of().formatHex(hash)));
            client.send(kanban, Map.of("picture", Payload.of(picture))).get();
            Files.writeString(results, n + " confirmed\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }
}
