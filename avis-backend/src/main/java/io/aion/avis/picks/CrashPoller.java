package io.aion.avis.picks;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the service broker which microservices are running and which have crashed, and tells the {@link Picker}. */
public record CrashPoller(ServiceLocations serviceLocations, Picker picker, JsonMapper json) {

    private static final Logger LOG = LoggerFactory.getLogger(CrashPoller.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Polls once, and ignores a failed request. */
    void poll() throws InterruptedException {
        Optional<URI> address = serviceLocations.addressOf("service-broker");
        if (address.isEmpty()) {
            return;
        }
        try (ServiceResponse response = new ServiceClient(TIMEOUT).get(address.get() + "/api/services")) {
            Set<String> running = new HashSet<>();
            for (JsonNode service : json.readTree(response.orThrow().body())) {
                for (JsonNode instance : service.path("instances")) {
                    String name = service.path("name").asString("");
                    if (instance.path("state").asString("").equals("running")) {
                        running.add(name);
                    }
                    reportIfCrashed(name, instance);
                }
            }
            picker.setRunning(running);
        } catch (IOException | JacksonException e) {
            LOG.debug("could not read the running instances from the service broker", e);
        }
    }

    private void reportIfCrashed(String service, JsonNode instance) throws InterruptedException {
        JsonNode exit = instance.path("lastExit");
        if (exit.path("failed").asBoolean(false)) {
            try {
                long exitTime = Instant.parse(exit.path("at").asString("")).toEpochMilli();
                picker.recordCrash(
                        service,
                        instance.path("number").asInt(1),
                        // "copy" numbers the concurrent runs of one instance, from 1.
                        instance.path("copy").asInt(1),
                        exit.path("code").asInt(0),
                        exitTime);
            } catch (DateTimeParseException e) {
                LOG.debug("the exit time reported for {} is invalid", service, e);
            }
        }
    }
}
