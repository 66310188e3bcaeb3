package io.aion.avis.picks;

import io.aion.avis.logs.output.BrokerLocation;
import io.aion.avis.picks.state.PickTime;
import io.aion.spring.ServiceAnswer;
import io.aion.spring.ServiceRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the service broker which microservices run, which have ended with an error, and which get nothing done. */
public final class ExitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ExitWatch.class);

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final BrokerLocation broker;
    private final Picker picker;
    private final JsonMapper json;
    private final Clock clock;
    /** The instances that were stuck at the last look. Each outage is picked once. */
    private Set<String> stuck = Set.of();

    public ExitWatch(BrokerLocation broker, Picker picker, JsonMapper json, Clock clock) {
        this.clock = clock;
        this.broker = broker;
        this.picker = picker;
        this.json = json;
    }

    /** Asks once. Without an answer nothing changes. */
    void look() throws InterruptedException {
        Optional<URI> address = broker.address();
        if (address.isEmpty()) {
            return;
        }
        try {
            Set<String> running = new HashSet<>();
            Set<String> stuckNow = new HashSet<>();
            for (JsonNode service : ask(address.get() + "/api/services", json)) {
                for (JsonNode instance : service.path("instances")) {
                    String name = service.path("name").asString("");
                    if (instance.path("state").asString("").equals("running")) {
                        running.add(name);
                    }
                    ended(name, instance);
                    String id = name + " " + instance.path("number");
                    if (instance.path("stuck").isObject()
                            && picker.isLoaded()
                            && stuckNow.add(id)
                            && !stuck.contains(id)) {
                        pickStuck(name, instance.path("stuck"));
                    }
                }
            }
            stuck = stuckNow;
            picker.running(running);
        } catch (IOException | JacksonException e) {
            LOG.debug("the service broker does not say what runs", e);
        }
    }

    static JsonNode ask(String url, JsonMapper json) throws IOException {
        try (ServiceAnswer answer = new ServiceRequest("GET", url, ANSWER_WITHIN).send()) {
            return json.readTree(answer.accepted().body());
        }
    }

    private void pickStuck(String service, JsonNode how) {
        PickTime now = new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        picker.change(picks -> {
            picks.stuck(
                    service, how.path("outage").asString(""), how.path("since").asString(""), now);
            return true;
        });
    }

    private void ended(String service, JsonNode instance) throws InterruptedException {
        JsonNode exit = instance.path("lastExit");
        if (exit.path("failed").asBoolean(false)) {
            try {
                long date = Instant.parse(exit.path("at").asString("")).toEpochMilli();
                picker.ended(
                        service,
                        instance.path("number").asInt(1),
                        instance.path("copy").asInt(1),
                        exit.path("code").asInt(0),
                        date);
            } catch (DateTimeParseException e) {
                LOG.debug("{} ended at no date", service, e);
            }
        }
    }
}
