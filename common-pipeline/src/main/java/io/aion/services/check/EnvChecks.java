package io.aion.services.check;

import io.aion.services.Device;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Secrets;
import java.util.regex.Pattern;

/** Validates the variables in {@code env}, and rejects a masked device password. Messages never contain a value. */
public final class EnvChecks implements ServicesCheck {

    private static final Pattern SECRET =
            Pattern.compile("\\$\\{secret:[A-Za-z0-9]([A-Za-z0-9._-]{0,250}[A-Za-z0-9])?}");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Device device : draft.file().devices().values()) {
            if (device.password().equals(Secrets.HIDDEN)) {
                rejectMasked(draft.at("devices", device.name(), "password"), faults);
            }
        }
        for (Microservice service : draft.file().microservices().values()) {
            service.env().forEach((key, value) -> {
                checkSecrets(key, value, draft.of(service, "env", key), faults);
                if (key.equals("AION_INSTANCE")) {
                    faults.warning(
                            draft.keyOf(service, "env", key),
                            "'AION_INSTANCE' is reserved: AION recognises its processes by it",
                            "remove it");
                }
            });
        }
    }

    /** Checks a value for a masked secret or a malformed secret reference. */
    static void checkSecrets(String key, String value, FilePosition at, Faults faults) {
        boolean masked = value.equals(Secrets.HIDDEN) && Secrets.isSecret(key);
        if (masked || value.contains("://" + Secrets.HIDDEN + "@")) {
            rejectMasked(at, faults);
        }
        if (SECRET.matcher(value).replaceAll("").contains("${secret")) {
            faults.error(
                    at, "'" + key + "' has a '${secret...' without a valid name", "as in: ${secret:mysql-password}");
        }
    }

    /**
     * Rejects a masked value, so that the output of {@code aionctl get} can't be applied in place of the real secrets.
     */
    private static void rejectMasked(FilePosition at, Faults faults) {
        faults.error(
                at,
                "'" + Secrets.HIDDEN + "' is what AION shows in place of a secret, not the secret itself",
                "write the secret again, or its name: ${secret:name}");
    }
}
