package io.aion.broker.runtime.pods;

import java.util.List;

/** The pages and ports of the file in effect, as a cluster offers them. */
public interface PublishedPorts extends AutoCloseable {

    /** Without a cluster, each is where the file says. */
    PublishedPorts NONE = List::of;

    /** A line for each, for a person: where it is reached, or why not. It may wait some seconds for Kubernetes. */
    List<String> addresses();

    @Override
    default void close() {}
}
