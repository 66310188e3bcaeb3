package io.aion.rules;

import java.time.ZoneId;

/**
 * The context in which an expression from services.yml is evaluated for one kanban, apart from that kanban's metadata.
 *
 * @param time the kanban's event time, for {@code $now()} and {@code $millis()}
 * @param sender the value of {@code $sender}
 * @param zone the {@code timeZone} of services.yml, or UTC
 * @param budget limits the work that all expressions together may do for the kanban
 */
record ExpressionScope(long time, String sender, ZoneId zone, WorkBudget budget) {}
