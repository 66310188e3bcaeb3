package io.aion.ctl.api;

/** Where each service answers, without a slash at the end. */
public record ApiAddresses(String broker, String status, String log) {

    public ApiAddresses {
        broker = plain(broker);
        status = plain(status);
        log = plain(log);
    }

    /** The address of the service that answers a call. Those that are neither the board's nor the log's go to the service broker. */
    String of(String path) {
        if (path.matches("/api/(board|services/[^/]+/[^/]+/kanban)([/?].*)?")) {
            return status;
        }
        return path.matches("/api/(kanban|trace)([/?].*)?") ? log : broker;
    }

    private static String plain(String url) {
        String trimmed = url.strip();
        return trimmed.endsWith("/") ? trimmed.substring(0, trimmed.length() - 1) : trimmed;
    }
}
