package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.Spelling;
import io.aion.services.UserPage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the user's web pages, which services.yml defines under {@code pages}. Finds pages that share a port, refer to
 * unknown microservices, or let a viewer write to a machine. {@link ShowChecks} checks the widgets on the pages.
 */
public final class UserPageChecks implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        Map<Integer, String> pagesByPort = new HashMap<>();
        for (UserPage page : draft.file().pages().values()) {
            // Port 0 stands for a missing or invalid port, which has already been reported.
            String otherPage = page.port() == 0 ? null : pagesByPort.putIfAbsent(page.port(), page.name());
            if (otherPage != null) {
                faults.error(
                        draft.positionAt("pages", page.name(), "port"),
                        "port " + page.port() + " is already taken by the page '" + otherPage + "'",
                        "each page needs a port of its own");
            }
            checkServices(draft, page, "sends", page.sends(), faults);
            checkServices(draft, page, "follows", page.follows(), faults);
            if (page.access() == UserPage.Access.VIEWER) {
                findMachineWriter(draft.file(), page)
                        .ifPresent(machine -> faults.warning(
                                draft.positionAt("pages", page.name(), "access"),
                                "the page '" + page.name() + "' lets every viewer write to the machine '" + machine
                                        + "'",
                                "write 'access: screen', and give the page's users the role 'screen'"));
            }
        }
        new ShowChecks(draft, faults).check();
    }

    /** Follows the routes from the page breadth-first, and returns the first microservice that writes to a machine. */
    private static Optional<String> findMachineWriter(ServicesFile file, UserPage page) {
        List<String> reachable = new ArrayList<>(page.receivers());
        for (int i = 0; i < reachable.size(); i++) {
            Optional<Microservice> service = file.microservice(reachable.get(i));
            if (service.filter(node -> node.has(Trait.REACHES_MACHINE) && node.hasSetting("write"))
                    .isPresent()) {
                return Optional.of(reachable.get(i));
            }
            service.stream()
                    .flatMap(sender -> sender.nextService().values().stream().flatMap(List::stream))
                    .map(Microservice.Next::name)
                    .filter(name -> !reachable.contains(name))
                    .forEach(reachable::add);
        }
        return Optional.empty();
    }

    private static void checkServices(
            ServicesDraft draft, UserPage page, String key, List<String> names, Faults faults) {
        Set<String> serviceNames = draft.namesIn("microservices");
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            FilePosition position = draft.positionAt("pages", page.name(), key, i);
            String prefix = "'" + name + "' is in '" + key + "' of the page '" + page.name() + "'";
            if (!serviceNames.contains(name)) {
                faults.error(position, prefix + " but not in 'microservices'", Spelling.hint(name, serviceNames, ""));
            } else if (key.equals("sends") && draft.file().hasMicroservice(name, service -> !service.hasQueue())) {
                faults.error(
                        position,
                        prefix + " but has 'withoutKanban: yes'",
                        "remove it from 'sends', or remove 'withoutKanban'");
            }
        }
    }
}
