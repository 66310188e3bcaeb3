package io.aion.send.incoming;

import io.aion.kanbanpb.devices.SendKanban;
import io.aion.send.files.OriginalFileReceiver;
import io.aion.send.transfer.Traffic;
import io.aion.send.transfer.Transfer;
import io.aion.services.Device;

/**
 * Reports the progress of a transfer from a device that runs aion-core, the original AION.
 *
 * @param traffic the statistics for that device
 */
record OriginalIncomingTransfer(Traffic traffic, Transfer transfer) {

    /**
     * Creates the progress report. It looks up the sender's name by its address, because aion-core sends no name. If
     * services.yml has no such device, the address serves as the name.
     */
    static OriginalIncomingTransfer of(
            ReceiverContext context, LocalDevice local, String remote, String id, SendKanban message) {
        String from = local.file().devices().values().stream()
                .filter(device -> device.addr().equals(remote))
                .map(Device::name)
                .findFirst()
                .orElse(remote);
        // The kanban starts a new flow, so its ID is also the flow's ID. False marks the transfer as incoming.
        Transfer.Identity identity = new Transfer.Identity(
                id,
                id,
                message.getNextService(),
                message.getNextNumber(),
                false,
                context.clock().instant());
        return new OriginalIncomingTransfer(context.transfers().traffic(from), new Transfer(identity));
    }

    /** Records received bytes. */
    void recordBytes(int bytes, OriginalFileReceiver files) {
        traffic.received(bytes);
        if (files.files() > 0) {
            transfer.setSize(files.files(), files.bytes());
            transfer.transferred(files.receivedBytes());
            traffic.begin(transfer);
        }
    }

    void end() {
        traffic.end(transfer);
    }
}
