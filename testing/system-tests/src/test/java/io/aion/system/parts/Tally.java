package io.aion.system.parts;

import io.aion.client.MicroserviceClient;
import java.time.Duration;

/** Counts all kanban in the state entry {@code total}, and keeps an entry and a timer for the first one. */
public final class Tally {

    private Tally() {}

    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(work -> {
                long total = work.state().get("total") instanceof Long count ? count : 0;
                work.state().set("total", total + 1);
                if (total == 0) {
                    work.state().set("pallet 7/a&b+c", "stuck");
                    work.setTimer("late", work.time().plus(Duration.ofDays(1)));
                }
            });
            client.await();
        }
    }
}
