package io.aion.send.incoming;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers why each host was refused. A refused host retries every few seconds, but the same reason should be logged
 * only once.
 */
final class RefusedHosts {

    /** The maximum number of remembered hosts, which equals the maximum number of devices in services.yml. */
    private static final int MAX_HOSTS = 1_000;

    private final SequencedMap<String, String> reasonByHost = new LinkedHashMap<>();

    /**
     * Records a refusal, and returns whether its reason differs from the host's previous one.
     *
     * @param remoteAddress the peer's address and port
     */
    synchronized boolean shouldLog(String remoteAddress, String reason) {
        String previousReason = reasonByHost.put(hostOf(remoteAddress), reason);
        if (reasonByHost.size() > MAX_HOSTS) {
            reasonByHost.pollFirstEntry();
        }
        return !reason.equals(previousReason);
    }

    /** Forgets a host's refusal after a successful connection. */
    synchronized void forget(String remoteAddress) {
        reasonByHost.remove(hostOf(remoteAddress));
    }

    /** Strips the port, which differs for each connection. */
    private static String hostOf(String remoteAddress) {
        return remoteAddress.substring(0, Math.max(0, remoteAddress.lastIndexOf(':')));
    }
}
