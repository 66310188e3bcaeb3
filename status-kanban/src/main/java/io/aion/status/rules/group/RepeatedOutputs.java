package io.aion.status.rules.group;

import io.aion.status.board.Recent;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The unconfirmed outputs that rules have found at their start, and send again. They may have arrived by the routes of an earlier file. */
public final class RepeatedOutputs {

    /** A receiver remembers no more ids either. */
    private static final int REMEMBERED = 2_000;

    private final SequencedMap<String, Instance> senders = new Recent<>(REMEMBERED);

    synchronized void add(Instance sender, List<String> ids) {
        ids.forEach(id -> senders.putLast(id, sender));
    }

    /** Empty for a kanban that is not repeated. */
    synchronized Optional<Instance> senderOf(String id) {
        return Optional.ofNullable(senders.get(id));
    }
}
