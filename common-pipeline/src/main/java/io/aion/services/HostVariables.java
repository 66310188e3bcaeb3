package io.aion.services;

import java.util.List;
import java.util.Locale;

/**
 * Names the environment variables through which a microservice finds the host of another microservice on the same
 * device. They work both for local processes and on Kubernetes.
 */
public final class HostVariables {

    private static final String PREFIX = "AION_HOST_";

    private HostVariables() {}

    /** Returns the variable for a service, such as {@code AION_HOST_MAIL_SERVER} for {@code mail-server}. */
    public static String nameFor(String service) {
        return PREFIX + service.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /**
     * Returns the microservices whose host variables the given service refers to. A service gets only those variables.
     * Otherwise, adding a microservice would change the environment of all others and restart them.
     */
    public static List<Microservice> referencedBy(ServicesFile file, Microservice service) {
        return service.expandableTexts().noneMatch(text -> text.contains(PREFIX))
                ? List.of()
                : file.microservices().values().stream()
                        .filter(other -> service.refersTo(nameFor(other.name())))
                        .toList();
    }
}
