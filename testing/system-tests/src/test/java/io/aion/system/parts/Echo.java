package io.aion.system.parts;

import io.aion.client.MicroserviceClient;

/**
 * Forwards each kanban unchanged, with the connection key from its metadata field {@code key}. The key {@code silent}
 * drops the kanban.
 */
public final class Echo {

    private Echo() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(work -> {
                String key = String.valueOf(work.kanban().metadata().getOrDefault("key", "default"));
                if (!key.equals("silent")) {
                    work.finish(work.kanban().withConnectionKey(key));
                }
            });
            client.await();
        }
    }
}
