package io.aion.examples.hostwatch;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.KanbanCodec;
import java.nio.charset.StandardCharsets;

/** Appends every kanban as a line of JSON to a file in its data folder. Keeps at most five files of 1 MiB. */
public final class Recorder {

    private static final long MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_ROTATED_FILES = 4;

    private Recorder() {}

    /** Runs until AION stops the process. */
    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            RotatedFile file = new RotatedFile(
                    client.environment().dataPath().resolve("record.jsonl"), MAX_FILE_BYTES, MAX_ROTATED_FILES);
            client.receive(work -> file.append(new String(KanbanCodec.toJson(work.kanban()), StandardCharsets.UTF_8)));
            client.await();
        }
    }
}
