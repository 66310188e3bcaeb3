package io.aion.ctl.command.kanban;

import io.aion.ctl.Env;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Set;

/** Warns that an exported file may contain personal data, which AION can't erase from that file. */
public final class PersonalDataNote {

    private PersonalDataNote() {}

    /**
     * Prints the warning if a sender, or any microservice upstream of one, declares {@code personalData}.
     *
     * @param senders the microservices whose kanban were exported
     */
    public static void print(Env env, ServicesFile file, Set<String> senders) {
        Set<String> upstream = new Wiring(file, Set.of()).upstream(senders, _ -> true);
        List<String> personalDataSources = file.microservices().values().stream()
                .filter(service -> senders.contains(service.name()) || upstream.contains(service.name()))
                .filter(service -> service.personalData().isPresent())
                .map(PersonalDataNote::describe)
                .toList();
        if (!personalDataSources.isEmpty()) {
            env.printErr(
                    "warning: the saved file may hold personal data from " + String.join(", ", personalDataSources)
                            + ". 'aionctl erase' and the retention time ('keep') do not apply to this file, so you must delete it yourself");
        }
    }

    private static String describe(Microservice service) {
        List<String> fields = service.personalData().orElseThrow().metadata();
        return service.name() + (fields.isEmpty() ? "" : " (" + String.join(", ", fields) + ")");
    }
}
