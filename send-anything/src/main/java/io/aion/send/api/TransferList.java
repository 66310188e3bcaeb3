package io.aion.send.api;

import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.Traffic;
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

/** Builds the status of the transfers to and from each device, including why kanban are waiting. */
public final class TransferList {

    /**
     * The status of a device to which this device sends nothing: not paused, not busy, and without a reason to wait.
     */
    private static final DeviceSenderStatus NO_SENDER = new DeviceSenderStatus(false, false, Long.MAX_VALUE, "");

    private final Supplier<Set<String>> devices;
    private final DeviceSenders senders;
    private final Transfers transfers;
    private final Function<Collection<String>, Optional<Long>> counts;

    /**
     * Creates a list that is computed on demand.
     *
     * @param devices provides the device names in services.yml
     * @param counts returns the number of kanban in the given queues, or empty if unknown
     */
    public TransferList(
            Supplier<Set<String>> devices,
            DeviceSenders senders,
            Transfers transfers,
            Function<Collection<String>, Optional<Long>> counts) {
        this.devices = devices;
        this.senders = senders;
        this.transfers = transfers;
        this.counts = counts;
    }

    /**
     * The transfer status of another device.
     *
     * @param state {@code paused}, {@code waiting}, {@code crossing} (data is being transferred) or {@code idle}; the
     *     first that applies
     * @param why the reason why kanban are waiting; empty if they are not
     * @param queued number of kanban that the device has not accepted yet; null if unknown
     * @param limit maximum bytes per second sent to the device; null for no limit
     * @param rate bytes per second in both directions, over the last few seconds
     * @param transfers the transfers in progress, oldest first
     */
    public record OneDevice(
            String device,
            String state,
            String why,
            @Nullable Long queued,
            @Nullable Long limit,
            long rate,
            List<OneTransfer> transfers) {}

    /**
     * A kanban whose files are being transferred.
     *
     * @param kanban the kanban's ID
     * @param flow the flow ID; empty if an older AION is sending
     * @param service the target microservice, or the sending one if the receiver derives the target from it
     * @param number the instance number
     * @param direction {@code out} if this device sends, {@code in} if it receives
     * @param files number of files; 0 while unknown
     * @param bytes total size of the files
     * @param done bytes sent or received so far
     * @param rate bytes per second, over the last few seconds
     * @param left estimated seconds remaining; null if unknown
     * @param since the start time
     * @param why the reason why the transfer is waiting; empty if it is not
     */
    public record OneTransfer(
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
    public List<OneDevice> all() {
        Map<String, DeviceSenderStatus> sending = senders.statuses();
        Map<String, List<String>> queues = senders.queues();
        Map<String, Traffic> traffic = transfers.all();
        Set<String> names = new TreeSet<>(devices.get());
        traffic.forEach((name, usage) -> {
            // Only a limited number of devices is tracked. The others share one entry with an empty name.
            if (!name.isEmpty() && !usage.transfers().isEmpty()) {
                names.add(name);
            }
        });
        return names.stream()
                .map(name -> device(
                        name,
                        sending.getOrDefault(name, NO_SENDER),
                        queues.getOrDefault(name, List.of()),
                        traffic.getOrDefault(name, new Traffic())))
                .toList();
    }

    private OneDevice device(String name, DeviceSenderStatus status, List<String> queues, Traffic traffic) {
        List<OneTransfer> active = traffic.transfers().stream()
                .map(entry -> transfer(entry, status.why()))
                .toList();
        boolean busy = status.busy() || !active.isEmpty() || traffic.rate() > 0;
        return new OneDevice(
                name,
                status.paused() ? "paused" : !status.why().isEmpty() ? "waiting" : busy ? "crossing" : "idle",
                status.why(),
                queues.isEmpty() ? Long.valueOf(0) : counts.apply(queues).orElse(null),
                traffic.limit() == 0 ? null : traffic.limit(),
                traffic.rate(),
                active);
    }

    private static OneTransfer transfer(Transfer transfer, String deviceReason) {
        Transfer.Identity identity = transfer.identity();
        long rate = transfer.rate();
        long missing = Math.max(0, transfer.bytes() - transfer.transferred());
        return new OneTransfer(
                identity.kanban(),
                identity.flow(),
                identity.service(),
                identity.number(),
                identity.out() ? "out" : "in",
                transfer.files(),
                transfer.bytes(),
                transfer.transferred(),
                rate,
                // The remaining seconds, rounded up.
                rate == 0 ? null : (missing + rate - 1) / rate,
                identity.since(),
                transfer.isInterrupted() ? deviceReason : transfer.waitReason());
    }
}
