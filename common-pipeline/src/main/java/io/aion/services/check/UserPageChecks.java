package io.aion.services.check;

import io.aion.services.At;
import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.UserPage;
import io.aion.services.shape.ScalarReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Pages that share a port, or name microservices that the file does not have. */
public final class UserPageChecks implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        Map<Integer, String> ports = new HashMap<>();
        for (UserPage page : draft.file().pages().values()) {
            String other = page.port() == 0 ? null : ports.putIfAbsent(page.port(), page.name());
            if (other != null) {
                faults.error(
                        draft.at("pages", page.name(), "port"),
                        "port " + page.port() + " is already taken by the page '" + other + "'",
                        "each page needs a port of its own");
            }
            services(draft, page, "sends", page.sends(), faults);
            services(draft, page, "follows", page.follows(), faults);
        }
        new ShowChecks(draft, faults).check();
    }

    private static void services(ServicesDraft draft, UserPage page, String key, List<String> names, Faults faults) {
        Set<String> known = draft.names("microservices");
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            At at = draft.at("pages", page.name(), key, i);
            String said = "'" + name + "' is in '" + key + "' of the page '" + page.name() + "'";
            if (!known.contains(name)) {
                faults.error(
                        at,
                        said + " but not in 'microservices'",
                        Spelling.nearest(name, known)
                                .map(ScalarReader::didYouMean)
                                .orElse(""));
            } else if (key.equals("sends")
                    && draft.file()
                            .microservice(name)
                            .filter(service -> !service.hasQueue())
                            .isPresent()) {
                faults.error(at, said + " but has 'withoutKanban: yes'", "remove one of the two");
            }
        }
    }
}
