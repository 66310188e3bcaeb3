package io.aion.send.outgoing;

/**
 * The current state of sending to one device.
 *
 * @param isPaused whether an operator has paused sending
 * @param isBusy whether kanban are in flight
 * @param oldestSentMicros the send time of the oldest kanban in flight, in epoch microseconds; {@link Long#MAX_VALUE} if there is
 *     none or it is unknown
 * @param waitReason the reason why kanban are waiting; empty if they are not
 */
public record DeviceSenderStatus(boolean isPaused, boolean isBusy, long oldestSentMicros, String waitReason) {}
