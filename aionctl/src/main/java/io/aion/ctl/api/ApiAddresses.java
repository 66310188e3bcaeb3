package io.aion.ctl.api;

/**
 * The base URLs of AION's services, without a trailing slash.
 *
 * @param brokerUrl the service broker, which manages services.yml and the instances
 * @param statusUrl status-kanban, which serves the live status ({@code /api/board}) and accepts kanban to send
 * @param logUrl kanban-replicator, which serves the kanban log
 */
public record ApiAddresses(String brokerUrl, String statusUrl, String logUrl) {

    public ApiAddresses {
        brokerUrl = normalize(brokerUrl);
        statusUrl = normalize(statusUrl);
        logUrl = normalize(logUrl);
    }

    /** Returns the base URL of the service that handles a path. The default is the service broker. */
    String urlFor(String path) {
        if (path.matches("/api/(board|services/[^/]+/[^/]+/kanban)([/?].*)?")) {
            return statusUrl;
        }
        return path.matches("/api/(kanban|trace)([/?].*)?") ? logUrl : brokerUrl;
    }

    private static String normalize(String url) {
        String trimmed = url.strip();
        return trimmed.endsWith("/") ? trimmed.substring(0, trimmed.length() - 1) : trimmed;
    }
}
