package io.aion.spring;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Builds the Spring application for a standalone service, with the defaults that all services share. */
public final class ServiceProgram {

    private static final Pattern DASH_AND_LETTER = Pattern.compile("-(.)");

    private ServiceProgram() {}

    /**
     * Returns a builder that is ready to run. Add further defaults with
     * {@link SpringApplicationBuilder#properties(String...)}.
     *
     * @param mainClass the annotated main class
     * @param name the service's name in {@code config/services.txt}, which defines its ports
     */
    public static SpringApplicationBuilder of(Class<?> mainClass, String name) {
        AionService service = AionService.named(name);
        // These defaults are not in application.properties, because two such files on one class path hide each other.
        return new SpringApplicationBuilder(mainClass)
                .initializers(BootConnections::apply)
                .properties(
                        "spring.application.name=" + name,
                        "spring.main.banner-mode=off",
                        "spring.threads.virtual.enabled=true",
                        "spring.mvc.problemdetails.enabled=true",
                        "server.address=127.0.0.1",
                        "server.port=" + service.httpPort(),
                        "server.shutdown=graceful",
                        // On Kubernetes, Spring would trust forwarding headers from any private address.
                        "server.forward-headers-strategy=none",
                        "management.server.address=127.0.0.1",
                        "management.server.port=" + service.actuatorPort(),
                        "management.endpoints.web.exposure.include=health,info,loggers,prometheus,fleet",
                        // On Kubernetes, the manifests add INFO_POD and INFO_NODE.
                        "management.info.env.enabled=true",
                        "info.version=" + AionVersion.current(),
                        "management.endpoint.health.probes.enabled=true",
                        "management.endpoint.health.group.startup.include=readinessState",
                        // Fabric8 logs a stack trace for each failed election attempt. AION's own election code already
                        // logs the relevant failures.
                        "logging.level.io.fabric8.kubernetes.client.extended.leaderelection=off",
                        readinessProperty(List.of(service)));
    }

    /**
     * Returns the property that adds the services' health indicators to the readiness group. An indicator's name is the
     * service's name in camel case, as in the bean {@code statusKanbanHealthIndicator}.
     */
    public static String readinessProperty(Collection<AionService> services) {
        return "management.endpoint.health.group.readiness.include=readinessState,"
                + services.stream()
                        .map(service -> DASH_AND_LETTER
                                .matcher(service.name())
                                .replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT)))
                        .collect(Collectors.joining(","));
    }
}
