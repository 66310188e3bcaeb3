package io.aion.client;

import io.aion.kanban.Kanban;
import java.util.concurrent.CompletableFuture;

/** Lets a framework intercept {@link MicroserviceClient#send}. All methods run on the caller's thread. */
public interface SendHook {

    /** Publishes a kanban that has already been encoded and validated. */
    interface Publication {
        CompletableFuture<Void> publish() throws InterruptedException;
    }

    /** Returns the kanban to send in place of the given one. */
    default Kanban convert(Kanban kanban) {
        return kanban;
    }

    /** Returns the W3C trace context that the new flow continues, or an empty string to start a new trace. */
    default String traceparent() {
        return "";
    }

    /** Publishes the converted kanban now or later. The result becomes the result of {@code send}. */
    default CompletableFuture<Void> dispatch(Kanban kanban, Publication publication) throws InterruptedException {
        return publication.publish();
    }
}
