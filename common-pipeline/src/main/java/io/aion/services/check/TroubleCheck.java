package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.Spelling;
import java.util.Set;

/**
 * Checks that the microservice named in {@code trouble.to}, which gets AION's health alerts, exists and accepts kanban.
 * A microservice accepts none if it has no queue, or if it is the built-in {@code schedule}, which only sends.
 */
public final class TroubleCheck implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        String name = draft.file().trouble().to();
        Set<String> serviceNames = draft.namesIn("microservices");
        String prefix = "'trouble' goes to '" + name + "', which ";
        if (!name.isEmpty() && !serviceNames.contains(name)) {
            faults.error(
                    draft.positionAt("trouble", "to"),
                    prefix + "is not a microservice of this device",
                    Spelling.hint(
                            name,
                            serviceNames,
                            "name one without 'targetNode'; a master also reports its workers' trouble"));
        } else if (draft.file()
                .microservice(name)
                .filter(receiver -> !receiver.hasQueue() || (receiver.isRule() && receiver.has(Trait.SOURCE)))
                .isPresent()) {
            faults.error(draft.positionAt("trouble", "to"), prefix + "takes no kanban", "name another one");
        }
    }
}
