package io.aion.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in AION's home that exists while RabbitMQ has several nodes. AMQP does not tell a client the number of nodes,
 * so the service broker reads it from the management API and passes it to the other services through this file.
 */
public final class ClusterMarker {

    private final Path file;
    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private volatile boolean wasSet;

    /** Creates the marker without accessing the disk. */
    public ClusterMarker(AionHome home) {
        file = home.config().resolve("rabbitmq-cluster");
    }

    /**
     * Returns whether RabbitMQ had several nodes when the service broker last checked. While the storage is stalled,
     * returns the previous result, because each new connection to RabbitMQ calls this method.
     */
    public boolean isSet() {
        storage.run(() -> wasSet = Files.exists(file));
        return wasSet;
    }

    /** Creates or deletes the file. */
    public void set(boolean isCluster) throws IOException {
        if (isCluster && !Files.exists(file)) {
            new AtomicFile(file).write("RabbitMQ has several nodes. The service broker maintains this file.\n");
        } else if (!isCluster && Files.exists(file)) {
            Files.delete(file);
        }
    }
}
