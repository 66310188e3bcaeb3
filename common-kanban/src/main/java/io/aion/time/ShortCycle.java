package io.aion.time;

/**
 * Defines which cycles are short. A microservice's {@code cycle} is the period within which it must handle each kanban.
 * AION's service broker and the client both use low-latency settings for a short cycle.
 */
public final class ShortCycle {

    /**
     * The longest cycle that counts as short. In such a cycle, waking a thread or waiting for a CPU core takes a
     * significant part of the time.
     */
    public static final long MAX_MICROS = 10_000;

    private ShortCycle() {}
}
