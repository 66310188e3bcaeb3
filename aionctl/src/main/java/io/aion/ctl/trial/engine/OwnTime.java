package io.aion.ctl.trial.engine;

import java.time.Instant;

/** A kanban's own time: when its flow began. */
public final class OwnTime {

    private OwnTime() {}

    /** The time in the id of a flow, else the other one. */
    public static Instant of(String flow, Instant otherwise) {
        return flow.matches("\\p{XDigit}{8}-\\p{XDigit}{4}-7.{21}")
                ? Instant.ofEpochMilli(Long.parseLong(flow.substring(0, 8) + flow.substring(9, 13), 16))
                : otherwise.truncatedTo(java.time.temporal.ChronoUnit.MILLIS);
    }
}
