package io.aion.messaging;

import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@code KanbanReceiver}.
 *
 * @param service the microservice's name
 * @param number the instance number, from 1
 * @param scale the number of instances. It is the highest {@code processNumber} that an output may have. 0 means
 *     unknown, and allows only {@code number}
 * @param exchange the exchange for outputs; {@code after.<service>} by default
 * @param attempts how often the handler is called before a kanban moves to the dead-letter queue. The default of 5
 *     bridges a short outage. The default pauses between these attempts block the queue for only 1.5 s
 * @param firstPause the pause before the second attempt, which doubles for each further attempt
 * @param longestPause the maximum pause
 * @param maxOutputs the maximum number of outputs per kanban, which stay in memory until the handler returns
 * @param marks the folder for crash marks. A crash mark is a file that counts how often the process crashed on one
 *     kanban, so that the receiver can dead-letter that kanban. The handler's state is stored in the sibling folder
 *     {@code .state}. With null, the receiver counts no crashes, and the handler has no state
 * @param reader the settings for consuming the queue
 */
public record ReceiverSettings(
        String service,
        int number,
        int scale,
        String exchange,
        int attempts,
        Duration firstPause,
        Duration longestPause,
        int maxOutputs,
        @Nullable Path marks,
        ReaderSettings reader) {

    private static final int DEFAULT_ATTEMPTS = 5;
    private static final int DEFAULT_MAX_OUTPUTS = 1_000;

    public ReceiverSettings {
        if (service.isEmpty() || number < 1 || scale < 0) {
            throw new IllegalArgumentException(
                    "a receiver needs a service name, an instance number of 1 or more and a scale of 0 or more. Got service '"
                            + service + "', number " + number + ", scale " + scale);
        }
        if (attempts < 1 || maxOutputs < 1) {
            throw new IllegalArgumentException("the receiver settings attempts (" + attempts + ") and maxOutputs ("
                    + maxOutputs + ") must be at least 1");
        }
    }

    /** Returns the default settings for an instance. */
    public static ReceiverSettings of(String service, int number) {
        return new ReceiverSettings(
                service,
                number,
                0,
                Names.afterExchange(service),
                DEFAULT_ATTEMPTS,
                Duration.ofMillis(100),
                Duration.ofSeconds(5),
                DEFAULT_MAX_OUTPUTS,
                null,
                ReaderSettings.DEFAULT.withInstance(service, number));
    }

    public ReceiverSettings withScale(int instanceCount) {
        return new ReceiverSettings(
                service,
                number,
                instanceCount,
                exchange,
                attempts,
                firstPause,
                longestPause,
                maxOutputs,
                marks,
                reader);
    }

    public ReceiverSettings withExchange(String name) {
        return new ReceiverSettings(
                service, number, scale, name, attempts, firstPause, longestPause, maxOutputs, marks, reader);
    }

    public ReceiverSettings withAttempts(int maxAttempts, Duration first, Duration longest) {
        return new ReceiverSettings(
                service, number, scale, exchange, maxAttempts, first, longest, maxOutputs, marks, reader);
    }

    public ReceiverSettings withMarks(Path folder) {
        return new ReceiverSettings(
                service, number, scale, exchange, attempts, firstPause, longestPause, maxOutputs, folder, reader);
    }

    public ReceiverSettings withReader(ReaderSettings readerSettings) {
        return new ReceiverSettings(
                service,
                number,
                scale,
                exchange,
                attempts,
                firstPause,
                longestPause,
                maxOutputs,
                marks,
                readerSettings);
    }
}
