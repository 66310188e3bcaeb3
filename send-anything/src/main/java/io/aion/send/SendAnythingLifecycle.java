package io.aion.send;

import io.aion.send.api.TrustController;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.OriginalListener;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.Transfers;
import io.aion.send.trust.OwnAddress;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.SerialScheduler;
import io.aion.spring.ServicesView;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Starts the senders and receivers, and applies changes of services.yml. At shutdown, receivers stop first. */
final class SendAnythingLifecycle implements SmartLifecycle, TrustController.DevicePort {

    private static final Logger LOG = LoggerFactory.getLogger(SendAnythingLifecycle.class);

    /**
     * The time limit for opening the port. A small device needs several seconds to load TLS for the first time, and
     * {@code aionctl} waits for 10 s.
     */
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(8);

    private final ServicesView servicesView;
    private final SendAnythingProperties properties;
    private final LocalDeviceView device;
    private final DeviceSenders senders;
    private final DeviceReceiver receiver;
    /** Receives from devices that run the original AION (aion-core). */
    private final OriginalListener originalListener;

    private final Transfers transfers;
    private final TrustedSockets sockets;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofPlatform().daemon().name("devices-file"));
    private final AtomicBoolean isPortRequested = new AtomicBoolean();
    private volatile boolean running;

    SendAnythingLifecycle(
            SendAnythingProperties properties,
            LocalDeviceView device,
            DeviceSenders senders,
            DeviceReceiver receiver,
            OriginalListener originalListener,
            Transfers transfers,
            TrustedSockets sockets) {
        servicesView = device.servicesView();
        this.properties = properties;
        this.device = device;
        this.senders = senders;
        this.receiver = receiver;
        this.originalListener = originalListener;
        this.transfers = transfers;
        senders.useReverseConnections(receiver.reverseConnections());
        this.sockets = sockets;
    }

    @Override
    public void start() {
        servicesView.reload();
        servicesView.onChange(_ -> applyServicesFile());
        originalListener.start();
        // fileEvery is the interval at which services.yml is checked for changes.
        scheduler.repeat(properties.fileEvery(), this::reloadServicesFile);
        // Sample the byte counts once a second, for the transfer rates.
        scheduler.repeat(Duration.ofSeconds(1), () -> transfers.sample(System.nanoTime()));
        running = true;
    }

    @Override
    public void openAsync() {
        if (isPortRequested.compareAndSet(false, true)) {
            receiver.start();
        }
    }

    @Override
    public TrustController.HostAndPort open() throws IOException {
        openAsync();
        long deadline = System.nanoTime() + OPEN_TIMEOUT.toNanos();
        // The port is 0 until the receiver is listening.
        while (receiver.port() == 0) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("other devices can't reach this device yet (" + receiver.portError()
                        + "); try again in a moment");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return new TrustController.HostAndPort(
                OwnAddress.guess(InetAddress.getByName(properties.listenAddress())), receiver.port());
    }

    /** Returns why the device port is unavailable, or an empty string if it is open or not needed. */
    String portError() {
        return isPortRequested.get() ? receiver.portError() : "";
    }

    /** Applies services.yml if it has changed. */
    @Override
    public void reloadServicesFile() {
        try {
            servicesView.reload();
        } catch (RuntimeException e) {
            LOG.error("could not reload services.yml: {}", e, e);
        }
    }

    private void applyServicesFile() {
        sockets.configure(servicesView.current());
        // Open the port only if some device is allowed to connect. Otherwise the port opens when this device first
        // invites or joins another one.
        if (properties.plainText()
                || !sockets.devices().permits().allowedByDevice().isEmpty()
                || sockets.joiner().admissions().hasValidInvitation()) {
            openAsync();
        }
        if (servicesView.isLoaded()) {
            senders.update(servicesView.current(), device.name());
        }
        // Make the reverse connections match the devices in services.yml.
        receiver.updateDialers();
    }

    @Override
    public void stop() {
        running = false;
        scheduler.close();
        originalListener.close();
        receiver.close();
        senders.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
