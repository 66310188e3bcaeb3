package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.rules.BadSettings;
import io.aion.services.At;
import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import java.util.List;
import java.util.stream.Stream;

/** Rules: their expressions and times, read by the code that runs them, and the keys that only a program can use. */
public final class RuleChecks implements ServicesCheck {

    private static final String KEY = "readyMade";
    private static final List<String> OF_PROGRAMS = List.of(
            "command", "env", "interval", "ports", "volumeMountPathList", "resources", "runtimeClass", "gpu", "traced");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            if (service.isRule()) {
                settings(draft, service, service.readyMade().orElseThrow(), faults);
                beside(draft, service, faults);
            }
            service.nextService().forEach((key, targets) -> {
                for (int i = 0; i < targets.size(); i++) {
                    if (isSchedule(draft, targets.get(i))) {
                        faults.error(
                                draft.of(service, "nextService", key, i),
                                "'" + targets.get(i).name() + "' is a schedule, which takes no kanban",
                                "name the microservice that follows it");
                    }
                }
            });
        }
    }

    private static void settings(ServicesDraft draft, Microservice service, ReadyMade chosen, Faults faults) {
        try {
            draft.file().rule(service);
        } catch (BadSettings e) {
            for (BadSettings.Setting fault : e.faults()) {
                Object[] path = Stream.concat(Stream.of(KEY, chosen.name()), fault.path().stream())
                        .toArray();
                At value = draft.of(service, path);
                String text = chosen.values().getOrDefault(String.join(".", fault.path()), "");
                // The file's columns are not known for a text of several lines.
                int offset = text.contains("\n") ? 0 : fault.offset();
                faults.error(new At(value.line(), value.column() + offset), fault.message(), fault.hint());
            }
        }
        chosen.values().forEach((path, text) -> {
            if (text.contains("${secret:")) {
                faults.error(draft.keyOf(service, KEY), "'" + path + "' names a secret, but a rule gets none", "");
            }
        });
    }

    private static void beside(ServicesDraft draft, Microservice service, Faults faults) {
        for (String key : OF_PROGRAMS) {
            if (draft.given(service, key)) {
                faults.error(
                        draft.keyOf(service, key),
                        "'" + service.name() + "' is a rule, and has no program that could use '" + key + "'",
                        "remove '" + key + "'");
            }
        }
        if (!service.always() || !service.startup()) {
            String key = service.always() ? "startup" : "always";
            faults.error(draft.keyOf(service, key), "a rule always runs", "remove '" + key + "'");
        }
    }

    private static boolean isSchedule(ServicesDraft draft, Microservice.Next target) {
        return target.device().isEmpty()
                && draft.file()
                        .microservice(target.name())
                        .flatMap(Microservice::readyMade)
                        .filter(chosen -> chosen.has(Trait.RULE) && chosen.has(Trait.SOURCE))
                        .isPresent();
    }
}
