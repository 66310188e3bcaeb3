package io.aion.fleet.help;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** The HTTP proxy of a device, as the heartbeat needs it. */
public interface HeartbeatProxy {

    /**
     * Sends a GET to an http or https URL, and follows no redirect.
     *
     * @param within for the connection, and again for the answer
     * @return the status of the answer
     * @throws IOException if no answer comes
     */
    int get(URI url, Duration within) throws IOException;
}
