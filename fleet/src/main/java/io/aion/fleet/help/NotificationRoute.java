package io.aion.fleet.help;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The microservices that deliver notifications of health alerts to the operator. Alerts about them are not sent,
 * because each notification could trigger another.
 *
 * <p>This record also decides which alerts stop the {@link Heartbeat}, the periodic call to an external monitor. That
 * monitor notifies the operator when the calls stop.
 */
record NotificationRoute(Set<String> services) {

    /** Matches an instance name such as {@code press-001} or {@code press-001.2}. Group 1 is the microservice. */
    private static final Pattern INSTANCE_NAME = Pattern.compile("^(.+)-\\d{3}(?:\\.\\d+)?$");

    /**
     * The alerts that do not stop the heartbeat, unless they are about a microservice of this route. Such alerts can
     * last for weeks on a working device. If they stopped the heartbeat, the monitor could not notice a real failure
     * during that time.
     */
    private static final Set<PipelineTrouble> TOLERATED_KINDS =
            Set.of(PipelineTrouble.DEAD, PipelineTrouble.WEAR, PipelineTrouble.ROLLOUT, PipelineTrouble.REFUSED_FILE);

    static NotificationRoute of(ServicesFile file) {
        Set<String> services = new HashSet<>();
        collectReachable(file, file.trouble().to(), services);
        return new NotificationRoute(services);
    }

    /**
     * Returns whether the alert is about a microservice of this route on this device. A one-time alert, such as a
     * restart, may name an instance of the microservice instead. Only such an alert has a timestamp in
     * {@code trouble.at()}.
     */
    boolean isAffectedBy(DeviceTrouble trouble) {
        return trouble.worker().isEmpty()
                && (services.contains(trouble.subject())
                        || (!trouble.at().isEmpty()
                                && services.contains(
                                        serviceOf(trouble.subject()).orElse(""))));
    }

    /** Returns the microservice of an instance such as {@code press-001}, or empty for a component of AION. */
    static Optional<String> serviceOf(String instance) {
        return INSTANCE_NAME.matcher(instance).results().findFirst().map(match -> match.group(1));
    }

    /**
     * Returns whether the alert stops the heartbeat. A missing heartbeat reaches the operator even if notifications
     * can't be delivered. One-time alerts, warnings and the alerts of workers never stop the heartbeat.
     */
    boolean stopsHeartbeat(DeviceTrouble trouble) {
        PipelineTrouble kind = trouble.kind();
        return trouble.worker().isEmpty()
                && !kind.isInformational()
                && (isAffectedBy(trouble) || !TOLERATED_KINDS.contains(kind));
    }

    private static void collectReachable(ServicesFile file, String name, Set<String> reachableServices) {
        Optional<Microservice> service = file.microservice(name);
        if (service.isPresent() && reachableServices.add(name)) {
            service.get().nextService().values().stream()
                    .flatMap(List::stream)
                    .forEach(next -> collectReachable(file, next.name(), reachableServices));
        }
    }
}
