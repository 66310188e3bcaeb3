package io.aion.send;

import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.OriginalListener;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.transfer.Transfers;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.ServicesView;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Starts both directions, follows the file, and ends taking before sending. */
final class SendAnythingLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(SendAnythingLifecycle.class);

    /** The first time, a small device takes seconds to load what encrypts. {@code aionctl} waits for 10 s. */
    private static final Duration OPEN_WITHIN = Duration.ofSeconds(8);

    private final ServicesView file;
    private final Duration fileEvery;
    private final LocalDeviceView device;
    private final DeviceSenders senders;
    private final DeviceReceiver receiver;
    private final OriginalListener original;
    private final Transfers transfers;
    private final TrustedSockets sockets;
    private final BooleanSupplier expected;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("devices-file").factory());
    private final AtomicBoolean open = new AtomicBoolean();
    private volatile boolean running;

    /** @param expected whether other devices may send already; else their port stays closed until {@link #open} */
    SendAnythingLifecycle(
            LocalDeviceView device,
            Duration fileEvery,
            DeviceSenders senders,
            DeviceReceiver receiver,
            OriginalListener original,
            Transfers transfers,
            TrustedSockets sockets,
            BooleanSupplier expected) {
        file = device.view();
        this.fileEvery = fileEvery;
        this.device = device;
        this.senders = senders;
        this.receiver = receiver;
        this.original = original;
        this.transfers = transfers;
        senders.use(receiver.reverseConnections());
        this.sockets = sockets;
        this.expected = expected;
    }

    @Override
    public void start() {
        file.look();
        file.onChange(_ -> follow());
        original.start();
        scheduler.scheduleWithFixedDelay(this::look, fileEvery.toMillis(), fileEvery.toMillis(), TimeUnit.MILLISECONDS);
        scheduler.scheduleAtFixedRate(() -> transfers.sample(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
        running = true;
    }

    /** Opens the port for other devices, unless it is open, and returns at once. */
    void begin() {
        if (open.compareAndSet(false, true)) {
            receiver.start();
        }
    }

    /**
     * The same, and waits for it.
     *
     * @return its number
     * @throws IOException for a person, if that takes too long
     */
    int open() throws IOException {
        begin();
        long end = System.nanoTime() + OPEN_WITHIN.toNanos();
        while (receiver.port() == 0) {
            if (System.nanoTime() - end > 0) {
                throw new IOException(
                        "other devices can't reach this one yet (" + receiver.fault() + "); try again in a moment");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return receiver.port();
    }

    /** Why other devices can't send, for a person; empty if they can, or if none has joined. */
    String fault() {
        return open.get() ? receiver.fault() : "";
    }

    /** Follows services.yml if it has changed. */
    void look() {
        try {
            file.look();
        } catch (RuntimeException e) {
            // One that is thrown on would end all further looks.
            LOG.error("services.yml can't be followed: {}", e, e);
        }
    }

    private void follow() {
        sockets.follow(file.current());
        if (expected.getAsBoolean() || sockets.joining().admissions().isOpen()) {
            begin();
        }
        if (file.any()) {
            senders.follow(file.current(), device.name());
        }
        receiver.follow();
    }

    @Override
    public void stop() {
        running = false;
        scheduler.shutdownNow();
        original.close();
        receiver.close();
        senders.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
