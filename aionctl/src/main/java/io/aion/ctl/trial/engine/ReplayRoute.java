package io.aion.ctl.trial.engine;

import io.aion.catalog.Trait;
import io.aion.ctl.CommandFailedException;
import io.aion.services.Microservice;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The route of a replay. A replay sends logged kanban again to selected live microservices, called the targets.
 *
 * @param sources the microservices whose recorded outputs are replayed, in pipeline order
 * @param intermediates the rules and programs between sources and targets, which run as separate copies
 */
public record ReplayRoute(List<String> sources, List<String> intermediates) {

    /**
     * Finds the route to the targets.
     *
     * @throws CommandFailedException if a target is unsuitable, for example because its outputs would reach other live microservices
     */
    public static ReplayRoute to(Set<String> targets, Wiring wiring) {
        targets.forEach(name -> validateTarget(wiring.file().microservice(name).orElseThrow(), targets, wiring));
        // A schedule has no senders, so it counts as a source and its logged outputs are used.
        Predicate<String> isIntermediate = name -> !targets.contains(name)
                && wiring.canRun(name)
                && !wiring.senders(name).isEmpty();
        Set<String> upstream = new HashSet<>(wiring.upstream(targets, isIntermediate));
        upstream.removeAll(targets);
        List<String> upstreamInOrder =
                wiring.topologicalOrder().stream().filter(upstream::contains).toList();
        return new ReplayRoute(
                upstreamInOrder.stream().filter(isIntermediate.negate()).toList(),
                upstreamInOrder.stream().filter(isIntermediate).toList());
    }

    /**
     * Throws {@link CommandFailedException} if an intermediate rule emits a kanban for each input, and remembers field
     * values from earlier inputs. Call this method when no snapshot of the rules' state is usable. The remembered
     * values may be older than the log, so only a snapshot can restore them.
     */
    public void requireNoRememberedFields(Wiring wiring) {
        for (String name : intermediates) {
            if (wiring.keepsState(name)
                    && wiring.file().microservice(name).orElseThrow().has(Trait.HANDS_ON_EACH)) {
                throw CommandFailedException.refused(
                        "nothing was sent: AION does not know which field values the rule " + name
                                + " had stored at the start of the time range. The replay could therefore overwrite correct data with wrong results. Use a later"
                                + " --since");
            }
        }
    }

    /**
     * Returns a warning about what happens when a target handles the same kanban a second time.
     *
     * @param endsNow whether the time range ends with the newest kanban
     */
    public static String warningFor(Microservice target, boolean endsNow) {
        Map<String, Object> settings = target.settings();
        if (!target.has(Trait.WRITES_ROWS) || !settings.containsKey("table")) {
            return target.name() + " will process these kanban a second time, and repeat any side effects.";
        }
        if (!settings.containsKey("key")) {
            return target.name() + " has no 'key' setting, so rows that are already in the table "
                    + settings.get("table") + " will be duplicated. Delete the rows of this time range first.";
        }
        return target.name() + " replaces existing table rows that have the same key (" + settings.get("key")
                + "). If a newer kanban "
                + (endsNow
                        ? "updates one of these rows during the replay"
                        : "(after --until) has updated one of these rows")
                + ", the replay overwrites the row with the older value.";
    }

    private static void validateTarget(Microservice target, Set<String> targets, Wiring wiring) {
        String name = target.name();
        // A target is the live microservice, so its outputs really reach its receivers. "_ -> false" selects only
        // direct receivers.
        Set<String> receivers = wiring.downstream(Set.of(name), _ -> false);
        receivers.removeAll(targets);
        // The connector "lines" also writes to a machine.
        if (target.has(Trait.REACHES_MACHINE) || target.isKind("lines")) {
            throw CommandFailedException.refused(
                    name + " writes to a machine (such as a PLC), so it can't be the target of a replay");
        }
        if (!receivers.isEmpty()) {
            throw CommandFailedException.refused(name + " would forward the kanban to " + String.join(", ", receivers)
                    + ", which --to does not list. In --to, list only the final microservices of the pipeline. The replay runs temporary copies of"
                    + " the rules and programs before them. If the live " + name
                    + " must process the kanban too, also list every microservice downstream of it");
        }
        if (target.isRule() || wiring.senders(name).isEmpty()) {
            throw CommandFailedException.refused(
                    name
                            + (target.isRule()
                                    ? " is a rule, so it can't be the target of a replay. In --to, list the microservice that stores or uses the results"
                                    : " receives no kanban from any microservice on this device, so there is nothing to replay to it"));
        }
    }
}
