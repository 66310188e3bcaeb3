package io.aion.status.cycle;

import java.util.Locale;

/**
 * The reason why a microservice missed its cycle, the fixed period in which it must send or handle a kanban (message).
 * The first four causes are derived from the times in the kanban log. The last two override them if the measured
 * {@link ProcessWaits} explain the delay.
 */
public enum DelayCause {
    /** The kanban took too long to get from its sender to the handler. */
    QUEUE,
    /** The handler took too long for this kanban or for earlier ones. */
    HANDLER,
    /** A microservice that sends on its own timer (a source) sent late. */
    PROGRAM,
    /** The instance sent or handled nothing for more than a second. */
    STANDSTILL,
    /** The program was ready to run, but no CPU core was free. */
    CORE,
    /** The garbage collector had paused the program. */
    COLLECTOR;

    /** Returns the name used in the API and in metrics. */
    public String apiName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
