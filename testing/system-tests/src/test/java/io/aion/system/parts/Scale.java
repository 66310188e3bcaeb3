package io.aion.system.parts;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends five kanban a second, whose field {@code do} is the environment variable {@code DO}; see {@link Moody}. */
public final class Scale {

    private Scale() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            while (true) {
                client.send(Kanban.of(Map.of("do", System.getenv("DO")))).join();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }
}
