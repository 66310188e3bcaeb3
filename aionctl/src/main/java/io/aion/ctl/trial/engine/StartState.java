package io.aion.ctl.trial.engine;

import io.aion.rules.StateEntry;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/** What the rules of a device remembered at one moment. */
public record StartState(Instant at, Map<Instance, OfRule> rules) {

    /** Of rules without a past. */
    public static final StartState NONE = new StartState(Instant.EPOCH, Map.of());

    /**
     * The state of one instance.
     *
     * @param taken by {@code service.number} of a sender: when it sent the last kanban that has gone into the state
     */
    public record OfRule(String kind, Map<String, StateEntry> entries, Map<String, Instant> taken) {}

    /** Also under its former name. Without entries for a rule that is new, or was of another kind. */
    OfRule of(Microservice service, int number) {
        String kind = service.readyMade().orElseThrow().name();
        return Stream.of(service.name(), service.renamedFrom())
                .flatMap(name -> Stream.ofNullable(rules.get(new Instance(name, number))))
                .filter(state -> state.kind().equals(kind))
                .findFirst()
                .orElse(new OfRule(kind, Map.of(), Map.of()));
    }

    /** Whether the instance had handled this kanban by then. One that still waited in its queue is older than the state, but not in it. */
    boolean includes(Instance receiver, Finished kanban) {
        if (rules.isEmpty()) {
            return false;
        }
        String sender = kanban.sender().service() + "." + kanban.sender().number();
        return !kanban.at()
                .isAfter(rules.get(receiver) instanceof OfRule its ? its.taken().getOrDefault(sender, at) : at);
    }
}
