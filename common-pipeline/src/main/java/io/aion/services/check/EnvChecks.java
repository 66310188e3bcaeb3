package io.aion.services.check;

import io.aion.services.Device;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Secrets;
import java.util.regex.Pattern;

/** Validates the variables in {@code env}, and rejects a masked device password. Messages never contain a value. */
public final class EnvChecks implements ServicesCheck {

    private static final Pattern SECRET_REFERENCE =
            Pattern.compile("\\$\\{secret:[A-Za-z0-9]([A-Za-z0-9._-]{0,250}[A-Za-z0-9])?}");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Device device : draft.file().devices().values()) {
            if (device.password().equals(Secrets.MASK)) {
                rejectMasked(draft.positionAt("devices", device.name(), "password"), faults);
            }
        }
        for (Microservice service : draft.file().microservices().values()) {
            service.env().forEach((key, value) -> {
                checkSecrets(key, value, draft.positionOf(service, "env", key), faults);
                if (key.equals("AION_INSTANCE")) {
                    faults.warning(
                            draft.keyPositionOf(service, "env", key),
                            "'AION_INSTANCE' is reserved: AION uses this variable to identify its processes",
                            "remove it");
                }
            });
        }
    }

    /** Checks a value for a masked secret or a malformed secret reference. */
    static void checkSecrets(String key, String value, FilePosition position, Faults faults) {
        boolean isMasked = value.equals(Secrets.MASK) && Secrets.isSecret(key);
        if (isMasked || value.contains("://" + Secrets.MASK + "@")) {
            rejectMasked(position, faults);
        }
        if (SECRET_REFERENCE.matcher(value).replaceAll("").contains("${secret")) {
            faults.error(
                    position,
                    "'" + key + "' has a '${secret...' without a valid name",
                    "as in: ${secret:mysql-password}");
        }
    }

    /**
     * Rejects a masked value. The output of {@code aionctl get} contains masks, and applying it would overwrite the
     * real secrets.
     */
    private static void rejectMasked(FilePosition position, Faults faults) {
        faults.error(
                position,
                "'" + Secrets.MASK + "' is what AION shows in place of a secret, not the secret itself",
                "write the real value, or refer to a stored secret: ${secret:name}");
    }
}
