package io.aion.send.outgoing;

/**
 * The current state of sending to one device.
 *
 * @param paused whether an operator has paused sending
 * @param busy whether kanban are in flight
 * @param oldest the send time of the oldest kanban in flight, in epoch microseconds; {@link Long#MAX_VALUE} if there is
 *     none or it is unknown
 * @param why the reason why kanban are waiting; empty if they are not
 */
public record DeviceSenderStatus(boolean paused, boolean busy, long oldest, String why) {}
