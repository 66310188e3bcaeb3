package io.aion.send.api;

import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.send.transfer.Transfer;
import io.aion.send.transfer.Transfers;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the status of the transfers to and from each device, including why kanban are waiting.
 *
 * @param deviceNames provides the device names in services.yml
 * @param queueCounter returns the number of kanban in the given queues, or empty if unknown
 */
public record TransferList(
        Supplier<Set<String>> deviceNames,
        DeviceSenders senders,
        Transfers transfers,
        Function<Collection<String>, Optional<Long>> queueCounter) {

    /**
     * The status of a device to which this device sends nothing: not paused, not busy, and without a reason to wait.
     */
    private static final DeviceSenderStatus NO_SENDER = new DeviceSenderStatus(false, false, Long.MAX_VALUE, "");

    /**
     * The transfer status of another device.
     *
     * @param state {@code paused}, {@code waiting}, {@code crossing} (data is being transferred) or {@code idle}; the
     *     first that applies
     * @param why the reason why kanban are waiting; empty if none are waiting
     * @param queued number of kanban that the device has not accepted yet; null if unknown
     * @param limit maximum bytes per second sent to the device; null for no limit
     * @param rate bytes per second in both directions, over the last few seconds
     * @param transfers the transfers in progress, oldest first
     */
    public record DeviceView(
            String device,
            String state,
            String why,
            @Nullable Long queued,
            @Nullable Long limit,
            long rate,
            List<TransferView> transfers) {}

    /**
     * A kanban whose files are being transferred.
     *
     * @param kanban the kanban's ID
     * @param flow the flow ID; empty if the sender's AION version does not transmit it
     * @param service the target microservice. If the receiving device chooses the target by the sender's name, this is
     *     the sending microservice
     * @param number the instance number
     * @param direction {@code out} if this device sends, {@code in} if it receives
     * @param files number of files; 0 while unknown
     * @param bytes total size of the files
     * @param done number of bytes sent or received so far
     * @param rate bytes per second, over the last few seconds
     * @param left estimated remaining time in seconds; null if unknown
     * @param since the start time
     * @param why the reason why the transfer is waiting; empty if it is not
     */
    public record TransferView(
            String kanban,
            String flow,
            String service,
            int number,
            String direction,
            int files,
            long bytes,
            long done,
            long rate,
            @Nullable Long left,
            Instant since,
            String why) {}

    /** Returns the devices in services.yml and any others that are sending files, sorted by name. */
    public List<DeviceView> listDevices() {
        Map<String, DeviceSenderStatus> senderStatuses = senders.statuses();
        Map<String, List<String>> queues = senders.queues();
        Map<String, DeviceTraffic> traffic = transfers.all();
        Set<String> names = new TreeSet<>(deviceNames.get());
        traffic.forEach((name, deviceTraffic) -> {
            // Only a limited number of devices is tracked. The others share one entry with an empty name.
            if (!name.isEmpty() && !deviceTraffic.transfers().isEmpty()) {
                names.add(name);
            }
        });
        return names.stream()
                .map(name -> toDeviceView(
                        name,
                        senderStatuses.getOrDefault(name, NO_SENDER),
                        queues.getOrDefault(name, List.of()),
                        traffic.getOrDefault(name, new DeviceTraffic())))
                .toList();
    }

    private DeviceView toDeviceView(
            String name, DeviceSenderStatus status, List<String> queues, DeviceTraffic traffic) {
        List<TransferView> activeTransfers = traffic.transfers().stream()
                .map(entry -> toTransferView(entry, status.waitReason()))
                .toList();
        boolean isBusy = status.isBusy() || !activeTransfers.isEmpty() || traffic.bytesPerSecond() > 0;
        return new DeviceView(
                name,
                status.isPaused()
                        ? "paused"
                        : !status.waitReason().isEmpty() ? "waiting" : isBusy ? "crossing" : "idle",
                status.waitReason(),
                queues.isEmpty() ? Long.valueOf(0) : queueCounter.apply(queues).orElse(null),
                traffic.rateLimit() == 0 ? null : traffic.rateLimit(),
                traffic.bytesPerSecond(),
                activeTransfers);
    }

    private static TransferView toTransferView(Transfer transfer, String deviceWaitReason) {
        Transfer.Identity identity = transfer.identity();
        long rate = transfer.bytesPerSecond();
        long remainingBytes = Math.max(0, transfer.totalBytes() - transfer.transferredBytes());
        return new TransferView(
                identity.kanbanId(),
                identity.flowId(),
                identity.service(),
                identity.instanceNumber(),
                identity.isOutgoing() ? "out" : "in",
                transfer.fileCount(),
                transfer.totalBytes(),
                transfer.transferredBytes(),
                rate,
                // The remaining seconds, rounded up.
                rate == 0 ? null : (remainingBytes + rate - 1) / rate,
                identity.startedAt(),
                transfer.isInterrupted() ? deviceWaitReason : transfer.waitReason());
    }
}
