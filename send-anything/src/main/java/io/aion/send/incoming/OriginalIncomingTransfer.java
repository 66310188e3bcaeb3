package io.aion.send.incoming;

import io.aion.kanbanpb.devices.SendKanban;
import io.aion.send.files.OriginalFileReceiver;
import io.aion.send.transfer.DeviceTraffic;
import io.aion.send.transfer.Transfer;
import io.aion.services.Device;

/**
 * Reports the progress of a transfer from a device that runs aion-core, the original AION.
 *
 * @param traffic the statistics for that device
 */
record OriginalIncomingTransfer(DeviceTraffic traffic, Transfer transfer) {

    /**
     * Creates the progress report. It looks up the sender's name by its address, because aion-core sends no name. If
     * services.yml has no such device, the address serves as the name.
     */
    static OriginalIncomingTransfer of(
            ReceiverContext context, LocalDevice localDevice, String remoteHost, String kanbanId, SendKanban message) {
        String senderName = localDevice.servicesFile().devices().values().stream()
                .filter(device -> device.addr().equals(remoteHost))
                .map(Device::name)
                .findFirst()
                .orElse(remoteHost);
        // The kanban starts a new flow, so its ID is also the flow's ID. False marks the transfer as incoming.
        Transfer.Identity identity = new Transfer.Identity(
                kanbanId,
                kanbanId,
                message.getNextService(),
                message.getNextNumber(),
                false,
                context.clock().instant());
        return new OriginalIncomingTransfer(context.transfers().traffic(senderName), new Transfer(identity));
    }

    /**
     * Records received bytes. The transfer appears in the traffic statistics once its first file has been announced.
     */
    void recordBytes(int byteCount, OriginalFileReceiver files) {
        traffic.addReceivedBytes(byteCount);
        if (files.fileCount() > 0) {
            transfer.setSize(files.fileCount(), files.announcedBytes());
            transfer.setTransferredBytes(files.receivedBytes());
            traffic.add(transfer);
        }
    }

    void end() {
        traffic.remove(transfer);
    }
}
