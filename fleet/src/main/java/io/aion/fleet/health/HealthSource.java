package io.aion.fleet.health;

import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Reads from the HTTP interface of this device. */
@FunctionalInterface
public interface HealthSource {

    /** @throws IOException unless the status is 200, with the reason for a person */
    JsonNode get(String path, Duration within) throws IOException;
}
