import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates a camera: for each kanban, it logs the bottle and outputs a picture. The last file in its output does not
 * exist, as if it had been deleted.
 */
final class Camera {

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            Path folder = Files.createDirectories(client.environment().dataPath());
            client.receive(work -> {
                System.out.println("picture of " + work.kanban().metadata().get("bottle"));
                Files.copy(Path.of("bottles.png"), folder.resolve("frame.png"), StandardCopyOption.REPLACE_EXISTING);
                Files.writeString(folder.resolve("boxes.svg"), "<svg xmlns='http://www.w3.org/2000/svg'><script>alert(1)</script></svg>");
                Map<String, Object> metadata = new LinkedHashMap<>(work.kanban().metadata());
                metadata.put("bottles", 4);
                metadata.put("no label", 1);
                metadata.put("score", 0.97312894);
                work.finish(Kanban.of(metadata)
                        .withFiles(folder.toString(), List.of(folder.resolve("frame.png").toString(), "boxes.svg", "raw.bin")));
            });
            client.await();
        }
    }
}
