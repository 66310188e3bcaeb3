package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.Wiring;
import io.aion.services.Microservice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a change concerns.
 *
 * @param runs the microservices that run in a trial: changed rules and programs, named ones, and the rules that follow them
 * @param watched those that do not run, but have changed or may get other kanban
 */
public record Scope(Set<String> runs, Set<String> watched) {

    /** @param named those that run in any case, if they can */
    public static Scope of(Wiring before, Wiring after, Set<String> named) {
        Set<String> runs = new LinkedHashSet<>();
        Set<String> watched = new LinkedHashSet<>();
        for (Microservice service : after.services().values()) {
            Optional<Microservice> old = earlier(before, service);
            if (named.contains(service.name())
                    || old.filter(was -> worksAlike(was, service)).isEmpty()) {
                (after.canRun(service.name()) ? runs : watched).add(service.name());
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
        return new Scope(runs, watched);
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
