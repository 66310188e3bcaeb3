package io.aion.system.parts;

import io.aion.client.MicroserviceClient;

/** Finishes each kanban with a wrong instance number, so that the kanban moves to the dead-letter queue immediately. */
public final class Refused {

    private Refused() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(work -> work.finish(work.kanban().withProcessNumber(99)));
            client.await();
        }
    }
}
