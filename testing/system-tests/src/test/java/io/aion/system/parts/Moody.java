package io.aion.system.parts;

import io.aion.client.MicroserviceClient;
import io.aion.messaging.GiveUp;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * Records the ID of every kanban, but misbehaves as the metadata field {@code do} requests: {@code die} halts the
 * process, {@code throw} throws, {@code hang} never returns, and {@code give-up} logs an error and moves the kanban to
 * the dead-letter queue. It behaves normally once the file {@code mended} exists in its data folder.
 */
public final class Moody {

    private static final Duration IDLE = Duration.ofSeconds(10);

    private Moody() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            Path folder = Files.createDirectories(client.environment().dataPath());
            Lines handled = new Lines(folder.resolve("handled"));
            client.receive(work -> {
                String mood = String.valueOf(work.kanban().metadata().get("do"));
                if (!Files.exists(folder.resolve("mended"))) {
                    if (mood.equals("die")) {
                        System.out.println("dies of " + work.trail().id());
                        Runtime.getRuntime().halt(9);
                    }
                    if (mood.equals("give-up")) {
                        System.out.println("ERROR this one is no good");
                        throw new GiveUp("it is no good");
                    }
                    if (mood.equals("hang")) {
                        new CountDownLatch(1).await();
                    }
                    if (mood.equals("throw")) {
                        throw new IllegalStateException("does not like it");
                    }
                }
                handled.write(work.trail().id());
            });
            if (args.length > 0) {
                client.awaitIdle(IDLE);
            } else {
                client.await();
            }
        }
    }
}
