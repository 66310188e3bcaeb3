package io.aion.broker.runtime.pods;

import java.io.IOException;
import java.util.List;

/** Finds the pods of AION's own services. */
@FunctionalInterface
public interface PodFinder {

    /** @param address its IP address */
    record FoundPod(String name, String node, String address) {}

    /**
     * All that have an address, ready or not. While the API server is away, those that it named last.
     *
     * @throws IOException if they are not known, with the reason for a person
     */
    List<FoundPod> find() throws IOException, InterruptedException;
}
