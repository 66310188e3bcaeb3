package io.aion.broker.dead;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Limits on inspecting dead-lettered or unrouted kanban (messages).
 *
 * @param maxMessages the maximum number of kanban per queue in one list
 * @param maxTotalBytes the maximum size of the bodies in one list. Beyond it, each queue still lists an equal
 *     share of it, and at least one kanban
 * @param maxHeldBytes the size of a queue's bodies at which no further ones are read
 * @param folder where the temporary copies are kept
 * @param confirmTimeout the maximum wait for a publisher confirm
 */
public record DeadLetterSettings(
        int maxMessages, long maxTotalBytes, long maxHeldBytes, Path folder, Duration confirmTimeout) {}
