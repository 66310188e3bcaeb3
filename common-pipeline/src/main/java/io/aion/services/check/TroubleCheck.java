package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.Spelling;
import java.util.Set;

/**
 * Checks the recipient of AION's health alerts, which {@code trouble.to} names. That microservice must exist and accept
 * kanban. It therefore needs a queue, and must not be the built-in {@code schedule}, which only sends.
 */
public final class TroubleCheck implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        String name = draft.file().trouble().to();
        Set<String> serviceNames = draft.namesIn("microservices");
        String prefix = "'trouble' sends health alerts to '" + name + "', which ";
        if (!name.isEmpty() && !serviceNames.contains(name)) {
            faults.error(
                    draft.positionAt("trouble", "to"),
                    prefix + "is not a microservice of this device",
                    Spelling.hint(
                            name,
                            serviceNames,
                            "choose a microservice that has no 'targetNode'. On a master, that microservice also receives the workers' health alerts"));
        } else if (draft.file()
                .hasMicroservice(
                        name, receiver -> !receiver.hasQueue() || (receiver.isRule() && receiver.has(Trait.SOURCE)))) {
            faults.error(
                    draft.positionAt("trouble", "to"), prefix + "does not receive kanban", "name another microservice");
        }
    }
}
