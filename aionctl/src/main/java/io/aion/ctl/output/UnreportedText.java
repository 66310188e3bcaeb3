package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.List;

/** Explains an instance that consumes kanban but reports none as handled. */
public final class UnreportedText {

    private UnreportedText() {}

    /**
     * Returns a headline and details if a row of the live status counts unreported kanban. Otherwise returns an empty
     * list.
     */
    public static List<String> lines(Json row) {
        return row.number("unreported") == 0
                ? List.of()
                : List.of(
                        "received " + row.text("unreported")
                                + " kanban, but reported none as finished. To check for handler failures: aionctl dead list",
                        "A program without AION's client library never reports finished kanban. If your program does not use the library, check that it reads its input fields from \"metadata\",",
                        "as in {\"metadata\": {\"id\": 7}}. See docs/clients/amqp.md#without-a-client.");
    }
}
