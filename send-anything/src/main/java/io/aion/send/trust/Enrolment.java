package io.aion.send.trust;

import io.aion.fleet.workers.MasterLink;
import io.aion.fleet.workers.ServiceBrokerClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Enrols this device as a worker, if it was cloned from a disk image that contains an invitation code. A worker is a
 * device that another one, its master, manages. This device keeps asking to join until the master admits it, and then
 * adopts the name that the master has assigned.
 */
public final class Enrolment implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Enrolment.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    private final String invitationCode;
    private final TrustedSockets sockets;
    private final ServiceBrokerClient broker;
    private final MasterLink masterLink;
    private final Runnable onJoined;
    private final Thread thread = Thread.ofVirtual().name("enrolment").unstarted(this::run);

    /**
     * Creates an enrolment.
     *
     * @param onJoined opens the port for other devices
     */
    public Enrolment(
            String invitationCode,
            TrustedSockets sockets,
            ServiceBrokerClient broker,
            MasterLink masterLink,
            Runnable onJoined) {
        this.invitationCode = invitationCode;
        this.sockets = sockets;
        this.broker = broker;
        this.masterLink = masterLink;
        this.onJoined = onJoined;
    }

    /** Starts enrolling in the background. Does nothing without an invitation, or if this device has a master. */
    public void start() {
        thread.start();
    }

    private void run() {
        String lastError = "";
        try {
            while (!invitationCode.isEmpty() && sockets.masterChoice().master().isEmpty()) {
                try {
                    join();
                } catch (IOException | IllegalArgumentException e) {
                    if (!e.toString().equals(lastError)) {
                        LOG.warn(
                                "this device could not join its master using the invitation in aion.send-anything.invitation: {}",
                                e.getMessage());
                    }
                    lastError = e.toString();
                    Thread.sleep(RETRY_INTERVAL);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("AION ends");
        }
    }

    /**
     * Joins the master, and applies an empty services.yml with the assigned device name. The master is recorded last,
     * so that an interrupted enrolment is repeated in full.
     */
    private void join() throws IOException, InterruptedException {
        TrustedDevice master = sockets.joiner().join(invitationCode, Set.of());
        broker.apply(
                master.name(),
                "deviceName: " + JsonMapper.shared().writeValueAsString(master.knownAs()) + "\nmicroservices: {}\n");
        onJoined.run();
        masterLink.setManagedBy(master.name(), true);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
