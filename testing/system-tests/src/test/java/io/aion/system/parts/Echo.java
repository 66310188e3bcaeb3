package io.aion.system.parts;

import io.aion.client.MicroserviceClient;

/** Hands each kanban on as it is, under the connection key that its metadata have in {@code key}; with {@code silent} not at all. */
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
