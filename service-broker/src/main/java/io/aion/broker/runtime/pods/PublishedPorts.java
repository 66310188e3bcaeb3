package io.aion.broker.runtime.pods;

import java.util.List;
import java.util.Map;

/** Reports where a cluster exposes the pages and ports of the current services.yml. */
public interface PublishedPorts extends AutoCloseable {

    /** The implementation without a cluster, where the addresses in services.yml apply directly. */
    PublishedPorts NONE = List::of;

    /**
     * Returns one line of text per page or port, with its address or the reason why it is unreachable. May block for
     * seconds while it waits for Kubernetes.
     */
    List<String> addresses();

    /** Returns, by page name, the reason why Kubernetes last rejected the page's Service. Does not block. */
    default Map<String, String> refusedPages() {
        return Map.of();
    }

    @Override
    default void close() {}
}
