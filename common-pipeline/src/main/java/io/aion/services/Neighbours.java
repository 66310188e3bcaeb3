package io.aion.services;

import java.util.List;
import java.util.Locale;

/** The variables by which a microservice names the host of another one on its device, as a process and as a pod. */
public final class Neighbours {

    private static final String PREFIX = "AION_HOST_";

    private Neighbours() {}

    /** {@code AION_HOST_MAIL_SERVER} for {@code mail-server}. */
    public static String variable(String service) {
        return PREFIX + service.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /** The microservices whose variable this one refers to. It gets no others, so a further microservice restarts nobody. */
    public static List<Microservice> of(ServicesFile file, Microservice service) {
        return service.texts().noneMatch(text -> text.contains(PREFIX))
                ? List.of()
                : file.microservices().values().stream()
                        .filter(other -> service.refersTo(variable(other.name())))
                        .toList();
    }
}
