package io.aion.send.outgoing;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.sending.KanbanSender;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.transfer.PausedDevices;
import io.aion.send.transfer.Transfers;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Manages a {@link DeviceSender} for each device in services.yml that kanban can be sent to. */
public final class DeviceSenders implements AutoCloseable {

    private final DeviceSockets sockets;
    private final DeviceSenderSettings settings;
    private final Function<String, Runnable> onAcceptedFactory;
    private final BrokerConnection consumerConnection;
    private final BrokerConnection deadLetterConnection;
    /** Publishes undeliverable kanban to the dead-letter queue. */
    private final KanbanSender deadLetterSender;

    private final OutgoingTransfers.FileSources fileSources;
    private final Clock clock;
    private final Transfers transfers;
    private final PausedDevices pausedDevices;
    private final RedeliveryMemory redeliveries;
    private final Map<String, DeviceSender> senders = new LinkedHashMap<>();
    private String ownName = "";
    private volatile @Nullable ServicesFile servicesFile;
    private boolean closed;
    private ReverseConnections reverseConnections;

    /**
     * Creates an instance without senders.
     *
     * @param sockets opens connections to other devices
     * @param home {@code AION_HOME}, which holds the files of kanban
     * @param cache the cache that holds payloads
     * @param transfers records the traffic
     * @param onAcceptedFactory returns, for a device name, the callback to run for each accepted kanban
     */
    public DeviceSenders(
            BrokerAddress address,
            DeviceSockets sockets,
            DeviceSenderSettings settings,
            Path home,
            CacheSettings cache,
            Clock clock,
            Transfers transfers,
            Function<String, Runnable> onAcceptedFactory) {
        fileSources = new OutgoingTransfers.FileSources(home.resolve("Data"), home, Cache.at(cache));
        this.sockets = sockets;
        this.settings = settings;
        this.onAcceptedFactory = onAcceptedFactory;
        this.clock = clock;
        this.transfers = transfers;
        redeliveries = new RedeliveryMemory(settings.window());
        pausedDevices = new PausedDevices(home.resolve("devices").resolve("paused"));
        // An empty pool stands in until useReverseConnections is called.
        reverseConnections = new ReverseConnections(0, clock);
        consumerConnection = BrokerConnection.open(address, "send-anything receive");
        deadLetterConnection = BrokerConnection.open(address, "send-anything park");
        deadLetterSender = KanbanSender.open(
                deadLetterConnection, SenderSettings.DEFAULT.withInFlight(1).withWaitForExchange(true), clock);
    }

    /** Enables sending over connections that other devices have opened. Call this before {@link #update}. */
    public synchronized void useReverseConnections(ReverseConnections connections) {
        reverseConnections = connections;
    }

    /**
     * Starts and stops senders to match a services.yml. Senders to unchanged devices keep their connections.
     *
     * @param deviceName this device's name
     */
    public synchronized void update(ServicesFile file, String deviceName) {
        if (closed) {
            return;
        }
        this.servicesFile = file;
        Map<String, Peer> peers = Peer.of(file);
        boolean isRenamed = !deviceName.equals(ownName);
        ownName = deviceName;
        // Collect and remove the senders whose device has changed, or all of them if this device was renamed.
        List<DeviceSender> outdatedSenders = new ArrayList<>();
        senders.values().removeIf(sender -> {
            boolean isUnchanged =
                    !isRenamed && sender.peer().equals(peers.get(sender.peer().name()));
            return !isUnchanged && outdatedSenders.add(sender);
        });
        outdatedSenders.forEach(DeviceSender::close);
        file.devices().forEach((device, entry) -> transfers.traffic(device).setRateLimit(entry.maxRate()));
        peers.forEach((device, peer) -> senders.computeIfAbsent(device, _ -> startSender(peer)));
    }

    private DeviceSender startSender(Peer peer) {
        DeviceSenderContext context = new DeviceSenderContext(
                peer,
                ownName,
                settings,
                transfers.traffic(peer.name()),
                consumerConnection,
                deadLetterSender,
                fileSources,
                sockets,
                reverseConnections,
                () -> Objects.requireNonNull(servicesFile),
                redeliveries,
                clock);
        DeviceSender sender =
                new DeviceSender(context, pausedDevices.isPaused(peer.name()), onAcceptedFactory.apply(peer.name()));
        sender.start();
        return sender;
    }

    /** Returns the status of each sender, by device name. */
    public synchronized Map<String, DeviceSenderStatus> statuses() {
        Map<String, DeviceSenderStatus> statuses = new TreeMap<>();
        senders.forEach((device, sender) -> statuses.put(device, sender.status()));
        return statuses;
    }

    /** Returns why kanban are waiting, by device name. The reason is empty while sending works. */
    public Map<String, String> waitReasons() {
        Map<String, String> reasons = new TreeMap<>();
        statuses().forEach((device, status) -> reasons.put(device, status.waitReason()));
        return reasons;
    }

    /** Returns the names of the outgoing queues, by device name. */
    public synchronized Map<String, List<String>> queues() {
        Map<String, List<String>> queueNames = new TreeMap<>();
        senders.forEach((device, sender) -> queueNames.put(
                device,
                sender.peer().queues().stream()
                        .map(Peer.DeviceQueue::queue)
                        .distinct()
                        .toList()));
        return queueNames;
    }

    /**
     * Pauses or resumes sending to a device. The setting survives a restart.
     *
     * @return false if there is no sender for that device
     * @throws IOException if the setting cannot be stored, in which case nothing changes
     */
    public synchronized boolean setPaused(String device, boolean paused) throws IOException {
        DeviceSender sender = senders.get(device);
        if (sender == null) {
            return false;
        }
        pausedDevices.setPaused(device, paused);
        sender.setPaused(paused);
        return true;
    }

    /** Cancels a transfer, and moves its kanban to the dead-letter queue. */
    public CancelResult cancel(String device, String kanbanId) throws InterruptedException {
        DeviceSender sender;
        synchronized (this) {
            sender = senders.get(device);
        }
        return sender == null ? CancelResult.UNKNOWN : sender.cancel(kanbanId);
    }

    /** Closes all connections. Unanswered kanban return to their queues. */
    @Override
    public synchronized void close() {
        closed = true;
        senders.values().forEach(DeviceSender::close);
        senders.clear();
        deadLetterSender.close();
        deadLetterConnection.close();
        consumerConnection.close();
        fileSources.cache().close();
    }
}
