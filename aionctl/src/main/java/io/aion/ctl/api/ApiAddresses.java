package io.aion.ctl.api;

/** Where each service answers, without a slash at the end. */
public record ApiAddresses(String broker, String status, String log) {

    public ApiAddresses {
        broker = plain(broker);
        status = plain(status);
        log = plain(log);
    }

    /** The address of a service. */
    public String of(ApiService service) {
        return switch (service) {
            case BROKER -> broker;
            case STATUS -> status;
            case LOG -> log;
        };
    }

    private static String plain(String url) {
        String trimmed = url.strip();
        return trimmed.endsWith("/") ? trimmed.substring(0, trimmed.length() - 1) : trimmed;
    }
}
