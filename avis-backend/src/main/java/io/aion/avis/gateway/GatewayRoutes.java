package io.aion.avis.gateway;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Maps request paths to services. A test compares this table with the endpoints in docs/reference/ports.md. */
final class GatewayRoutes {

    private static final String SERVICE_BROKER = "service-broker";
    private static final String STATUS_KANBAN = "status-kanban";
    private static final String REPLICATOR = "kanban-replicator";
    private static final String DATA_SWEEPER = "data-sweeper";
    private static final String SEND_ANYTHING = "send-anything";

    /** The first match wins. A star matches one path segment, and each route includes its subpaths. */
    private static final List<PathRoute> ROUTES = List.of(
            new PathRoute("/api/services/*/*/kanban", STATUS_KANBAN),
            new PathRoute("/api/services", SERVICE_BROKER),
            new PathRoute("/api/audit", SERVICE_BROKER),
            new PathRoute("/api/data", SERVICE_BROKER),
            new PathRoute("/api/dead", SERVICE_BROKER),
            new PathRoute("/api/devices", SERVICE_BROKER),
            new PathRoute("/api/file", SERVICE_BROKER),
            new PathRoute("/api/leadership", SERVICE_BROKER),
            new PathRoute("/api/output", SERVICE_BROKER),
            new PathRoute("/api/pods", SERVICE_BROKER),
            new PathRoute("/api/programs", SERVICE_BROKER),
            new PathRoute("/api/queues", SERVICE_BROKER),
            new PathRoute("/api/rollout", SERVICE_BROKER),
            new PathRoute("/api/topology", SERVICE_BROKER),
            new PathRoute("/api/workers/*/api", SEND_ANYTHING),
            new PathRoute("/api/workers/trace", SEND_ANYTHING),
            new PathRoute("/api/workers", SERVICE_BROKER),
            new PathRoute("/api/board", STATUS_KANBAN),
            new PathRoute("/api/metrics", STATUS_KANBAN),
            new PathRoute("/api/static", STATUS_KANBAN),
            new PathRoute("/api/kanban", REPLICATOR),
            new PathRoute("/api/trace", REPLICATOR),
            new PathRoute("/api/sweeps", DATA_SWEEPER),
            new PathRoute("/api/facts/" + SERVICE_BROKER, SERVICE_BROKER),
            new PathRoute("/api/facts/" + STATUS_KANBAN, STATUS_KANBAN),
            new PathRoute("/api/facts/" + REPLICATOR, REPLICATOR),
            new PathRoute("/api/facts/" + DATA_SWEEPER, DATA_SWEEPER),
            new PathRoute("/api/health", SEND_ANYTHING),
            new PathRoute("/api/trust", SEND_ANYTHING),
            new PathRoute("/api/transfers", SEND_ANYTHING),
            new PathRoute("/api/erasures/log", REPLICATOR),
            new PathRoute("/api/erasures/static", STATUS_KANBAN),
            new PathRoute("/api/erasures/rules", STATUS_KANBAN),
            new PathRoute("/api/erasures/parked", SERVICE_BROKER),
            new PathRoute("/api/erasures", DATA_SWEEPER));

    private GatewayRoutes() {}

    private record PathRoute(Pattern path, String service) {
        PathRoute(String path, String service) {
            this(Pattern.compile(path.replace("*", "[^/]+") + "(?:/.*)?"), service);
        }
    }

    /** Returns the name of the service that handles a path, as in config/services.txt. */
    static Optional<String> serviceFor(String path) {
        return ROUTES.stream()
                .filter(route -> route.path().matcher(path).matches())
                .map(PathRoute::service)
                .findFirst();
    }
}
