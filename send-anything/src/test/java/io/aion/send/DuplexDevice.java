package io.aion.send;

import io.aion.cache.CacheSettings;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.LocalDevice;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.Transfers;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

/** Runs both the senders and the receiver of one device. */
public final class DuplexDevice implements AutoCloseable {

    private final DeviceReceiver receiver;
    private final DeviceSenders senders;

    /** @param port the port on which the device accepts kanban, or 0 if it does not listen */
    DuplexDevice(String name, String amqp, Path home, String services, int port) {
        LocalDevice here = new LocalDevice(name, DeviceParts.file(services));
        receiver = DeviceParts.receiver(amqp, port, here, home, 0);
        senders = DeviceParts.senders(name, amqp, home, CacheSettings.NONE, new Transfers());
        senders.useReverseConnections(receiver.reverseConnections());
        if (port > 0) {
            receiver.start();
        }
        receiver.updateDialers();
        senders.update(here.servicesFile(), name);
    }

    /** Returns the reason why kanban for the device wait, or an empty string while they flow. */
    String fault(String device) {
        return Objects.requireNonNull(senders.waitReasons().get(device));
    }

    /** Returns the listening port, or 0 if the device does not listen. */
    int port() {
        return receiver.port();
    }

    @Override
    public void close() {
        senders.close();
        receiver.close();
    }

    /** Runs the device in a separate process, which a test can kill. Takes the constructor's arguments. */
    public static void main(String[] args) throws InterruptedException {
        try (DuplexDevice device =
                new DuplexDevice(args[0], args[1], Path.of(args[2]), args[3], Integer.parseInt(args[4]))) {
            new CountDownLatch(1).await();
            throw new IllegalStateException("never reached: " + device.receiver.portError());
        }
    }
}
