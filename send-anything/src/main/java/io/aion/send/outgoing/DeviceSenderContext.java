package io.aion.send.outgoing;

import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.transfer.Traffic;
import io.aion.services.ServicesFile;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * What the connections to one other device share.
 *
 * @param ownName of this device
 * @param traffic with the device
 * @param connection to read
 * @param parker sends to {@code dead}
 * @param files where those are that kanban name
 * @param sockets opens connections
 * @param reverseConnections those that other devices have opened
 * @param file of this device, as it is now
 * @param redeliveries recognises kanban that RabbitMQ delivers again
 */
record DeviceSenderContext(
        Peer peer,
        String ownName,
        DeviceSenderSettings settings,
        Traffic traffic,
        BrokerConnection connection,
        KanbanSender parker,
        OutgoingTransfers.FileSources files,
        DeviceSockets sockets,
        ReverseConnections reverseConnections,
        Supplier<ServicesFile> file,
        RedeliveryMemory redeliveries,
        Clock clock) {}
