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

    private final SequencedMap<String, String> reasons = new LinkedHashMap<>();

    /**
     * Records a refusal, and returns whether its reason differs from the host's previous one.
     *
     * @param remote the peer's address and port
     */
    synchronized boolean shouldLog(String remote, String reason) {
        String before = reasons.put(host(remote), reason);
        if (reasons.size() > MAX_HOSTS) {
            reasons.pollFirstEntry();
        }
        return !reason.equals(before);
    }

    /** Forgets a host's refusal after a successful connection. */
    synchronized void accepted(String remote) {
        reasons.remove(host(remote));
    }

    /** Strips the port, which differs for each connection. */
    private static String host(String remote) {
        return remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
    }
}
