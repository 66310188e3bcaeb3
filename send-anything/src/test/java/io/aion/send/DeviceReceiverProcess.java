package io.aion.send;

import io.aion.send.incoming.DeviceReceiver;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * edge-2's receiver as a process of its own, which a test can kill. Arguments: RabbitMQ's address, the port, AION_HOME.
 */
public final class DeviceReceiverProcess {

    private DeviceReceiverProcess() {}

    public static void main(String[] args) throws InterruptedException {
        try (DeviceReceiver receiver =
                DeviceParts.receive(args[0], Integer.parseInt(args[1]), "edge-2", Path.of(args[2]), 0)) {
            new CountDownLatch(1).await();
            throw new IllegalStateException("never reached: " + receiver.portError());
        }
    }
}
