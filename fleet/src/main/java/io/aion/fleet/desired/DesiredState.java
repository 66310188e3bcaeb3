package io.aion.fleet.desired;

import io.aion.services.ServicesFile;
import java.util.function.Consumer;

/**
 * Provides the desired state: the {@code services.yml} that is in effect. That is the last valid file, unless that file
 * still {@linkplain PendingFile waits for queues to drain}.
 */
public interface DesiredState {

    /** Returns the file in effect, or {@link ServicesFile#empty()} until there is one. Never blocks. */
    ServicesFile current();

    /** Returns whether a valid file has been read. Until then, callers must not stop or delete anything. */
    boolean isLoaded();

    /**
     * Registers a listener for each new file that takes effect. Calls are sequential and in order, and the listener
     * must not block. The listener is not called for the current file.
     */
    void onChange(Consumer<ServicesFile> listener);
}
