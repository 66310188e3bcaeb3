package io.aion.avis.picks;

import io.aion.avis.logs.output.BrokerLocation;
import io.aion.spring.ServiceAnswer;
import io.aion.spring.ServiceRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the service broker which microservices run, and which have ended with an error. */
public final class ExitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ExitWatch.class);

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final BrokerLocation broker;
    private final Picker picker;

    private record Service(String name, List<Instance> instances) {}

    private record Instance(
            int number, int copy, String state, @Nullable Exit lastExit) {}

    private record Exit(@Nullable Integer code, Instant at, boolean failed) {}

    public ExitWatch(BrokerLocation broker, Picker picker) {
        this.broker = broker;
        this.picker = picker;
    }

    /** Asks once. Without an answer nothing changes. */
    void look() throws InterruptedException {
        Optional<URI> address = broker.address();
        if (address.isEmpty()) {
            return;
        }
        try (ServiceAnswer answer = new ServiceRequest("GET", address.get() + "/api/services", ANSWER_WITHIN).send()) {
            Set<String> running = new HashSet<>();
            for (Service service : answer.accepted().json(Service[].class)) {
                for (Instance one : service.instances()) {
                    if (one.state().equals("running")) {
                        running.add(service.name());
                    }
                    if (one.lastExit() instanceof Exit exit && exit.failed()) {
                        int code = Objects.requireNonNullElse(exit.code(), 0);
                        long at = exit.at().toEpochMilli();
                        picker.ended(service.name(), one.number(), one.copy(), code, at);
                    }
                }
            }
            picker.running(running);
        } catch (IOException e) {
            LOG.debug("the service broker does not say what runs", e);
        }
    }
}
