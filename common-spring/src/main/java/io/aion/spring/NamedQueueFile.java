package io.aion.spring;

import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records which named queue each instance reads, and when such a queue was full. A named queue is one that a
 * microservice names in its {@code env}, as opposed to the input queue that AION gives each instance. The service
 * broker writes the file, because only it resolves variables and secrets. status-kanban reads it.
 */
public final class NamedQueueFile {

    private final AtomicFile file;

    /** The content of the file. */
    public record Content(List<QueueReader> readers, List<Overflow> overflows) {

        /** The content when no microservice names a queue. */
        public static final Content NONE = new Content(List.of(), List.of());

        public Content {
            readers = List.copyOf(readers);
            overflows = List.copyOf(overflows);
        }
    }

    /**
     * An instance that takes its work from a named queue.
     *
     * <p>When nobody reads an instance's input queue, AION normally forwards its kanban to the named queue. Some
     * programs read both queues, and must not get forwarded kanban while they restart. AION recognizes such a program
     * by the hash in the component {@code program}.
     *
     * @param first whether it is the queue's first reader in services.yml. If several instances share the queue, its
     *     messages are attributed to that reader
     * @param program a hash of its command and image tag if AION has seen it read both queues, and otherwise 0
     * @param readsKanban whether it reads its input queue itself
     */
    public record QueueReader(
            Instance instance, String virtualHost, String queue, boolean first, int program, boolean readsKanban) {}

    /**
     * A period in which a named queue refused messages. RabbitMQ does not count the refused messages.
     *
     * @param receiver the microservice that reads the queue, or {@code queue NAME}
     * @param ended the end of the period; null while the queue is full
     */
    public record Overflow(
            String receiver,
            String virtualHost,
            String queue,
            Instant since,
            @Nullable Instant ended) {

        /** Describes the overflow as a human-readable clause. */
        public String describe() {
            return "the queue " + queue
                    + (ended == null ? " has been full since " + since : " was full from " + since + " to " + ended)
                    + ". An unknown number of messages may be lost: RabbitMQ silently drops messages from senders that do not use publisher confirms";
        }
    }

    /** Refers to this device's file, which is in the folder {@code config}. */
    public NamedQueueFile(AionHome home) {
        file = new AtomicFile(home.config().resolve("named-queues.json"));
    }

    /** Returns the content, or {@link Content#NONE} if the file is missing or damaged. */
    public Content read() {
        return file.readJsonIfValid(Content.class).orElse(Content.NONE);
    }

    /** Replaces the content, if it differs. */
    public void write(Content content) throws IOException {
        if (!content.equals(read())) {
            file.writeJson(content);
        }
    }
}
