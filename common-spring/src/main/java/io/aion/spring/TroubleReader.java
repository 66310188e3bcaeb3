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

    /** Exceeds the 5 s for which a health check waits for a service. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Supplier<Optional<URI>> address;
    private volatile List<DeviceTrouble> last = List.of();

    private record Answer(List<DeviceTrouble> troubles) {}

    /**
     * Creates a reader.
     *
     * @param address provides the base URL of {@code /api/health}; the URL is empty during startup, when no alerts are
     *     fetched
     */
    public TroubleReader(Supplier<Optional<URI>> address) {
        this.address = address;
    }

    /**
     * Returns the alerts, the most severe first. If send-anything, the service that computes them, does not respond,
     * returns an alert for that, followed by the previous alerts.
     */
    public List<DeviceTrouble> read() {
        if (address.get().orElse(null) instanceof URI uri) {
            try (ServiceAnswer answer = new ServiceRequest("GET", uri + "/api/health?readDead=false", TIMEOUT).send()) {
                last = answer.orThrow().json(Answer.class).troubles();
            } catch (IOException e) {
                DeviceTrouble alert = PipelineTrouble.UNKNOWN.about("send-anything", String.valueOf(e.getMessage()));
                return Stream.concat(Stream.of(alert), last.stream()).toList();
            }
        }
        return last;
    }
}
