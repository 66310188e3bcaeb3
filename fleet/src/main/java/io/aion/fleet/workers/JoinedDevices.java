package io.aion.fleet.workers;

import java.util.Map;
import java.util.Optional;

/** The devices that this one trusts. send-anything keeps them. */
public interface JoinedDevices {

    /** The public key of each device that has joined, by name. */
    Map<String, String> keys();

    /** The public key of a device that has joined, or that services.yml introduces. */
    Optional<String> keyOf(String device);

    /** Why nobody is trusted, for a person; empty if the list can be read. */
    String fault();
}
