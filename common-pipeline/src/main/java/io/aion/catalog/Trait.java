package io.aion.catalog;

/**
 * The capabilities that a ready-made (a microservice that comes with AION) declares in {@code traits} of its
 * {@code settings.json}, written like {@code reaches-machine}.
 */
public enum Trait {
    /**
     * Accesses a machine, such as a PLC, through the settings {@code read} and {@code write}. Sends kanban with the
     * connection key {@code offline} while the machine is unreachable.
     */
    REACHES_MACHINE,
    /** Affects or depends on something outside AION. */
    REACHES_WORLD,
    /** Its output can depend on earlier kanban, even across a restart. */
    KEEPS_STATE,
    /** Can start flows by itself. */
    SOURCE,
    /** Only computes, and runs inside status-kanban instead of as a program. */
    RULE,
    /** Raises and clears alarms, which a screen can list. */
    RAISES_ALARMS,
    /** Emits one kanban for each input, unless its settings have {@code where}. */
    HANDS_ON_EACH,
    /**
     * With the setting {@code table}, inserts a database row for each kanban, or replaces the row that has the same
     * {@code key}.
     */
    WRITES_ROWS,
    /** Its outputs may have payloads, so it needs to know how many microservices read them. */
    SENDS_PAYLOADS,
    /** Downloads models and needs a persistent folder for them. */
    LOADS_MODELS
}
