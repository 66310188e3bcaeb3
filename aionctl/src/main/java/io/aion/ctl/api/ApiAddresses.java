package io.aion.ctl.api;

/**
 * The base URLs of AION's services, without a trailing slash.
 *
 * @param broker the service broker, which manages services.yml and the instances
 * @param status status-kanban, which serves the live status ({@code /api/board}) and accepts kanban to send
 * @param log kanban-replicator, which serves the kanban log
 */
public record ApiAddresses(String broker, String status, String log) {

    public ApiAddresses {
        broker = normalize(broker);
        status = normalize(status);
        log = normalize(log);
    }

    /** Returns the base URL of the service that handles a path. The default is the service broker. */
    String urlFor(String path) {
        if (path.matches("/api/(board|services/[^/]+/[^/]+/kanban)([/?].*)?")) {
            return status;
        }
        return path.matches("/api/(kanban|trace)([/?].*)?") ? log : broker;
    }

    private static String normalize(String url) {
        String trimmed = url.strip();
        return trimmed.endsWith("/") ? trimmed.substring(0, trimmed.length() - 1) : trimmed;
    }
}
