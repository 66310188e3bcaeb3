package io.aion.rules;

import java.time.ZoneId;

/**
 * What an expression knows beside the metadata.
 *
 * @param time the kanban's own time, for {@code $now()} and {@code $millis()}
 * @param sender for {@code $sender}
 * @param zone the file's {@code timeZone}, or UTC
 * @param budget counts the steps of all expressions for the kanban
 */
record Scope(long time, String sender, ZoneId zone, Budget budget) {}
