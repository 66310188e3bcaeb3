package io.aion.send.trust;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Another device that this device trusts, by its public key.
 *
 * @param name the name by which this device knows the other device
 * @param key the other device's public key, in the format of {@link DeviceKey#encodedPublicKey()}
 * @param knownAs the name by which the other device knows this device
 * @param allowedServices the microservices that the other device may send to, or {@link io.aion.send.plan.Permits#ALL}
 * @param lastSeen when the other device was last connected, by this device's clock; null if never
 */
public record TrustedDevice(
        String name,
        String key,
        String knownAs,
        Set<String> allowedServices,
        @Nullable Instant lastSeen) {

    /** The pattern that names in {@code services.yml} must match. */
    private static final Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

    public TrustedDevice {
        allowedServices = Collections.unmodifiableSet(new TreeSet<>(allowedServices));
    }

    /** Returns whether the text is a valid device or microservice name. */
    public static boolean isValidName(String name) {
        return NAME_PATTERN.matcher(name).matches();
    }

    TrustedDevice withAllowedServices(Collection<String> services) {
        return new TrustedDevice(name, key, knownAs, Set.copyOf(services), lastSeen);
    }

    TrustedDevice withLastSeen(Instant now) {
        return new TrustedDevice(name, key, knownAs, allowedServices, now);
    }
}
