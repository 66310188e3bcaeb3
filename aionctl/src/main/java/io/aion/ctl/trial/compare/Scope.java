package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.Wiring;
import io.aion.services.Microservice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a change concerns.
 *
 * @param runs the microservices that run in a trial: changed rules and programs, named ones, and the rules that follow them
 * @param watched those that do not run, but have changed or may get other kanban
 * @param heldBack the programs among those that would run if they were allowed to
 */
public record Scope(Set<String> runs, Set<String> watched, Set<String> heldBack) {

    /**
     * Compares the files.
     *
     * @param named those that count as changed in any case
     * @param allowed whether a program of that name may run
     */
    public static Scope of(Wiring before, Wiring after, Set<String> named, Predicate<String> allowed) {
        Set<String> heldBack = new LinkedHashSet<>();
        Set<String> runs = new LinkedHashSet<>();
        Set<String> watched = new LinkedHashSet<>();
        for (Microservice service : after.services().values()) {
            Optional<Microservice> old = earlier(before, service);
            if (named.contains(service.name())
                    || old.filter(was -> worksAlike(was, service)).isEmpty()) {
                String name = service.name();
                // The log does not have what a source reads.
                boolean program = after.isProgram(name)
                        && (named.contains(name) || !after.senders(name).isEmpty());
                if (program && !allowed.test(name)) {
                    heldBack.add(name);
                }
                (after.isRule(name) || (program && allowed.test(name)) ? runs : watched).add(name);
            }
            if (old.filter(was -> !was.nextService().equals(service.nextService()))
                    .isPresent()) {
                watched.addAll(after.after(Set.of(service.name()), _ -> false));
                watched.addAll(before.after(Set.of(old.get().name()), _ -> false));
            }
        }
        watched.stream().filter(after::isRule).forEach(runs::add);
        Set<String> following = after.after(Set.copyOf(runs), after::isRule);
        following.stream().filter(after::isRule).forEach(runs::add);
        watched.addAll(following);
        watched.removeAll(runs);
        // A microservice that has only a new name is no loss.
        after.services().values().forEach(service -> watched.remove(service.renamedFrom()));
        return new Scope(runs, watched, heldBack);
    }

    /** The same microservice in the earlier file, also under its former name. */
    static Optional<Microservice> earlier(Wiring before, Microservice service) {
        return before.file().microservice(service.name()).or(() -> before.file().microservice(service.renamedFrom()));
    }

    private static boolean worksAlike(Microservice one, Microservice other) {
        return program(one).equals(program(other));
    }

    private static List<Object> program(Microservice service) {
        return List.of(
                service.readyMade(),
                service.command(),
                service.env(),
                service.scale(),
                service.position(),
                service.directoryPath());
    }
}
