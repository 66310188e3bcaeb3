package io.aion.status.rules.group;

import io.aion.status.board.BoundedMap;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers the unconfirmed outputs that rules resend when they start. Those outputs may already have arrived over the
 * routes of an earlier {@code services.yml}. If a rule has since been inserted into a route or removed from it, the
 * duplicate reaches the receiver under another ID. The receiver uses this class to recognize such a duplicate.
 */
public final class ResentOutputs {

    /** Matches the number of IDs that a receiver remembers. */
    private static final int MAX_IDS = 2_000;

    private final SequencedMap<String, Instance> senderById = new BoundedMap<>(MAX_IDS);

    synchronized void add(Instance sender, List<String> ids) {
        ids.forEach(id -> senderById.putLast(id, sender));
    }

    /** Returns the rule that resent this kanban, or empty if it was not resent. */
    synchronized Optional<Instance> senderOf(String id) {
        return Optional.ofNullable(senderById.get(id));
    }
}
