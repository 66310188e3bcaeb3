package io.aion.send.incoming;

import io.aion.send.files.IncomingFileStore;
import io.aion.send.transfer.Transfers;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The resources that all incoming connections share, for both AION's protocol and aion-core's.
 *
 * @param localDevice this device's configuration; empty without a valid services.yml
 * @param publishers publish kanban to RabbitMQ
 * @param refusedHosts suppresses repeated log messages about refusals
 * @param transfers records the traffic
 * @param onConfirmed runs for each confirmed kanban that is not a duplicate
 */
record ReceiverContext(
        Supplier<Optional<LocalDevice>> localDevice,
        QueuePublishers publishers,
        IncomingFileStore fileStore,
        RefusedHosts refusedHosts,
        Transfers transfers,
        Runnable onConfirmed,
        Clock clock) {}
