package io.aion.rules;

import java.util.Map;

/**
 * An alarm that is raised.
 *
 * @param text as in {@code alarm.text}
 * @param since as in {@code alarm.since}
 * @param by the field of {@code by} with its value; empty for a rule without {@code by}
 */
public record RaisedAlarm(String text, String since, Map<String, Object> by) {}
