package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.Wiring;
import io.aion.rules.LimitTable;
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
 * @param executed the microservices that run in the dry run: every affected or requested rule, and the changed or
 *     requested programs that can and may run
 * @param observed the microservices that do not run, but have changed or may receive different kanban
 * @param blocked the observed programs that would run if the user allowed it
 * @param changed the microservices whose settings or program have changed
 * @param rewired the microservices that have a new incoming route
 */
public record TrialScope(
        Set<String> executed, Set<String> observed, Set<String> blocked, Set<String> changed, Set<String> rewired) {

    /**
     * Derives the scope by comparing the old and the new pipeline.
     *
     * @param requested the microservices to include even if they are unchanged
     * @param edited the microservices whose program files have changed
     * @param isAllowed tests whether the program with a given name may run
     */
    public static TrialScope of(
            Wiring oldWiring,
            Wiring newWiring,
            Set<String> requested,
            Set<String> edited,
            Predicate<String> isAllowed) {
        Set<String> blocked = new LinkedHashSet<>();
        Set<String> changed = new LinkedHashSet<>();
        Set<String> rewired = new LinkedHashSet<>();
        Set<String> executed = new LinkedHashSet<>();
        Set<String> observed = new LinkedHashSet<>();
        for (Microservice service : newWiring.services().values()) {
            Optional<Microservice> oldService = findOld(oldWiring, service);
            String name = service.name();
            if (edited.contains(name)
                    || oldService
                            .filter(previous ->
                                    outputSettings(oldWiring, previous).equals(outputSettings(newWiring, service)))
                            .isEmpty()) {
                changed.add(name);
            }
            if (requested.contains(name) || changed.contains(name)) {
                // A program without senders is a source. It runs only on request, because the log does not contain its
                // input.
                boolean isRunnableProgram = newWiring.isProgram(name)
                        && (requested.contains(name) || !newWiring.senders(name).isEmpty());
                if (isRunnableProgram && !isAllowed.test(name)) {
                    blocked.add(name);
                }
                (newWiring.isRule(name) || (isRunnableProgram && isAllowed.test(name)) ? executed : observed).add(name);
            }
            // If the routes have changed, observe the old and the new receivers. "_ -> false" selects only direct
            // receivers.
            if (oldService
                    .filter(previous -> !previous.nextService().equals(service.nextService()))
                    .isPresent()) {
                observed.addAll(newWiring.downstream(Set.of(service.name()), _ -> false));
                observed.addAll(oldWiring.downstream(Set.of(oldService.get().name()), _ -> false));
                newWiring.downstream(Set.of(name), _ -> false).stream()
                        .filter(receiver -> !oldWiring
                                .senders(receiver)
                                .contains(oldService.get().name()))
                        .forEach(rewired::add);
            }
        }
        Set<String> removed = new LinkedHashSet<>(oldWiring.services().keySet());
        newWiring
                .services()
                .values()
                .forEach(service -> removed.removeAll(List.of(service.name(), service.renamedFrom())));
        observed.addAll(oldWiring.downstream(removed, _ -> false));
        // Rules have no side effects, so every affected rule runs. Receivers that are not rules are only observed.
        observed.stream().filter(newWiring::isRule).forEach(executed::add);
        Set<String> downstream = newWiring.downstream(Set.copyOf(executed), newWiring::isRule);
        downstream.stream().filter(newWiring::isRule).forEach(executed::add);
        observed.addAll(downstream);
        observed.removeAll(executed);
        // Do not report the old name of a renamed microservice as losing its kanban.
        newWiring.services().values().forEach(service -> observed.remove(service.renamedFrom()));
        return new TrialScope(executed, observed, blocked, changed, rewired);
    }

    /** Finds a microservice in the old pipeline, by its current or former name. */
    static Optional<Microservice> findOld(Wiring oldWiring, Microservice service) {
        return oldWiring
                .file()
                .microservice(service.name())
                .or(() -> oldWiring.file().microservice(service.renamedFrom()));
    }

    /** Returns the settings that can affect a microservice's output, for comparison with {@code equals}. */
    private static List<Object> outputSettings(Wiring wiring, Microservice service) {
        return List.of(
                service.isRule() ? wiring.file().ruleContext(service, LimitTable.NONE) : "",
                service.readyMade(),
                service.command(),
                service.env(),
                service.scale(),
                service.interval(),
                service.position(),
                service.directoryPath());
    }
}
