package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.Wiring;
import io.aion.rules.Limits;
import io.aion.services.Microservice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The microservices that a change of services.yml affects, and their roles in a dry run. A dry run replays logged
 * kanban through the changed pipeline. Affected rules, such as alarms, are built in and always run. Users' programs may
 * have side effects, so they run only if allowed.
 *
 * @param runs the microservices that run in the dry run: changed or requested ones, and the rules downstream of them
 * @param watched the microservices that do not run, but have changed or may receive different kanban
 * @param heldBack the observed programs that would run if the user allowed it
 * @param changed the microservices whose settings or program have changed
 * @param rewired the microservices that have a new incoming route
 */
public record Scope(
        Set<String> runs, Set<String> watched, Set<String> heldBack, Set<String> changed, Set<String> rewired) {

    /**
     * Derives the scope by comparing the old and the new pipeline.
     *
     * @param requested the microservices to include even if they are unchanged
     * @param edited the microservices whose program files have changed
     * @param allowed tests whether the program with a given name may run
     */
    public static Scope of(
            Wiring before, Wiring after, Set<String> requested, Set<String> edited, Predicate<String> allowed) {
        Set<String> heldBack = new LinkedHashSet<>();
        Set<String> changed = new LinkedHashSet<>();
        Set<String> rewired = new LinkedHashSet<>();
        Set<String> runs = new LinkedHashSet<>();
        Set<String> watched = new LinkedHashSet<>();
        for (Microservice service : after.services().values()) {
            Optional<Microservice> old = findOld(before, service);
            String name = service.name();
            if (edited.contains(name)
                    || old.filter(previous -> behaviour(before, previous).equals(behaviour(after, service)))
                            .isEmpty()) {
                changed.add(name);
            }
            if (requested.contains(name) || changed.contains(name)) {
                // A program without senders is a source. It runs only on request, because the log does not contain its
                // input.
                boolean program = after.isProgram(name)
                        && (requested.contains(name) || !after.senders(name).isEmpty());
                if (program && !allowed.test(name)) {
                    heldBack.add(name);
                }
                (after.isRule(name) || (program && allowed.test(name)) ? runs : watched).add(name);
            }
            // If the routes have changed, observe the old and the new receivers. "_ -> false" selects only direct
            // receivers.
            if (old.filter(previous -> !previous.nextService().equals(service.nextService()))
                    .isPresent()) {
                watched.addAll(after.downstream(Set.of(service.name()), _ -> false));
                watched.addAll(before.downstream(Set.of(old.get().name()), _ -> false));
                after.downstream(Set.of(name), _ -> false).stream()
                        .filter(next -> !before.senders(next).contains(old.get().name()))
                        .forEach(rewired::add);
            }
        }
        Set<String> removed = new LinkedHashSet<>(before.services().keySet());
        after.services().values().forEach(service -> removed.removeAll(List.of(service.name(), service.renamedFrom())));
        watched.addAll(before.downstream(removed, _ -> false));
        // Rules have no side effects, so every affected rule runs. Receivers that are not rules are only observed.
        watched.stream().filter(after::isRule).forEach(runs::add);
        Set<String> downstream = after.downstream(Set.copyOf(runs), after::isRule);
        downstream.stream().filter(after::isRule).forEach(runs::add);
        watched.addAll(downstream);
        watched.removeAll(runs);
        // Do not report the old name of a renamed microservice as losing its kanban.
        after.services().values().forEach(service -> watched.remove(service.renamedFrom()));
        return new Scope(runs, watched, heldBack, changed, rewired);
    }

    /** Finds a microservice in the old pipeline, by its current or former name. */
    static Optional<Microservice> findOld(Wiring before, Microservice service) {
        return before.file().microservice(service.name()).or(() -> before.file().microservice(service.renamedFrom()));
    }

    /** Returns the settings that can affect a microservice's output, for comparison with {@code equals}. */
    private static List<Object> behaviour(Wiring wiring, Microservice service) {
        return List.of(
                service.isRule() ? wiring.file().ruleContext(service, Limits.NONE) : "",
                service.readyMade(),
                service.command(),
                service.env(),
                service.scale(),
                service.interval(),
                service.position(),
                service.directoryPath());
    }
}
