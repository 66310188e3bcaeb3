package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.messaging.message.ManualAction;
import io.aion.rules.SourceOutage;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/** Interprets the JSON entries of a {@link Recording}, an excerpt of the kanban log. */
public final class RecordingEntries {

    /** The metadata key under which a kanban refers to its payloads. */
    public static final String PAYLOADS_KEY = "aion-payloads";

    private RecordingEntries() {}

    /**
     * Returns whether an entry is a regular kanban. Four kinds of entry are not:
     *
     * <ul>
     *   <li>A receipt, which has no key. It records that an input was handled without an output.
     *   <li>A connector's record of a {@link SourceOutage}.
     *   <li>An unreadable message, which has an error in {@code bad}.
     *   <li>A note from the sender {@code ManualAction.SERVICE}. AION logs one when a user resends or drops a dead letter, or
     *     replays a kanban.
     * </ul>
     */
    public static boolean isKanban(Json entry) {
        boolean isNote = entry.text("service").equals(ManualAction.SERVICE)
                && (!entry.items("parents").isEmpty() || entry.text("key").equals(ManualAction.REPLAYED));
        return !isNote
                && !List.of("", SourceOutage.KEY).contains(entry.text("key"))
                && entry.text("bad").isEmpty();
    }

    /**
     * Returns the send time.
     *
     * @throws DateTimeParseException if the time is missing or invalid
     */
    public static Instant sentAt(Json entry) {
        return Instant.parse(entry.text("at"));
    }

    /** Converts an entry to a kanban that can be fed into a local copy of the pipeline. */
    public static OutputKanban toKanban(Json entry) {
        Instant sentAt = sentAt(entry);
        String flow = entry.text("flow");
        int instanceNumber = Math.max(1, (int) entry.at("number").number(1));
        Kanban kanban = new Kanban(
                entry.text("startAt"),
                entry.text("finishAt"),
                entry.text("toDevice"),
                entry.text("key"),
                instanceNumber,
                entry.isTrue("priorSuccess"),
                entry.text("dataPath"),
                entry.texts("fileList"),
                PlainValues.toMap(entry.at("metadata")));
        String device = kanban.nextDeviceName();
        // The event time is encoded in the flow's id. The receiver "DEVICE/" stands for another device.
        return new OutputKanban(
                new Instance(entry.text("service"), instanceNumber),
                entry.text("id"),
                flow,
                Instant.ofEpochMilli(KanbanId.timestampMillis(flow).orElse(sentAt.toEpochMilli())),
                sentAt,
                kanban,
                device.isEmpty() ? entry.text("toService") : device + "/",
                processingTime(entry),
                null);
    }

    /**
     * Returns a unique relative name for each file of an entry. Absolute paths and paths with {@code ..} keep only
     * their last segment.
     */
    static List<String> fileNames(Json entry) {
        List<String> names = new ArrayList<>();
        for (Json file : entry.items("fileList")) {
            String name = file.text().replace('\0', '_');
            if (name.startsWith("/") || List.of(name.split("/")).contains("..")) {
                name = name.substring(name.lastIndexOf('/') + 1).replace("..", "_");
            }
            // Put an empty or duplicate name into a numbered folder, as in "2/a.jpg".
            names.add(
                    name.isEmpty() || names.contains(name)
                            ? names.size() + "/" + name + (name.isEmpty() ? "file" : "")
                            : name);
        }
        return names;
    }

    /** Returns the handler's processing time, or zero if it was not recorded. */
    private static Duration processingTime(Json entry) {
        return entry.at("entered") instanceof Json.Text(String startTime)
                        && entry.at("left") instanceof Json.Text(String endTime)
                ? Duration.between(Instant.parse(startTime), Instant.parse(endTime))
                : Duration.ZERO;
    }
}
