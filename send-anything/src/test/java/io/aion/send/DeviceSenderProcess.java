package io.aion.send;

import io.aion.send.outgoing.DeviceSenders;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** edge-1's sending side as a process of its own, which a test can kill. Arguments: RabbitMQ's address, the port, AION_HOME. */
public final class DeviceSenderProcess {

    private DeviceSenderProcess() {}

    public static void main(String[] args) throws InterruptedException {
        try (DeviceSenders senders = DeviceParts.sending(args[0], Path.of(args[2]), Integer.parseInt(args[1]))) {
            new CountDownLatch(1).await();
            throw new IllegalStateException("never reached: " + senders.waitReasons());
        }
    }
}
