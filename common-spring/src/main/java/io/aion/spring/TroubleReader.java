package io.aion.spring;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the one list of troubles, for a service that shows it. */
public final class TroubleReader {

    /** A judgement waits up to 5 s for a service. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(8);

    private final Supplier<Optional<URI>> address;
    private volatile List<DeviceTrouble> last = List.of();

    private record Answer(List<DeviceTrouble> troubles) {}

    /** @param address where {@code /api/health} is answered; empty while AION starts */
    public TroubleReader(Supplier<Optional<URI>> address) {
        this.address = address;
    }

    /** The worst first. If send-anything does not answer, that is the first trouble, and the last ones stand. */
    public List<DeviceTrouble> read() {
        if (address.get().orElse(null) instanceof URI uri) {
            try (ServiceAnswer answer =
                    new ServiceRequest("GET", uri + "/api/health?readDead=false", ANSWER_WITHIN).send()) {
                last = answer.accepted().json(Answer.class).troubles();
            } catch (IOException e) {
                DeviceTrouble silent = PipelineTrouble.UNKNOWN.about("send-anything", String.valueOf(e.getMessage()));
                return Stream.concat(Stream.of(silent), last.stream()).toList();
            }
        }
        return last;
    }
}
