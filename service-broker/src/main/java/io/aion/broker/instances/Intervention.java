package io.aion.broker.instances;

/**
 * An operator's action on an instance since the last plan. If several actions are pending, the one that is declared
 * last in this enum wins.
 */
public enum Intervention {
    /** The files of a failed program were changed, which cancels its backoff. */
    PROGRAM_CHANGED,
    /** A restart without backoff was requested. */
    RESTART,
    /** A drain was requested, which stops the instance if it was removed from services.yml. */
    DRAIN
}
