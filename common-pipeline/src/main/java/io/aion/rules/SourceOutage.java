package io.aion.rules;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The start or the end of an outage, which a connector records in the kanban log. The entry is a kanban that
 * {@code nextService} never routes. Its format must match {@code readymade/outage_log.py}.
 *
 * @param connector the microservice that reads the source
 * @param machine the {@link MachineId} of the source. For a broker or a single camera, it is the connector's name
 * @param at the time of the entry, in epoch milliseconds
 * @param isOpen whether the outage starts, as opposed to ends
 */
public record SourceOutage(String connector, String machine, long at, boolean isOpen) {

    /** The connection key of an entry, and its only field. */
    public static final String KEY = "aion-outage";

    /** Reads an entry. Returns empty for any other kanban. */
    public static Optional<SourceOutage> of(String sender, Map<String, @Nullable Object> metadata, long at) {
        return metadata.get(KEY) instanceof Map<?, ?> entry && entry.get("machine") instanceof String machine
                ? Optional.of(new SourceOutage(sender, machine, at, Boolean.TRUE.equals(entry.get("open"))))
                : Optional.empty();
    }
}
