package io.aion.system.parts;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.util.Map;

/** Turns each kanban into the text "sender/receiver", from its field {@code edit} and the variable {@code EDIT}. */
public final class Stamp {

    private Stamp() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(work -> work.finish(
                    Kanban.of(Map.of("edits", work.kanban().metadata().get("edit") + "/" + System.getenv("EDIT")))));
            client.await();
        }
    }
}
