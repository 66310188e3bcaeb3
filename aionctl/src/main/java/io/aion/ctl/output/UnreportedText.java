package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.List;

/** What to say of an instance whose kanban leave its queue while it reports none as handled. */
public final class UnreportedText {

    private UnreportedText() {}

    /** A headline and its details; empty for any other line of the board. */
    public static List<String> lines(Json line) {
        return line.at("unreported").number(0) == 0
                ? List.of()
                : List.of(
                        "took " + line.at("unreported").text()
                                + " kanban and reported none. With plain AMQP, read the fields in \"metadata\"",
                        "A program without AION's client gets the whole kanban, as {\"metadata\": {\"id\": 7}, ...}.",
                        "A record that expects \"id\" at the top stays empty. See docs/clients/amqp.md#without-a-client.",
                        "If it does use AION's client, those kanban were given up or moved: aionctl dead list");
    }
}
