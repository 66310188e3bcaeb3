package io.aion.ctl.trial.engine;

import io.aion.rules.StateEntry;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A snapshot of the state of a device's rules, such as its alarms. A dry run starts from the snapshot, and replays the
 * logged kanban that the snapshot does not include yet.
 */
public record StartState(Instant takenAt, Map<Instance, RuleInstanceState> rules) {

    /** The state of rules that have not handled any kanban. */
    public static final StartState NONE = new StartState(Instant.EPOCH, Map.of());

    /**
     * The state of one rule instance.
     *
     * @param kind the name of the built-in rule that the instance runs
     * @param lastSentAtBySender for each sender ({@code service.number}), the send time of the last kanban that the
     *     state includes
     */
    public record RuleInstanceState(
            String kind, Map<String, StateEntry> entries, Map<String, Instant> lastSentAtBySender) {}

    /**
     * Finds an instance's state by its current or former name. The state is empty if the rule is new or its kind has
     * changed.
     */
    RuleInstanceState stateOf(Microservice service, int number) {
        String kind = service.readyMade().orElseThrow().name();
        return Stream.of(service.name(), service.renamedFrom())
                .flatMap(name -> Stream.ofNullable(rules.get(new Instance(name, number))))
                .filter(state -> state.kind().equals(kind))
                .findFirst()
                .orElse(new RuleInstanceState(kind, Map.of(), Map.of()));
    }

    /**
     * Returns whether the snapshot already includes a kanban. The snapshot's own time is not enough to decide this: a
     * kanban that was still queued then is older than the snapshot, but not included.
     */
    boolean includes(Instance receiver, OutputKanban kanban) {
        if (rules.isEmpty()) {
            return false;
        }
        String sender = kanban.sender().service() + "." + kanban.sender().number();
        // Compare with the sender's last included kanban. If there is none, compare with the snapshot's time.
        return !kanban.sentAt()
                .isAfter(
                        rules.get(receiver) instanceof RuleInstanceState state
                                ? state.lastSentAtBySender().getOrDefault(sender, takenAt)
                                : takenAt);
    }
}
