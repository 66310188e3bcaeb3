package io.aion.broker.explain;

/**
 * A reason why an instance is not running.
 *
 * @param code the kind of cause
 * @param problem a short text that describes the problem, with names and figures
 * @param advice a short text that says what to do about it
 */
public record Cause(CauseCode code, String problem, String advice) {}
