package io.aion.send.incoming;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Why the connections of other hosts are refused. A refused device tries again every few seconds, which is worth one line in the log. */
final class RefusedHosts {

    /** As many as a services.yml may have devices. */
    private static final int HOSTS = 1_000;

    private final SequencedMap<String, String> known = new LinkedHashMap<>();

    /**
     * Whether a refusal is the first one of a host, or the first one for that reason since it was let in.
     *
     * @param remote address and port of the other side
     */
    synchronized boolean shouldLog(String remote, String reason) {
        String before = known.put(host(remote), reason);
        if (known.size() > HOSTS) {
            known.pollFirstEntry();
        }
        return !reason.equals(before);
    }

    /** A connection from there is in use. */
    synchronized void accepted(String remote) {
        known.remove(host(remote));
    }

    /** Each connection has a port of its own. */
    private static String host(String remote) {
        return remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
    }
}
