package io.aion.send.outgoing;

import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.services.ServicesFile;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * The resources that all connections to one other device share.
 *
 * @param ownName this device's name
 * @param traffic the statistics and rate limit for the device
 * @param consumerConnection the RabbitMQ connection for consuming
 * @param deadLetterSender publishes to the dead-letter queue
 * @param fileSources the locations of files and payloads
 * @param sockets opens connections
 * @param reverseConnections the connections that other devices have opened
 * @param servicesFile provides the current services.yml
 * @param redeliveries recognizes kanban that RabbitMQ redelivers
 */
record DeviceSenderContext(
        Peer peer,
        String ownName,
        DeviceSenderSettings settings,
        DeviceTraffic traffic,
        BrokerConnection consumerConnection,
        KanbanSender deadLetterSender,
        OutgoingTransfers.FileSources fileSources,
        DeviceSockets sockets,
        ReverseConnections reverseConnections,
        Supplier<ServicesFile> servicesFile,
        RedeliveryMemory redeliveries,
        Clock clock) {}
