package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns about placeholders in settings that do not support them, which would for example create a table named
 * {@code press_{n}}.
 */
public final class PlaceholderChecks implements ServicesCheck {

    /** Matches a placeholder, but not <code>${secret:name}</code>, JSON or a GUID in braces. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?U)(?<!\\$)\\{\\$?[^\\W\\d][\\w.]*\\??}");

    /** Matches a named MQTT topic level, as in <code>plant/{line}/speed</code>, which is valid in {@code subscribe}. */
    private static final Pattern NAMED_TOPIC_LEVEL = Pattern.compile("(?U)(?<![^/])\\{\\w+}(?![^/])");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            service.readyMade().ifPresent(readyMade -> check(draft, service, readyMade, faults));
        }
    }

    private static void check(ServicesDraft draft, Microservice service, ReadyMade readyMade, Faults faults) {
        List<String> literalSettings = ReadyMadeKeys.schema(readyMade.name()).texts("withoutPlaceholders");
        readyMade.scalarValues().forEach((path, text) -> {
            String setting = path.replaceFirst("\\..*", "");
            if (!literalSettings.contains(setting)) {
                return;
            }
            Matcher placeholder = PLACEHOLDER.matcher(
                    setting.equals("subscribe")
                            ? NAMED_TOPIC_LEVEL.matcher(text).replaceAll("+")
                            : text);
            if (placeholder.find()) {
                faults.warning(
                        draft.keyPositionOf(service, "readyMade", readyMade.name(), setting),
                        "'" + setting + "' of " + readyMade.name() + " takes no placeholders, so " + placeholder.group()
                                + " is not replaced",
                        "write a fixed value; if you need several values, use one microservice for each. To insert this device's name, write $(DEVICE_NAME)");
            }
        });
    }
}
