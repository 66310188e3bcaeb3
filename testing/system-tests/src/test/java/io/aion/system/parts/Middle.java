package io.aion.system.parts;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Forwards each kanban. While the file {@code hold} exists in its data folder, it blocks in the handler after creating
 * its output, and writes the file {@code held}. Tests kill it at that point.
 */
public final class Middle {

    private Middle() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            Path folder = Files.createDirectories(client.environment().dataPath());
            client.receive(work -> {
                work.finish(work.kanban().withConnectionKey(Kanban.DEFAULT_KEY));
                while (Files.exists(folder.resolve("hold"))) {
                    Files.writeString(folder.resolve("held"), work.trail().id());
                    LockSupport.parkNanos(10_000_000);
                }
            });
            client.await();
        }
    }
}
