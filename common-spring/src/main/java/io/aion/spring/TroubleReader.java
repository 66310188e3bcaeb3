package io.aion.spring;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Fetches the device's health alerts, for a service that displays them. */
public final class TroubleReader {

    /** Longer than the 5 s that a health check waits for each service. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Supplier<Optional<URI>> baseUrl;
    private volatile List<DeviceTrouble> lastAlerts = List.of();

    private record HealthResponse(List<DeviceTrouble> troubles) {}

    /**
     * Creates a reader.
     *
     * @param baseUrl provides the base URL of {@code /api/health}; it is empty during startup, and no alerts are
     *     fetched while it is empty
     */
    public TroubleReader(Supplier<Optional<URI>> baseUrl) {
        this.baseUrl = baseUrl;
    }

    /**
     * Returns the alerts, the most severe first. The service send-anything computes them. If that service does not
     * respond, returns an alert about it, followed by the previous alerts.
     */
    public List<DeviceTrouble> read() {
        if (baseUrl.get().orElse(null) instanceof URI uri) {
            try (ServiceResponse response = new ServiceClient(TIMEOUT).get(uri + "/api/health?readDead=false")) {
                lastAlerts = response.orThrow().readJson(HealthResponse.class).troubles();
            } catch (IOException e) {
                DeviceTrouble alert =
                        PipelineTrouble.UNKNOWN.createAlert("send-anything", String.valueOf(e.getMessage()));
                return Stream.concat(Stream.of(alert), lastAlerts.stream()).toList();
            }
        }
        return lastAlerts;
    }
}
