package io.aion.broker.explain;

/**
 * A reason why an instance is not running.
 *
 * @param code the kind of cause
 * @param problem one sentence that describes the problem, with names and figures
 * @param advice one sentence that says what to do about it
 */
public record Cause(CauseCode code, String problem, String advice) {}
