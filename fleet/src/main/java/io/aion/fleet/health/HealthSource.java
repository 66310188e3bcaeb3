package io.aion.fleet.health;

import java.io.IOException;
import java.time.Duration;

/** Reads from the HTTP interface of this device. */
@FunctionalInterface
public interface HealthSource {

    /** @throws IOException unless the status is 200, with the reason for a person */
    byte[] get(String path, Duration within) throws IOException;
}
